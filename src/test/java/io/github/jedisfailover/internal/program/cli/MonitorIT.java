package io.github.jedisfailover.internal.program.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.docs.DocumentedCommand;
import io.github.jedisfailover.internal.program.cli.console.Exit;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.ProductionAccess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/** Runs {@code monitor} from the packaged jar. */
@NullMarked
@Tag("programs")
class MonitorIT {
  private static final String HOST = RedisServers.LOOPBACK;

  private final List<Process> processes = new ArrayList<>();

  @AfterEach
  void stop() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }

  @Test
  void itStartsBeforeRedisReplacesTheMasterAndExitsCleanly(@TempDir Path directory)
      throws Exception {
    ProductionAccess access = ProductionAccess.create(directory);
    try (RedisServers servers = RedisServers.open(access)) {
      RedisGroup group = servers.group(2);
      RedisNode first = group.master();
      group.nodes().forEach(RedisNode::kill);
      int port = servers.ports().any(HOST);
      Map<String, Object> settings = new HashMap<>(access.secret().stores());
      // The application's password and database are of no use to the monitor.
      settings.putAll(
          Map.of("user", "app", "database", 3, "monitor-user", "monitor", "tlsVerify", "ca"));
      Path file = directory.resolve("monitor.properties");
      Files.writeString(file, "\uFEFF" + lines(settings));
      Path log = directory.resolve("log");
      Process monitor =
          start(
              log,
              Map.of(
                  "JEDIS_FAILOVER_MONITOR_PASSWORD", "monitor-secret",
                  "JEDIS_FAILOVER_LISTENER_REQUIRE_PASS", "port-secret"),
              "--nodes=" + nodes(group),
              "--tls",
              "--config=" + file,
              "--sentinel-port=" + HOST + ":" + port);
      awaitLine(log, "health is DOWN", "Connection refused");

      first.start();
      group.nodes().stream().filter(n -> !n.equals(first)).forEach(n -> n.startAsReplicaOf(first));
      awaitLine(log, "This client now leads", "health is UP");
      first.kill();
      RedisNode next = group.awaitMasterOtherThan(first);
      try (Jedis sentinel = new Jedis(HOST, port, 0)) {
        sentinel.auth("port-secret");
        await()
            .untilAsserted(
                () ->
                    assertThat(sentinel.sentinelGetMasterAddrByName("mymaster"))
                        .contains("" + next.port()));
      }

      awaitLine(log, "failover:");
      monitor.destroy();
      assertThat(monitor.waitFor()).isZero();
      assertThat(Files.readString(log))
          .endsWith("stopped\n")
          .doesNotContain("-secret", "NOPERM", "SLF4J");
    }
  }

  @Test
  void itReportsMissingPermissionsAndLeadsOnceItHasThem(@TempDir Path directory) throws Exception {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      group
          .nodes()
          .forEach(
              n -> n.command("ACL", "SETUSER", "watcher", "on", ">pw", "&*", "+@all", "-config"));
      Path log = directory.resolve("log");
      start(
          log,
          Map.of("JEDIS_FAILOVER_PASSWORD", "pw"),
          "--nodes=" + nodes(group),
          "--user=watcher");
      awaitLine(log, "health is DOWN", "denies CONFIG", "ACL SETUSER");

      group.nodes().forEach(n -> n.command("ACL", "SETUSER", "watcher", "+config"));

      awaitLine(log, "This client now leads", "health is UP");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'', unreachableAfter=3s hungAfter=10s",
    "'preset: recommended', unreachableAfter=3s hungAfter=10s",
    "'hung-after: off', unreachableAfter=3s",
    "'unreachable-after: off', hungAfter=10s"
  })
  void itLeadsWithTheDetectionTimesOfTheLibrary(String line, String times, @TempDir Path directory)
      throws Exception {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      Path file = directory.resolve("application.yml");
      Files.writeString(file, "jedis-failover:\n  nodes: " + nodes(group) + "\n  " + line);
      Path log = directory.resolve("log");
      start(log, Map.of(), line.isEmpty() ? "--nodes=" + nodes(group) : "--config=" + file);
      awaitLine(log, "This client now leads", "health is UP");

      await()
          .untilAsserted(
              () ->
                  assertThat(Printed.here("status", "--nodes=" + nodes(group)).out())
                      .containsIgnoringWhitespaces("downAfter=30s " + times + " failoverTimeout="));
      assertThat(group.master().calls("set")).as("marker keys").isZero();
    }
  }

  @Test
  void aPortThatIsInUseIsAnInvalidSetting() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
      String port = "--sentinel-port=" + HOST + ":" + taken.getLocalPort();
      Printed printed =
          Printed.here("monitor", "--nodes=127.0.0.1:1,127.0.0.1:2,127.0.0.1:3", port);

      assertThat(printed.ends(Exit.USAGE).err()).startsWith("Cannot open the Sentinel port");
    }
  }

  @Test
  void theDocumentedCommandsRun(@TempDir Path directory) throws Exception {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      Path file = directory.resolve("monitor.yml");
      Files.writeString(file, "nodes: " + nodes(group));
      Map<String, String> places = DocumentedCommand.places(group, List.of());
      places.put("monitor.yml", file.toString());
      places.put("/opt/jedis-failover-<version>-cli.jar", Printed.jar().toString());
      for (DocumentedCommand command : DocumentedCommand.of(MonitorIT.class)) {
        String port = HOST + ":" + servers.ports().any(HOST);
        places.putAll(Map.of("10.0.1.1:26379", port, "0.0.0.0:26379", port));
        command.run(places, Map.of());
      }
    }
  }

  private Process start(Path log, Map<String, String> environment, String... options)
      throws IOException {
    ProcessBuilder builder = Printed.builder(environment, "monitor");
    builder.command().addAll(List.of(options));
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    processes.add(process);
    return process;
  }

  private static void awaitLine(Path log, String... texts) {
    await().untilAsserted(() -> assertThat(Files.readString(log)).contains(texts));
  }

  private static String nodes(RedisGroup group) {
    return group.nodes().stream().map(RedisNode::toString).collect(Collectors.joining(","));
  }

  private static String lines(Map<String, Object> settings) {
    return settings.entrySet().stream().map(entry -> entry + "\r\n").collect(Collectors.joining());
  }
}
