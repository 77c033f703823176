package io.github.jedisfailover.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.internal.program.cli.Printed;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Moves a running group to the state-file layout with the manual's commands. */
@Tag("deploy")
class StateFileMoveIT {
  private static final String PASSWORD = "old$secret/1";
  private static final String SNAPSHOT_RULES = "3600 1 300 100 60 10000";

  private final RedisServers servers = RedisServers.open();
  private final List<PackagedServer> hosts = new ArrayList<>();
  private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
  private final AtomicLong acknowledged = new AtomicLong();

  @TempDir private Path files;

  @AfterEach
  void close() {
    writer.shutdownNow();
    hosts.forEach(PackagedServer::close);
    servers.close();
  }

  @Test
  @NeedsRedis7("save line with several rules")
  void theGroupKeepsItsWritesStateAndProtection() throws Exception {
    SearchPath.assumeInstalled("redis-cli");
    Printed.here("init", "--existing", "--output", generated().toString()).ends(0);
    PackagedServer plain = host("ignore-warnings ARM64-COW-BUG");
    plain.startDirectly("--requirepass", PASSWORD);
    PackagedServer passwordInUser = host("user default on >" + PASSWORD + " ~* &* +@all");
    passwordInUser.startDirectly();
    PackagedServer restricted = host("user default on >" + PASSWORD + " ~* &* +@all -keys");
    restricted.startDirectly("--requirepass", PASSWORD);
    operator("settle", plain.address(), "--node-election").ends(0);

    try (RedisFailoverClient client = client()) {
      awaitHealthy();
      Future<?> writes =
          writer.scheduleWithFixedDelay(() -> write(client), 0, 20, TimeUnit.MILLISECONDS);
      move(passwordInUser, writes);
      move(restricted, writes);
      await().untilAsserted(() -> operator("switchover", "--to", restricted.address()).ends(0));
      awaitHealthy();
      move(plain, writes);
      writer.shutdown();
      await().until(writer::isTerminated);
    }
    List<String> cleaned = configurations();
    assertThat(cleaned)
        .noneMatch(text -> text.matches("(?s).*(jedis-failover[:=]|node=|replicaof).*"));
    assertThat(cleaned.get(0)).contains("ARM64-COW-BUG").doesNotContain("user default");

    restartAll();
    try (RedisFailoverClient client = client()) {
      write(client);
      assertThat(client.scard("orders")).isEqualTo(acknowledged.get());
    }
    assertThat(configurations()).isEqualTo(cleaned);
    hosts.forEach(StateFileMoveIT::assertProtected);
    try (Jedis jedis = restricted.connect(PASSWORD)) {
      assertThatThrownBy(() -> jedis.keys("*")).hasMessageContaining("NOPERM");
    }
    assertThatANewPasswordApplies(plain);
  }

  private PackagedServer host(String setting) throws IOException {
    Path included = Files.writeString(files.resolve("included.conf"), "maxmemory 64mb\n");
    PackagedServer host =
        new PackagedServer(
            servers,
            List.of(
                "include " + included,
                "appendonly yes",
                "repl-diskless-sync-delay 0",
                "shutdown-on-sigterm nosave force",
                "masterauth " + PASSWORD,
                setting));
    hosts.add(host);
    return host;
  }

  private Path generated() {
    return files.resolve("state-file");
  }

  private void move(PackagedServer host, Future<?> writes) throws Exception {
    List<DocumentedCommand> steps = DocumentedCommand.of(StateFileMoveIT.class);
    assertThat(steps).hasSize(3);
    host.run(steps.get(0), generated(), PASSWORD);
    assertThat(host.configuration())
        .content()
        .contains("jedis-failover:", "replicaof", "user default");
    awaitWrite(writes);
    host.run(steps.get(1), generated(), PASSWORD);
    awaitHealthy();
    host.run(steps.get(2), generated(), PASSWORD);
    awaitWrite(writes);
  }

  private void write(RedisFailoverClient client) {
    client.sadd("orders", acknowledged.toString());
    acknowledged.incrementAndGet();
  }

  private void awaitWrite(Future<?> writes) throws Exception {
    long before = acknowledged.get();
    await().until(() -> writes.isDone() || acknowledged.get() > before);
    if (writes.isDone()) {
      writes.get(); // Throws the exception of the failed write.
    }
  }

  private void awaitHealthy() {
    await()
        .pollInterval(Duration.ofMillis(250))
        .untilAsserted(
            () -> {
              JsonObject status = operator("status", "--json").ends(0).json();
              assertThat(status.toString().split("\"valid\"", -1)).as("%s", status).hasSize(4);
            });
  }

  private void restartAll() throws IOException {
    hosts.forEach(PackagedServer::stop);
    for (PackagedServer host : hosts) {
      host.startWithDropIn();
    }
  }

  private static void assertProtected(PackagedServer host) {
    assertThatThrownBy(() -> snapshotRules(host, null)).hasMessageContaining("NOAUTH");
    assertThat(snapshotRules(host, PASSWORD)).isEqualTo(SNAPSHOT_RULES);
  }

  private static void assertThatANewPasswordApplies(PackagedServer host) throws IOException {
    Path file = host.configuration();
    Files.writeString(file, Files.readString(file).replace(PASSWORD, "new-secret"));
    host.stop();
    host.startWithDropIn();
    assertThat(snapshotRules(host, "new-secret")).isEqualTo(SNAPSHOT_RULES);
    assertThatThrownBy(() -> snapshotRules(host, PASSWORD)).hasMessageContaining("WRONGPASS");
  }

  private static String snapshotRules(PackagedServer host, String password) {
    try (Jedis jedis = host.connect(password)) {
      return jedis.configGet("save").get("save");
    }
  }

  private List<String> configurations() {
    return hosts.stream().map(host -> PageCommands.read(host.configuration())).toList();
  }

  private String nodes() {
    return hosts.stream().map(PackagedServer::address).collect(Collectors.joining(","));
  }

  private RedisFailoverClient client() {
    return RedisFailoverClient.builder()
        .settings(Map.of("nodes", nodes(), "election", "nodes", "password", PASSWORD))
        .settings(Map.of("retry.repeats", "read, last-write-wins"))
        .startTimeout(Duration.ofSeconds(60))
        .callTimeout(Duration.ofSeconds(60))
        .build();
  }

  private Printed operator(String... command) {
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(List.of("--nodes", nodes()));
    return Printed.here(
        Map.of("JEDIS_FAILOVER_PASSWORD", PASSWORD), arguments.toArray(String[]::new));
  }
}
