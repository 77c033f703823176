package io.github.jedisfailover.released;

import static io.github.jedisfailover.docs.Manifest.at;

import io.github.jedisfailover.acceptance.samples.HelmChart;
import io.github.jedisfailover.acceptance.samples.HelmChart.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The Helm chart still renders the names on which an installation depends. A renamed StatefulSet or
 * volume would start empty servers, and Kubernetes rejects a changed selector or volume claim.
 */
@Tag("deploy")
class ReleasedChartIT {
  private static final Path STORED_VALUES =
      Path.of("src/test/resources/released/chart-defaults-2b4dfb3e.yaml");
  private static final String ALL_COMPONENTS =
      """
      auth: {password: change-me}
      proxy: {enabled: true}
      monitors: {enabled: true, image: {repository: monitor, tag: "1.0"}, sentinelSecret: sentinel}
      """;

  private final Facts facts = new Facts();

  @Test
  void resourcesAreKept(@TempDir Path scratch) throws IOException {
    checkResources(new HelmChart(scratch));
  }

  /** {@code helm upgrade --reuse-values} replaces the defaults with those of the installation. */
  @Test
  void resourcesAreKeptWithTheStoredValuesOfARelease(@TempDir Path scratch) throws IOException {
    HelmChart chart = new HelmChart(scratch);
    chart.replaceDefaults(Files.readString(STORED_VALUES));
    checkResources(chart);
  }

  private void checkResources(HelmChart chart) throws IOException {
    Release release = chart.render(ALL_COMPONENTS);
    release.resources().forEach(this::addResource);
    addServers(release.servers());
    ReleasedList.of("chart-resources").check(facts);
  }

  private void addResource(Map<String, Object> resource) {
    String kind = at(resource, "kind");
    String name = kind + " " + at(resource, "metadata", "name");
    switch (kind) {
      case "Service" -> {
        List<Map<String, Object>> ports = at(resource, "spec", "ports");
        ports.forEach(
            port -> facts.add(name + " port " + port.get("name") + "=" + port.get("port")));
      }
      case "StatefulSet", "Deployment" ->
          facts.add(name + " selector " + sorted(at(resource, "spec", "selector", "matchLabels")));
      case "Secret" ->
          sorted(at(resource, "data")).keySet().forEach(key -> facts.add(name + " key " + key));
      case "ConfigMap" -> {
        if (name.endsWith("-client")) { // Applications mount its files.
          sorted(at(resource, "data")).keySet().forEach(key -> facts.add(name + " key " + key));
        }
      }
      default -> {} // Helm can replace the other kinds without an effect on data or clients.
    }
  }

  private void addServers(Map<String, Object> spec) {
    facts.add("servers serviceName " + spec.get("serviceName"));
    facts.add("servers podManagementPolicy " + spec.get("podManagementPolicy"));
    Map<String, Object> container = at(spec, "template", "spec", "containers", 0);
    List<Map<String, Object>> claims = at(spec, "volumeClaimTemplates");
    for (Map<String, Object> claim : claims) {
      String volume = at(claim, "metadata", "name");
      facts.add("servers volume " + volume + " " + sorted(at(claim, "spec")));
      Map<String, Object> mount = named(at(container, "volumeMounts"), volume);
      facts.add("servers volume " + volume + " mountPath " + mount.get("mountPath"));
    }
    Map<String, Object> user = named(at(container, "env"), "REDIS_REPLICATION_USER");
    facts.add("servers replication user " + user.get("value"));
  }

  private static Map<String, Object> named(List<Map<String, Object>> entries, String name) {
    return entries.stream()
        .filter(entry -> name.equals(entry.get("name")))
        .findFirst()
        .orElseThrow(() -> new AssertionError("The servers' container has no entry " + name));
  }

  private static Map<String, Object> sorted(Map<String, Object> fields) {
    return new TreeMap<>(fields);
  }
}
