package io.github.jedisfailover.internal.program.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.integration.micrometer.AlertRule;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code monitor --http} from the packaged jar. */
@NullMarked
@Tag("programs")
class MonitorHttpIT {
  private static final String HOST = RedisServers.LOOPBACK;
  private static final String OK = "HTTP/1.1 200";
  private static final String JAVA_OPTIONS = "JDK_JAVA_OPTIONS";
  private static final Set<String> ALERTS_ABOUT_CALLS =
      Set.of("RedisWritesUnknown", "RedisPoolFull", "RedisReadsAtMaster");

  private final RedisServers servers = RedisServers.open();
  private final RedisGroup group = servers.group(2);
  private final int port = servers.ports().any(HOST);
  private final String http = "--http=" + HOST + ":" + port;
  private final String nodes =
      group.nodes().stream()
          .map(RedisNode::toString)
          .collect(Collectors.joining(",", "--nodes=", ""));
  private final List<AutoCloseable> opened = new ArrayList<>();
  private final Path log;

  MonitorHttpIT(@TempDir Path directory) {
    log = directory.resolve("log");
  }

  @AfterEach
  void stop() throws Exception {
    try (servers) {
      for (AutoCloseable resource : opened) {
        resource.close();
      }
    }
  }

  @Test
  void aWrongPasswordPreventsReadinessButAnOutageDoesNotEndIt() throws Exception {
    setPassword("other");
    Process monitor = start(Map.of("JEDIS_FAILOVER_PASSWORD", "s3cret"), http, "--user=watcher");
    awaitLog("health is DOWN");
    assertThat(request("GET /livez")).startsWith(OK);
    assertThat(request("GET /readyz")).startsWith("HTTP/1.1 503").doesNotContain("s3cret");
    awaitMetric("monitor_ready", "0.0");

    setPassword("s3cret");
    awaitMetric("monitor_ready", "1.0");
    awaitMetric("possible", "1.0");
    assertThat(request("GET /readyz")).startsWith(OK);
    assertThat(request("GET /metrics")).doesNotContain("s3cret", "watcher");

    group.nodes().forEach(RedisNode::kill);
    awaitMetric("nodes.*role=\"master\",state=\"up\"", "0.0");
    assertThat(request("GET /readyz")).startsWith(OK);
    assertThat(request("GET /livez")).startsWith(OK);

    monitor.destroy();
    assertThat(monitor.waitFor()).isZero();
  }

  @Test
  void itServesTheMetricsOfTheAlertsAndTheProbesOfTheKubernetesSample() throws IOException {
    start(Map.of(), http);
    awaitLog("health is UP");
    awaitMetric("possible", "1.0");
    awaitMetric("replica_lag_seconds", "[0-9].*");

    String metrics = request("GET /metrics");
    assertThat(metrics).contains("text/plain; version=0.0.4");
    assertThat(AlertRule.all())
        .filteredOn(rule -> !ALERTS_ABOUT_CALLS.contains(rule.alert()))
        .flatMap(AlertRule::metrics)
        .contains("jedis_failover_possible", "jedis_failover_monitor_ready")
        .allSatisfy(name -> assertThat(metrics).contains("\n" + name + "{client=\"mymaster\""));
    String manifest = Files.readString(Path.of("samples/kubernetes/monitor.yaml"));
    assertThat(Pattern.compile("httpGet: \\{path: ([^,]+)").matcher(manifest).results())
        .isNotEmpty()
        .allSatisfy(probe -> assertThat(request("GET " + probe.group(1))).startsWith(OK));
    assertThat(request("HEAD /readyz?verbose")).startsWith(OK).endsWith("\r\n\r\n");
    assertThat(request("GET /metrics/more")).startsWith("HTTP/1.1 404");
    assertThat(request("POST /livez")).startsWith("HTTP/1.1 405").contains("Allow: GET, HEAD");

    Printed.here("pause", nodes).ends(Exit.FINE);
    awaitMetric("possible", "0.0");
    assertThat(request("GET /readyz")).startsWith(OK);
  }

  @Test
  void slowClientsDoNotBlockTheProbes() throws IOException {
    // No timeout may free a thread, so that the result does not depend on the machine's speed.
    start(Map.of(JAVA_OPTIONS, "-Dsun.net.httpserver.maxReqTime=3600"), http);
    awaitLog("Metrics and probes are served");
    for (int i = 0; i < 50; i++) {
      opened.add(send("GET /met"));
      opened.add(send("POST /metrics HTTP/1.1\r\nContent-Length: 10\r\n\r\n"));
    }

    assertThat(request("GET /livez")).startsWith(OK);
    awaitMetric("monitor_ready", "1.0");
    assertThat(request("GET /readyz")).startsWith(OK);
  }

  @Test
  void anUnfinishedRequestIsDisconnected() throws IOException {
    start(Map.of(), http);
    awaitLog("Metrics and probes are served");

    try (Socket slow = send("GET /met")) {
      assertThat(slow.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void anUnusableAddressIsAnInvalidSetting() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
      String address = HOST + ":" + taken.getLocalPort();
      assertThat(rejection(Map.of(), "--http=" + address))
          .contains("Cannot open the HTTP port " + address + " (Address already in use");
      assertThat(rejection(Map.of(), http, "--sentinel-port=" + address))
          .contains("Cannot open the Sentinel port");
    }
    Path hosts = Files.createFile(log.resolveSibling("hosts"));
    assertThat(rejection(Map.of(JAVA_OPTIONS, "-Djdk.net.hosts.file=" + hosts), "--http=typo:8080"))
        .contains("Cannot open the HTTP port typo:8080 (Unresolved address)");
  }

  @Test
  void onlyThisOptionNeedsTheModuleOfTheHttpServer() throws IOException {
    Map<String, String> runtime = Map.of(JAVA_OPTIONS, "--limit-modules=java.se,jdk.net");
    assertThat(rejection(runtime, http)).contains("--http needs the module jdk.httpserver");

    start(runtime);
    awaitLog("This client now leads");
  }

  private void setPassword(String password) {
    for (RedisNode node : group.nodes()) {
      node.command("ACL", "SETUSER", "watcher", "on", ">" + password, "&*", "+@all");
    }
  }

  private Process start(Map<String, String> environment, String... options) throws IOException {
    ProcessBuilder builder = Printed.builder(environment, "monitor", nodes);
    builder.command().addAll(List.of(options));
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    opened.add(() -> process.destroyForcibly().onExit().join());
    return process;
  }

  private String rejection(Map<String, String> environment, String... options) throws IOException {
    Process process = start(environment, options);
    await().until(() -> !process.isAlive());
    String output = Files.readString(log);
    assertThat(process.exitValue()).as(output).isEqualTo(Exit.USAGE);
    return output;
  }

  private void awaitLog(String text) {
    await().untilAsserted(() -> assertThat(Files.readString(log)).contains(text));
  }

  private void awaitMetric(String name, String value) {
    String line = "(?m)^jedis_failover_" + name + ".*} " + value + "$";
    await().untilAsserted(() -> assertThat(request("GET /metrics")).containsPattern(line));
  }

  private String request(String methodAndPath) throws IOException {
    try (Socket socket = send(methodAndPath + " HTTP/1.1\r\nConnection: close\r\n\r\n")) {
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private Socket send(String text) throws IOException {
    Socket socket = new Socket(HOST, port);
    socket.setSoTimeout(60_000);
    socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    return socket;
  }
}
