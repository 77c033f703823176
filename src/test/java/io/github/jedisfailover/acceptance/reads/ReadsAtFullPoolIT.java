package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.SharedConnections;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;

/**
 * A slow write holds the only pooled or the shared connection to a healthy master, and the replicas
 * lag. Only {@code async} acknowledges a write that both replicas lack.
 */
@Tag("quick")
class ReadsAtFullPoolIT {
  private final FaultStage stage = new FaultStage();

  private enum Probe {
    ANSWERED,
    DENIED,
    REJECTED_AT_MAXCLIENTS
  }

  @AfterEach
  void close() {
    stage.close();
  }

  @ParameterizedTest
  @CsvSource({
    "ANSWERED, ALL", "DENIED, ALL", "REJECTED_AT_MAXCLIENTS, ALL",
    "ANSWERED, OFF", "DENIED, OFF", "REJECTED_AT_MAXCLIENTS, OFF"
  })
  void aReadWaitsForTheMaster(Probe probe, SharedConnections shared) throws Exception {
    try (RedisFailoverClient redis = client(b -> b.sharedConnections(shared));
        Jedis admin =
            new Jedis(stage.master.address().host(), stage.master.port(), FaultStage.CONNECTIONS)) {
      redis.set("cart", "old");
      stage.syncReplicas();
      stage.one.command("CLIENT", "PAUSE", "300000", "WRITE");
      stage.two.command("CLIENT", "PAUSE", "300000", "WRITE");
      redis.set("cart", "new");
      admin.clientPause(300_000, ClientPauseMode.WRITE);
      stage.callers.submit(() -> redis.incr("orders"));
      await().until(() -> admin.info("clients").contains("blocked_clients:1"));
      if (probe == Probe.DENIED) {
        admin.aclSetUser("default", "-ping");
      } else if (probe == Probe.REJECTED_AT_MAXCLIENTS) {
        admin.configSet("maxclients", "1");
      }
      long before = connectionAttempts(admin);

      Future<String> read = stage.callers.submit(() -> redis.get("cart"));
      await("several probes").until(() -> read.isDone() || connectionAttempts(admin) >= before + 3);
      admin.configSet("maxclients", "100");
      admin.aclSetUser("default", "+ping");
      admin.clientUnpause();

      assertThat(read.get()).isEqualTo("new");
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"VARIABLE", "PIPELINE", "ITERATION"})
  void everyKindOfReadWaitsForAConnection(ReadKind kind) throws Exception {
    try (RedisFailoverClient redis = client(b -> {});
        Jedis admin =
            new Jedis(stage.master.address().host(), stage.master.port(), FaultStage.CONNECTIONS)) {
      stage.one.command("CLIENT", "PAUSE", "300000", "WRITE");
      stage.two.command("CLIENT", "PAUSE", "300000", "WRITE");
      redis.set("cart", "new");
      stage.callers.submit(() -> redis.blpop(0, "jobs"));
      await().until(() -> admin.info("clients").contains("blocked_clients:1"));
      long before = connectionAttempts(admin);
      Future<Boolean> found = stage.callers.submit(() -> kind.finds(redis));
      await("a probe").until(() -> found.isDone() || connectionAttempts(admin) > before);
      admin.rpush("jobs", "1");
      assertThat(found.get()).isTrue();
    }
  }

  private RedisFailoverClient client(Consumer<RedisFailoverClient.Builder> more) {
    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(1);
    return stage.client(
        b ->
            more.accept(
                b.durability(Durability.ASYNC)
                    .callTimeout(Duration.ofMinutes(1))
                    .poolConfig(pool)));
  }

  private static long connectionAttempts(Jedis admin) {
    return admin
        .info("stats")
        .lines()
        .filter(line -> line.matches("(total_connections_received|rejected_connections):.*"))
        .mapToLong(line -> Long.parseLong(line.split(":")[1]))
        .sum();
  }
}
