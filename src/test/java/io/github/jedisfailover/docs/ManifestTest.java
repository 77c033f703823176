package io.github.jedisfailover.docs;

import static io.github.jedisfailover.docs.Manifest.at;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Checks the manifest for broken references, which Kubernetes would reject or silently ignore. */
class ManifestTest {
  private final Manifest manifest = Manifest.ofTheSample();

  @Test
  void selectorsServiceNameAndProbePortsMatch() {
    Map<?, ?> set = manifest.resource("StatefulSet");
    Map<String, String> labels = at(set, "spec", "template", "metadata", "labels");
    Object selected = at(set, "spec", "selector", "matchLabels");
    Object served = at(manifest.resource("Service"), "spec", "selector");
    Object kept = at(manifest.resource("PodDisruptionBudget"), "spec", "selector", "matchLabels");
    assertThat(List.of(selected, served, kept)).containsOnly(labels);
    String service = at(manifest.resource("Service"), "metadata", "name");
    assertThat(service).isEqualTo(manifest.service());
    for (String probe : List.of("readinessProbe", "livenessProbe")) {
      assertThat(manifest.port(at(manifest.container(), probe, "httpGet", "port"))).isPositive();
    }
  }

  @Test
  void bothPasswordsComeFromSecrets() {
    String file = at(manifest.resource("ConfigMap"), "data", "application.yml");
    Map<String, String> settings = at(new Yaml().load(file), "jedis-failover");
    assertThat(manifest.secrets().keySet())
        .map(name -> "${" + name + "}")
        .containsExactly(settings.get("password"), settings.get("listener.require-pass"));
  }

  @Test
  void theConfiguredMonitorsAreTheStatefulSetsPods() {
    String file = at(manifest.resource("ConfigMap"), "data", "application.yml");
    List<String> voters = at(new Yaml().load(file), "jedis-failover", "monitors");
    int pods = at(manifest.resource("StatefulSet"), "spec", "replicas");
    String end =
        "." + manifest.service() + ".default.svc.cluster.local:" + manifest.port("monitor");
    assertThat(voters)
        .containsExactlyElementsOf(
            IntStream.range(0, pods).mapToObj(i -> manifest.name() + "-" + i + end).toList());
  }
}
