package io.github.jedisfailover.acceptance.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/**
 * What a new user reads who follows "Getting started", whose servers have no configuration file.
 */
class GettingStartedLogIT {
  private static final String FILE = "configuration file";

  private final RedisServers servers = RedisServers.open();
  private final LogLines log = LogLines.from(Level.INFO);
  private final List<Integer> ports =
      Stream.generate(() -> servers.ports().any(RedisServers.LOOPBACK)).limit(3).toList();
  private final Map<Integer, Process> processes = new HashMap<>();

  @AfterEach
  void stop() {
    processes.values().forEach(process -> process.destroyForcibly().onExit().join());
    log.close();
    servers.close();
  }

  @Test
  void fromOneServerToAFailover() throws IOException {
    int first = ports.get(0);
    startServer(first);
    try (RedisFailoverClient single = builder(List.of(first)).build()) {
      single.set("greeting", "hello");
    }
    assertThat(warnings()).singleElement().asString().contains("is the only address in 'nodes'");

    startReplicas();
    try (RedisFailoverClient redis = builder(ports).build()) {
      awaitHealthy(redis);
      await().until(() -> !log.with(FILE).isEmpty());
      assertThat(warnings()).hasSize(1);

      processes.get(first).destroyForcibly().onExit().join();
      await().until(() -> !log.with("failover: ").isEmpty());
      startServer(first);
      awaitReplica(first);
      awaitHealthy(redis);
      assertThat(redis.get("greeting")).isEqualTo("hello");

      try (RedisFailoverClient other = builder(ports).clientName("other").build()) {
        awaitHealthy(other);
        other.switchover(); // This takes the lead, so that the first client gets another term.
      }
      await().until(() -> log.with("[mymaster] This client now leads").size() > 1);
      awaitHealthy(redis);
    }
    assertThat(log.with(FILE))
        .filteredOn(line -> line.startsWith("[mymaster]"))
        .singleElement()
        .asString()
        .contains("development", "production");

    List<String> earlier = warnings();
    try (RedisFailoverClient restarted = builder(ports).build()) {
      awaitHealthy(restarted);
      try (RedisFailoverClient second = builder(ports).build()) {
        awaitHealthy(second);
      }
    }
    assertThat(warnings()).isEqualTo(earlier).noneMatch(line -> line.contains(FILE));
    assertCalm();
  }

  @Test
  void aVoterAndStaticNodes() throws IOException {
    startServer(ports.get(0));
    startReplicas();
    try (RedisFailoverClient redis = builder(ports).staticNodes().build()) {
      redis.set("greeting", "hello");
    }
    String monitor = "127.0.0.1:" + servers.ports().any(RedisServers.LOOPBACK);
    Map<String, String> voter =
        Map.of(
            "monitors",
            monitor,
            "listen",
            monitor,
            "stateDirectory",
            servers.scratch("state").toString());
    try (RedisFailoverClient redis = builder(ports).settings(voter).build()) {
      await().until(() -> redis.topology().current().nodes().size() == ports.size());
      redis.set("greeting", "hello");
    }
    assertThat(warnings()).isEmpty();
    assertCalm();
  }

  @Test
  void aClientWithAnotherNameNamesItsGroup() throws IOException {
    startServer(ports.get(0));
    startReplicas();
    try (RedisFailoverClient redis = builder(ports).clientName("shop").build()) {
      awaitHealthy(redis);
    }
    assertThat(log.with("[shop] started: group mymaster, master ")).hasSize(1);
    assertThat(log.with("[shop] mymaster: This client now leads node election (")).isNotEmpty();
  }

  private void assertCalm() {
    assertThat(log.with(""))
        .isNotEmpty()
        .noneMatch(line -> line.matches("(?s).*mymaster.*mymaster.*"))
        .noneMatch(line -> line.contains("CONFIG REWRITE"));
  }

  /** Omits the warning about a busy machine. */
  private List<String> warnings() {
    return log.atLeast(Level.WARN).stream()
        .filter(line -> !line.contains("CPU starvation"))
        .toList();
  }

  private static RedisFailoverClient.Builder builder(List<Integer> nodes) {
    return RedisFailoverClient.builder()
        .nodes(nodes.stream().map(port -> "localhost:" + port).toArray(String[]::new))
        .startTimeout(Waits.DEFAULT)
        .callTimeout(Waits.DEFAULT);
  }

  private static void awaitHealthy(RedisFailoverClient client) {
    await().until(() -> client.health().status() == HealthStatus.UP);
  }

  private void startReplicas() throws IOException {
    for (int port : ports.subList(1, ports.size())) {
      startServer(port, "--replicaof", RedisServers.LOOPBACK, ports.get(0).toString());
      awaitReplica(port);
    }
  }

  private void startServer(int port, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(servers.binary().path().toString()));
    command.addAll(List.of("--port", Integer.toString(port), "--bind", RedisServers.LOOPBACK));
    command.addAll(List.of("--repl-diskless-sync-delay", "0"));
    command.addAll(List.of(arguments));
    processes.put(
        port,
        new ProcessBuilder(command)
            .directory(servers.scratch("server-" + port).toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start());
    awaitInfo(port, "loading:0");
  }

  private static void awaitReplica(int port) {
    awaitInfo(port, "master_link_status:up");
  }

  private static void awaitInfo(int port, String line) {
    await()
        .ignoreExceptions()
        .until(
            () -> {
              try (Jedis jedis = new Jedis(RedisServers.LOOPBACK, port)) {
                return jedis.info().lines().anyMatch(line::equals);
              }
            });
  }
}
