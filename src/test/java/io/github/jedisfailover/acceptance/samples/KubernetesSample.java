package io.github.jedisfailover.acceptance.samples;

import static io.github.jedisfailover.docs.Manifest.at;

import com.google.gson.Gson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.yaml.snakeyaml.Yaml;

/** Reads the Kubernetes sample, and translates its pods into Compose services. */
final class KubernetesSample {
  static final Path DIRECTORY = Path.of("samples/kubernetes").toAbsolutePath();

  private final Map<?, ?> kustomization = new Yaml().load(read("kustomization.yaml"));
  private final List<Object> resources = new ArrayList<>();

  KubernetesSample() {
    List<String> files = at(kustomization, "resources");
    files.forEach(file -> new Yaml().loadAll(read(file)).forEach(resources::add));
  }

  static String read(String file) {
    try {
      return Files.readString(DIRECTORY.resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Map<String, Object> spec(String kind, String name) {
    return at(resource(kind, name), "spec");
  }

  private Object resource(String kind, String name) {
    List<Object> ofKind = resources.stream().filter(r -> kind.equals(at(r, "kind"))).toList();
    return find(ofKind, name, "metadata", "name");
  }

  Map<String, Object> redis() {
    return spec("StatefulSet", "redis");
  }

  Map<String, Object> app() {
    return spec("Deployment", "shop");
  }

  Map<String, Object> monitor() {
    return spec("Deployment", "monitor");
  }

  Map<String, Object> admin() {
    return spec("StatefulSet", "redis-admin");
  }

  static Map<String, Object> container(Map<String, Object> workload) {
    return at(workload, "template", "spec", "containers", 0);
  }

  /** The application's image must have the name of the Compose project. */
  String composeFile() {
    Map<String, Object> services = new HashMap<>();
    int port = at(container(app()), "readinessProbe", "httpGet", "port");
    for (String name : SampleDeployment.APPS) {
      Map<String, Object> service = service(app(), name);
      service.put("image", "${COMPOSE_PROJECT_NAME}");
      service.put("ports", List.of("127.0.0.1:${" + variable(name) + "_PORT}:" + port));
      services.put(name, service);
    }
    return withServers(services);
  }

  /** The monitors' image must have the name of the Compose project. */
  String monitorsComposeFile() {
    Map<String, Object> services = new HashMap<>();
    for (String name : List.of("monitor-0", "monitor-1")) {
      Map<String, Object> service = service(monitor(), name);
      service.put("image", "${COMPOSE_PROJECT_NAME}");
      service.put("command", container(monitor()).get("args"));
      services.put(name, service);
    }
    Map<String, Object> admin = service(admin(), "redis-admin-0");
    admin.put("image", "${COMPOSE_PROJECT_NAME}");
    admin.put("profiles", List.of("admin"));
    // Docker has no fsGroup, so the pod's user could not write to a volume.
    admin.remove("volumes");
    admin.put("tmpfs", at(container(admin()), "volumeMounts", 0, "mountPath") + ":uid=1000");
    admin.put("working_dir", container(admin()).get("workingDir"));
    services.put("redis-admin-0", admin);
    return withServers(services);
  }

  private String withServers(Map<String, Object> services) {
    Map<String, Object> volumes = new HashMap<>();
    for (String name : SampleDeployment.SERVERS) {
      Map<String, Object> service = service(redis(), name);
      service.put("image", "${REDIS_IMAGE:-" + container(redis()).get("image") + "}");
      service.put(
          "networks",
          Map.of("default", Map.of("aliases", List.of(name + "." + redis().get("serviceName")))));
      services.put(name, service);
      volumes.put(name, Map.of());
    }
    return new Gson().toJson(Map.of("services", services, "volumes", volumes));
  }

  private Map<String, Object> service(Map<String, Object> workload, String name) {
    Map<String, Object> service = restrictedService(workload, name);
    service.put("environment", environment(workload));
    service.put("volumes", mounts(workload, name));
    return service;
  }

  /** Returns a service with the pod's command, user and restrictions. */
  static Map<String, Object> restrictedService(Map<String, Object> workload, String name) {
    Map<String, Object> pod = at(workload, "template", "spec");
    Map<String, Object> security = at(pod, "securityContext");
    Map<String, Object> service = new HashMap<>();
    service.put("hostname", name);
    service.put("user", security.get("runAsUser") + ":" + security.get("runAsGroup"));
    Map<String, Object> limits = at(container(workload), "securityContext");
    service.put("read_only", limits.getOrDefault("readOnlyRootFilesystem", false));
    service.put("cap_drop", at(limits, "capabilities", "drop"));
    service.put("stop_grace_period", pod.getOrDefault("terminationGracePeriodSeconds", 30) + "s");
    service.put("entrypoint", container(workload).get("command"));
    return service;
  }

  /** Compose variables such as {@code SECRET_PASSWORD} override the values of the Secret. */
  Map<String, String> environment(Map<String, Object> workload) {
    Map<String, String> environment = new HashMap<>();
    List<Map<?, ?>> variables = at(container(workload), "env");
    variables.forEach(v -> environment.put(at(v, "name"), value(v, environment)));
    return environment;
  }

  /** The Compose project stands for the namespace. A value can refer to earlier variables. */
  private String value(Map<?, ?> variable, Map<String, String> earlier) {
    if (variable.containsKey("value")) {
      String value = at(variable, "value");
      for (Map.Entry<String, String> other : earlier.entrySet()) {
        value = value.replace("$(" + other.getKey() + ")", other.getValue());
      }
      return value;
    }
    Map<String, Map<String, String>> source = at(variable, "valueFrom");
    Map<String, String> entry = source.get("configMapKeyRef");
    if (entry != null) {
      return at(resource("ConfigMap", entry.get("name")), "data", entry.get("key"));
    }
    return Map.of("fieldPath", "metadata.namespace").equals(source.get("fieldRef"))
        ? "${COMPOSE_PROJECT_NAME}"
        : secret(source.get("secretKeyRef"));
  }

  private String secret(Map<String, String> reference) {
    List<String> literals =
        at(find(at(kustomization, "secretGenerator"), reference.get("name"), "name"), "literals");
    String key = reference.get("key");
    String literal =
        literals.stream().filter(l -> l.startsWith(key + "=")).findFirst().orElseThrow();
    return "${SECRET_" + variable(key) + "-" + literal.substring(key.length() + 1) + "}";
  }

  List<String> mounts(Map<String, Object> workload, String pod) {
    List<String> mounts = new ArrayList<>();
    List<Map<String, String>> declared = at(container(workload), "volumeMounts");
    List<?> claims = (List<?>) workload.getOrDefault("volumeClaimTemplates", List.of());
    for (Map<String, String> mount : declared) {
      String name = mount.get("name");
      Path target = Path.of(mount.get("mountPath"));
      if (claims.stream().anyMatch(claim -> name.equals(at(claim, "metadata", "name")))) {
        mounts.add(pod + ":" + target);
      } else {
        String map =
            at(
                find(at(workload, "template", "spec", "volumes"), name, "name"),
                "configMap",
                "name");
        List<String> files =
            at(find(at(kustomization, "configMapGenerator"), map, "name"), "files");
        files.stream()
            .map(DIRECTORY::resolve)
            .forEach(file -> mounts.add(file + ":" + target.resolve(file.getFileName()) + ":ro"));
      }
    }
    return mounts;
  }

  private static String variable(String name) {
    return name.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  private static Object find(List<?> items, String value, Object... path) {
    return items.stream()
        .filter(item -> value.equals(at(item, path)))
        .findFirst()
        .orElseThrow(() -> new AssertionError(value + " is not in " + items));
  }
}
