package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.github.jedisfailover.integration.spring.SampleBuild;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the voters' manifest without a cluster. The containers' commands run on hosts that have the
 * pods' names, volumes and probes. A host gets a new address at each start.
 */
@Tag("deploy")
class KubernetesIT {
  private static final Duration PATIENCE = Duration.ofSeconds(120);
  private static final String DOMAIN = ".default.svc.cluster.local";
  private static final String HEALTH = "/actuator/health";

  private final RedisServers files = RedisServers.open();
  private final Map<String, String> names = new TreeMap<>();
  private final Manifest manifest = Manifest.ofTheSample();
  private TinyNetwork network;
  private Path hostsFile;
  private Path jar;
  private int addresses;

  /** A pod and the program that runs in it. */
  private record Pod(TinyHost host, TinyProgram program) {}

  @Test
  void monitorsAndServersRejoinWithNewAddresses() throws Exception {
    assumeTrue(SampleBuild.missing().isEmpty(), SampleBuild.missing());
    String missing = TinyNetwork.missing();
    assumeTrue(missing.isEmpty(), missing);
    SearchPath.assumeInstalled("curl");
    jar = SampleBuild.jar();
    hostsFile = Files.createFile(files.scratch("network").resolve("hosts"));
    try (TinyNetwork opened = TinyNetwork.open()) {
      network = opened;
      survives();
    } finally {
      files.close();
    }
  }

  private void survives() throws Exception {
    Pod master = redis(0);
    List<Pod> replicas = List.of(redis(1), redis(2));
    Pod first = application(0);
    Pod second = application(1);
    Pod third = application(2);
    for (Pod pod : List.of(first, second, third)) {
      until("all voters vote", () -> votersUp(pod) == 3);
      assertThat(status(pod, manifest.probe("readinessProbe"))).isEqualTo("200");
      assertThat(status(pod, manifest.probe("livenessProbe"))).isEqualTo("200");
    }

    second.program().kill();
    until("the others miss it", () -> votersUp(first) == 2);
    Pod again = application(1);
    until("it is found at its new address", () -> votersUp(first) == 3 && votersUp(again) == 3);

    master.program().kill();
    until("the next master", () -> isPromoted(replicas.get(0)) || isPromoted(replicas.get(1)));
    until("its clients go on", () -> status(first, HEALTH).equals("200"));
    Pod old = redis(0);
    until("it is a replica now", () -> old.program().printed().contains("MASTER <-> REPLICA sync"));
  }

  private static boolean isPromoted(Pod redis) throws IOException {
    return redis.program().printed().contains("MASTER MODE enabled");
  }

  /** Creates a host with a new address, and publishes its name in the shared hosts file. */
  private TinyHost host(String name, String service) throws IOException {
    String address = "10.244.0." + ++addresses;
    names.put(name + "." + service + DOMAIN + " " + name, address);
    StringBuilder lines = new StringBuilder("127.0.0.1 localhost\n");
    names.forEach((host, at) -> lines.append(at).append(' ').append(host).append('\n'));
    Files.writeString(hostsFile, lines);
    return network.host(name, address).mount(hostsFile, "/etc/hosts");
  }

  private Pod redis(int ordinal) throws IOException {
    TinyHost host = host("redis-" + ordinal, "redis");
    Path data = Files.createDirectories(files.scratch("redis").resolve("" + ordinal));
    Path conf = data.resolve("redis.conf");
    if (Files.notExists(conf)) {
      String of = ordinal == 0 ? "" : "replicaof redis-0.redis" + DOMAIN + " 6379\n";
      String password = manifest.secrets().get("REDIS_PASSWORD");
      String login = "requirepass " + password + "\nmasterauth " + password + "\n";
      Files.writeString(conf, "appendonly yes\n" + login + of);
    }
    List<String> command = List.of(files.binary().path().toString(), "redis.conf");
    TinyProgram server = host.start(data, data.toString(), Map.of(), command);
    server.awaitPrinted("Ready to accept|MASTER <-> REPLICA sync");
    return new Pod(host, server);
  }

  private Pod application(int ordinal) throws IOException {
    String name = manifest.name() + "-" + ordinal;
    TinyHost host = host(name, manifest.service());
    host.sh("mount -t tmpfs none /srv && mount -t tmpfs none /var/lib");
    Path pod = Files.createDirectories(files.scratch("pods").resolve(name));
    for (Map.Entry<String, Map<String, String>> volume : manifest.volumes().entrySet()) {
      Path content = Files.createDirectories(pod.resolve(volume.getKey().replace('/', '_')));
      for (Map.Entry<String, String> file : volume.getValue().entrySet()) {
        Files.writeString(content.resolve(file.getKey()), file.getValue());
      }
      host.sh("mkdir -p " + volume.getKey());
      host.mount(content, volume.getKey());
    }
    String image = manifest.workingDirectory() + "/" + manifest.command().get(2);
    host.sh("touch " + image);
    host.mount(jar, image);
    Map<String, String> environment = new TreeMap<>(manifest.secrets());
    // The sample's own application.yml selects node election, so only the page's file is read.
    environment.put("SPRING_CONFIG_LOCATION", "file:config/");
    environment.put("MANAGEMENT_ENDPOINT_HEALTH_SHOWDETAILS", "always");
    environment.putAll(
        Map.of(
            "PATH",
            Path.of(System.getProperty("java.home"), "bin") + ":" + System.getenv("PATH"),
            "JDK_JAVA_OPTIONS",
            "-Xmx160m -XX:+UseSerialGC -XX:TieredStopAtLevel=1",
            "HOSTNAME",
            name,
            "KUBERNETES_SERVICE_HOST",
            "10.96.0.1",
            "KUBERNETES_SERVICE_PORT",
            "443"));
    return new Pod(
        host, host.start(pod, manifest.workingDirectory(), environment, manifest.command()));
  }

  private String status(Pod pod, String path) throws IOException {
    return ask(pod, "-o /dev/null -w '%{http_code}' ", path);
  }

  private long votersUp(Pod pod) throws IOException {
    String report = ask(pod, "", HEALTH);
    if (!report.startsWith("{")) {
      return 0; // The application does not serve requests yet.
    }
    JsonObject details =
        JsonParser.parseString(report)
            .getAsJsonObject()
            .getAsJsonObject("components")
            .getAsJsonObject("jedisFailover")
            .getAsJsonObject("details");
    return !details.has("voters")
        ? 0
        : details.getAsJsonObject("voters").asMap().values().stream()
            .filter(v -> v.getAsJsonObject().get("status").getAsString().equals("UP"))
            .count();
  }

  /** Sends an HTTP request to the pod's address, as the kubelet does. */
  private String ask(Pod pod, String options, String path) throws IOException {
    assertThat(pod.program().process().isAlive()).as(pod.program().printed()).isTrue();
    return pod.host()
        .sh(
            "curl -s -m 5 "
                + options
                + pod.host().address()
                + ":"
                + manifest.port("http")
                + path
                + " || :");
  }

  private static void until(String what, Callable<Boolean> condition) {
    await(what).atMost(PATIENCE).pollInterval(Duration.ofMillis(200)).until(condition);
  }
}
