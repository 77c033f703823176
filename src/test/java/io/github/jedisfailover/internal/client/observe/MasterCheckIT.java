package io.github.jedisfailover.internal.client.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.TlsAccess;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;

/** Health follows the master's rejections, in both directions, without application calls. */
@Tag("client")
class MasterCheckIT {
  private static void awaitHealth(RedisFailoverClient client, HealthStatus status, String reason) {
    await()
        .until(
            client::health, h -> h.status() == status && h.reasons().toString().contains(reason));
  }

  private static RedisFailoverClient asApp(RedisGroup group, String rules) {
    group
        .nodes()
        .forEach(node -> node.command("ACL", ("SETUSER app on >secret " + rules).split(" ")));
    return RedisFailoverClient.builder()
        .nodes(group.addresses())
        .startTimeout(Waits.DEFAULT)
        .settings(
            Map.of(
                "user",
                "app",
                "password",
                "secret",
                "monitorUser",
                "default",
                "monitorPassword",
                "any"))
        .build();
  }

  @Test
  void aChangedPasswordIsDegradedUntilTheOpenConnectionsAreClosed() {
    try (ElectionStage stage = new ElectionStage(2);
        RedisFailoverClient client = asApp(stage.group(), "~* +@all")) {
      RedisNode master = stage.group().master();
      await()
          .until(() -> client.set("k", "v") != null && client.dump().contains("shared connection"));
      master.command("ACL", "SETUSER", "app", "resetpass", ">other");
      awaitHealth(client, HealthStatus.DEGRADED, "WRONGPASS");
      assertThat(client.set("k", "w")).isEqualTo("OK");

      master.command("CLIENT", "KILL", "USER", "app");
      // The client itself closes a shared connection after a minute without calls.
      await()
          .atMost(Duration.ofSeconds(30))
          .until(() -> client.health().status() == HealthStatus.DOWN);
      awaitHealth(client, HealthStatus.DOWN, "WRONGPASS");

      master.command("ACL", "SETUSER", "app", ">secret");
      awaitHealth(client, HealthStatus.UP, "");
    }
  }

  @Test
  void aCallWaitsForAnOpenConnectionAfterThePasswordHasChanged() throws Exception {
    try (ElectionStage stage = new ElectionStage(2);
        Callers callers = new Callers();
        RedisFailoverClient client = asApp(stage.group(), "~* +@all")) {
      RedisNode master = stage.group().master();
      Future<Long> call;
      try (AbstractTransaction held = client.transaction(false)) {
        held.watch("k");
        master.command("ACL", "SETUSER", "app", "resetpass", ">other");
        call = callers.submit(() -> client.incr("k"));
        await().until(() -> call.isDone() || !((List<?>) master.command("ACL", "LOG")).isEmpty());
        held.unwatch();
      }
      assertThat(call.get()).isOne();
    }
  }

  @Test
  void aPoolWithoutTheRequiredPasswordIsDown() {
    try (FaultStage stage = new FaultStage()) {
      stage.master.command("CONFIG", "SET", "requirepass", "secret");
      try (JedisFailoverPool pool = stage.pool()) {
        HealthReport down = await().until(pool::health, h -> h.status() == HealthStatus.DOWN);
        assertThat(down.reasons()).anyMatch(reason -> reason.contains("password"));
      }
    }
  }

  @Test
  void tooFewReplicasAreDownAndTheCheckChangesNoData() {
    try (ElectionStage stage = new ElectionStage(2);
        RedisFailoverClient client = asApp(stage.group(), "~* +@all")) {
      RedisNode master = stage.group().master();
      master.command("CONFIG", "SET", "min-replicas-to-write", "3");
      awaitHealth(client, HealthStatus.DOWN, "NOREPLICAS");
      master.command("CONFIG", "SET", "min-replicas-to-write", "1");
      awaitHealth(client, HealthStatus.UP, "");
      assertThat(master.calls("setrange")).isPositive();
      assertThat(master.command("DBSIZE")).isEqualTo(0L);
      assertThat(master.info("persistence")).containsEntry("rdb_changes_since_last_save", "0");
    }
  }

