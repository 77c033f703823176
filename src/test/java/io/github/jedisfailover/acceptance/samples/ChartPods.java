package io.github.jedisfailover.acceptance.samples;

import static io.github.jedisfailover.docs.Manifest.at;

import com.google.gson.Gson;
import io.github.jedisfailover.acceptance.samples.HelmChart.Release;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Translates the pods of a rendered chart into Compose services, such as {@code shop-redis-0}. */
final class ChartPods {
  /** It differs from the usual one, on which the chart must not rely. */
  private static final String CLUSTER_DOMAIN = "cluster.test";

  private final Release release;
  private final Path directory;

  ChartPods(Release release, Path directory) {
    this.release = release;
    this.directory = directory;
  }

  /** Writes the Compose file, and the files of each ConfigMap that a pod mounts. */
  Path write() throws IOException {
    Map<String, Object> services = new HashMap<>();
    Map<String, Object> volumes = new HashMap<>();
    for (Map<String, Object> resource : release.workloads()) {
      Map<String, Object> workload = at(resource, "spec");
      for (int i = 0; i < (int) workload.get("replicas"); i++) {
        String pod = at(resource, "metadata", "name") + "-" + i;
        Map<String, Object> service = KubernetesSample.restrictedService(workload, pod);
        service.put("image", KubernetesSample.container(workload).get("image"));
        service.put("command", KubernetesSample.container(workload).get("args"));
        service.put("environment", environment(workload));
        service.put("volumes", mounts(workload, pod));
        String namespace = at(resource, "metadata", "namespace");
        String domain = namespace + ".svc." + CLUSTER_DOMAIN;
        service.put("dns_search", List.of(domain, "svc." + CLUSTER_DOMAIN));
        if (workload.containsKey("serviceName")) {
          String host = pod + "." + workload.get("serviceName") + "." + namespace + ".svc";
          List<String> aliases = List.of(host, pod + "." + domain);
          service.put("networks", Map.of("default", Map.of("aliases", aliases)));
          volumes.put(pod, Map.of());
        }
        services.put(pod, service);
      }
    }
    String json = new Gson().toJson(Map.of("services", services, "volumes", volumes));
    return Files.writeString(directory.resolve("pods.json"), json.replace("$", "$$"));
  }

  private Map<String, String> environment(Map<String, Object> workload) {
    Map<String, String> environment = new HashMap<>();
    List<Map<String, Object>> variables = at(KubernetesSample.container(workload), "env");
    variables.forEach(variable -> environment.put(at(variable, "name"), value(variable)));
    return environment;
  }

  private String value(Map<String, Object> variable) {
    if (variable.containsKey("value")) {
      return at(variable, "value");
    }
    Map<String, Map<String, String>> source = at(variable, "valueFrom");
    if (source.containsKey("configMapKeyRef")) {
      return entry("ConfigMap", source.get("configMapKeyRef"));
    }
    byte[] secret = Base64.getDecoder().decode(entry("Secret", source.get("secretKeyRef")));
    return new String(secret, StandardCharsets.UTF_8);
  }

  private String entry(String kind, Map<String, String> reference) {
    return at(release.resource(kind, reference.get("name")), "data", reference.get("key"));
  }

  private List<String> mounts(Map<String, Object> workload, String pod) throws IOException {
    String configMap = at(workload, "template", "spec", "volumes", 0, "configMap", "name");
    Path files = Files.createDirectories(directory.resolve(configMap));
    Map<String, String> data = at(release.resource("ConfigMap", configMap), "data");
    for (Map.Entry<String, String> file : data.entrySet()) {
      Files.writeString(files.resolve(file.getKey()), file.getValue());
    }
    List<String> mounts = new ArrayList<>();
    List<Map<String, String>> declared = at(KubernetesSample.container(workload), "volumeMounts");
    for (Map<String, String> mount : declared) {
      String path = mount.get("mountPath");
      mounts.add(
          "config".equals(mount.get("name")) ? files + ":" + path + ":ro" : pod + ":" + path);
    }
    return mounts;
  }
}
