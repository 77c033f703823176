package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.Yaml;

/** The resources of the voters' manifest, and the pod configuration that they define. */
public record Manifest(List<Map<?, ?>> resources) {
  static Manifest ofTheSample() {
    List<Map<?, ?>> resources = new ArrayList<>();
    String text = PageCommands.read(Path.of("samples/kubernetes/voters.yaml"));
    new Yaml().loadAll(text).forEach(r -> resources.add((Map<?, ?>) r));
    return new Manifest(resources);
  }

  Map<?, ?> resource(String kind) {
    return resources.stream().filter(r -> r.get("kind").equals(kind)).findFirst().orElseThrow();
  }

  /** Returns the value at a path of map keys and list indexes. */
  @SuppressWarnings("unchecked")
  public static <T> T at(Object from, Object... path) {
    Object found = from;
    for (Object step : path) {
      found = step instanceof Integer i ? ((List<?>) found).get(i) : ((Map<?, ?>) found).get(step);
      assertThat(found).as("%s in %s", step, from).isNotNull();
    }
    return (T) found;
  }

  private Map<?, ?> pod() {
    return at(resource("StatefulSet"), "spec", "template", "spec");
  }

  Map<?, ?> container() {
    return at(pod(), "containers", 0);
  }

  String name() {
    return at(resource("StatefulSet"), "metadata", "name");
  }

  String service() {
    return at(resource("StatefulSet"), "spec", "serviceName");
  }

  List<String> command() {
    return at(container(), "command");
  }

  String workingDirectory() {
    return at(container(), "workingDir");
  }

  /** Returns the container's environment variables, with each Secret's key as a stand-in value. */
  Map<String, String> secrets() {
    Map<String, String> values = new LinkedHashMap<>();
    List<Map<?, ?>> variables = at(container(), "env");
    variables.forEach(v -> values.put(at(v, "name"), at(v, "valueFrom", "secretKeyRef", "key")));
    return values;
  }

  /** Returns the HTTP path that a probe requests. */
  String probe(String name) {
    return at(container(), name, "httpGet", "path");
  }

  int port(String name) {
    List<Map<?, ?>> ports = at(container(), "ports");
    return ports.stream()
        .filter(p -> p.get("name").equals(name))
        .map(p -> (Integer) p.get("containerPort"))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the initial files of each volume by mount path. */
  Map<String, Map<String, String>> volumes() {
    Map<String, Map<String, String>> files = new LinkedHashMap<>();
    List<Map<?, ?>> volumes = at(pod(), "volumes");
    for (Map<?, ?> volume : volumes) {
      assertThat((String) at(volume, "configMap", "name"))
          .isEqualTo(at(resource("ConfigMap"), "metadata", "name"));
      files.put(at(volume, "name"), at(resource("ConfigMap"), "data"));
    }
    List<Map<?, ?>> claims = at(resource("StatefulSet"), "spec", "volumeClaimTemplates");
    claims.forEach(claim -> files.put(at(claim, "metadata", "name"), Map.of()));

    Map<String, Map<String, String>> mounted = new LinkedHashMap<>();
    List<Map<?, ?>> mounts = at(container(), "volumeMounts");
    mounts.forEach(m -> mounted.put(at(m, "mountPath"), at(files, m.get("name"))));
    return mounted;
  }
}