  @Test
  void aUserWithAKeyPrefixSeesTooFewReplicasToo() {
    try (ElectionStage stage = new ElectionStage(2);
        RedisFailoverClient client = asApp(stage.group(), "~app:* +@all")) {
      RedisNode master = stage.group().master();
      master.command("CONFIG", "SET", "min-replicas-to-write", "3");
      await()
          .untilAsserted(
              () -> {
                assertThatThrownBy(() -> client.within(Duration.ofMillis(100)).set("app:k", "v"))
                    .hasMessageContaining("NOREPLICAS");
                assertThat(client.health().status()).isEqualTo(HealthStatus.DOWN);
              });
      master.command("CONFIG", "SET", "min-replicas-to-write", "1");
      awaitHealth(client, HealthStatus.UP, "");

      stage.group().replicas().forEach(RedisNode::kill);
      awaitHealth(client, HealthStatus.DOWN, "NOREPLICAS");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "2, ~* +@all, volatile-lru",
    "0, ~app:* +@all, noeviction",
    "0, ~* +@all -info, noeviction"
  })
  void fullMemoryIsDegraded(int replicas, String rules, String policy) {
    try (ElectionStage stage = new ElectionStage(replicas);
        RedisFailoverClient client = asApp(stage.group(), rules)) {
      RedisNode master = stage.group().master();
      awaitHealth(client, HealthStatus.UP, "");
      master.command("CONFIG", "SET", "maxmemory-policy", policy);
      master.command("CONFIG", "SET", "maxmemory", "1");
      awaitHealth(client, HealthStatus.DEGRADED, "(OOM)");
      master.command("CONFIG", "SET", "maxmemory", "1gb");
      awaitHealth(client, HealthStatus.UP, "");
    }
  }

  @Test
  void fullMemoryIsDegradedIfOnlyLargeWritesFail() {
    try (ElectionStage stage = new ElectionStage(0);
        RedisFailoverClient client = asApp(stage.group(), "~* +@all")) {
      stage.group().master().command("CONFIG", "SET", "maxmemory", "8mb");
      String large = "x".repeat(8 << 20);
      await()
          .untilAsserted(
              () -> {
                assertThatThrownBy(() -> client.set("k", large)).hasMessageContaining("OOM");
                assertThat(client.health().reasons()).anyMatch(reason -> reason.contains("(OOM)"));
              });
      stage.group().master().command("CONFIG", "SET", "maxmemory", "1gb");
      awaitHealth(client, HealthStatus.UP, "");
    }
  }

  @ParameterizedTest
  @CsvSource({"2, ~* +@all", "0, ~app:* +@all", "0, ~* +@all -info"})
  void aFailedSaveIsDegradedWhileItStopsWrites(int replicas, String rules) throws IOException {
    try (ElectionStage stage = new ElectionStage(replicas);
        RedisFailoverClient client = asApp(stage.group(), rules)) {
      RedisNode master = stage.group().master();
      awaitHealth(client, HealthStatus.UP, "");
      for (RedisNode replica : stage.group().replicas()) {
        failToSave(replica); // It would otherwise be promoted.
      }
      failToSave(master);
      awaitHealth(client, HealthStatus.DEGRADED, "rejects writes (MISCONF)");
      stage
          .group()
          .nodes()
          .forEach(node -> node.command("CONFIG", "SET", "stop-writes-on-bgsave-error", "no"));
      await().until(() -> !client.health().reasons().toString().contains("rejects writes"));
    }
  }

  private static void failToSave(RedisNode node) throws IOException {
    try (Jedis admin = new Jedis(node.address().host(), node.port())) {
      Map<String, String> settings = admin.configGet("d*");
      Path snapshot = Path.of(settings.get("dir"), settings.get("dbfilename"));
      Files.deleteIfExists(snapshot);
      Files.createDirectory(snapshot);
      admin.configSet("save", "3600 1");
      admin.bgsave();
    }
    await().until(() -> "err".equals(node.info("persistence").get("rdb_last_bgsave_status")));
  }

  @Test
  void aRejectedHandshakeIsDown(@TempDir Path directory) {
    assumeTrue(TlsAccess.missing().isEmpty(), "needs a server with TLS");
    TlsAccess tls = TlsAccess.create(directory, "ip:127.0.0.1");
    try (ElectionStage stage = new ElectionStage(tls, servers -> servers.group(2));
        Jedis admin =
            new Jedis(RedisServers.LOOPBACK, stage.group().master().port(), tls.client().build())) {
      RedisFailoverClient client = stage.client(Map.of("downAfter", "60s"));
      stage.awaitHealthy(client);
      admin.configSet("tls-auth-clients", "yes");
      awaitHealth(client, HealthStatus.DOWN, "TLS");
      admin.configSet("tls-auth-clients", "no");
      awaitHealth(client, HealthStatus.UP, "");
    }
  }

  @Test
  @Tag("alone") // It asserts elapsed time.
  void aFrozenMasterDoesNotBlockHealth() {
    try (ElectionStage stage = new ElectionStage(2);
        RedisFailoverClient client = asApp(stage.group(), "~* +@all")) {
      stage.group().master().freeze();
      long start = System.nanoTime();
      for (int i = 0; i < 20; i++) {
        client.health();
      }
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofMillis(1_500));
    }
  }
}
