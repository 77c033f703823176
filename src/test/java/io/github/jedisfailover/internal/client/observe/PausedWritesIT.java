package io.github.jedisfailover.internal.client.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Health reports a master that answers but holds back writes, and no other cause of timeouts. */
@Tag("programs") // Each test waits for 15 s.
class PausedWritesIT {
  private static final Duration STALL = Duration.ofSeconds(15);
  private static final String REASON = "writes have only timed out";
  private static final String SLOW_SCRIPT =
      "local function now() local t = redis.call('TIME') return t[1] * 1e6 + t[2] end"
          + " local start = now() while now() - start < 300000 do end";

  private final ElectionStage stage = new ElectionStage(2);
  private final RedisGroup group = stage.group();
  private final RedisNode master = group.master();

  @AfterEach
  void close() {
    stage.close();
  }

  private static Map<String, String> settings(String... more) {
    Map<String, String> all =
        new HashMap<>(Map.of("downAfter", "60s", "socketTimeout", "1s", "callTimeout", "2s"));
    for (int i = 0; i < more.length; i += 2) {
      all.put(more[i], more[i + 1]);
    }
    return all;
  }

  private RedisFailoverClient client(String... more) {
    return stage.client(settings(more));
  }

  private RedisFailoverClient clientOf(String user, String rules) {
    String[] words = ("SETUSER " + user + " on >secret " + rules).split(" ");
    group.nodes().forEach(node -> node.command("ACL", words));
    return client(
        "user", user, "password", "secret", "monitorUser", "default", "monitorPassword", "any");
  }

  private static ConditionFactory afterTheStall() {
    return await().atMost(STALL.plus(Waits.DEFAULT));
  }

  private static void fails(Runnable write) {
    assertThatThrownBy(write::run).isInstanceOf(JedisException.class);
  }

  private static void assertReports(HealthReport report, String remedy) {
    assertThat(report.status()).isEqualTo(HealthStatus.DEGRADED);
    assertThat(report.reasons()).anyMatch(r -> r.contains(REASON) && r.contains(remedy));
  }

  private static boolean reportsPause(RedisFailoverClient client) {
    return client.health().reasons().toString().contains(REASON);
  }

  private static void pipeline(RedisFailoverClient client) {
    try (AbstractPipeline pipeline = client.pipelined()) {
      pipeline.get("app:k");
      pipeline.incr("app:k");
    }
  }

  private static void transaction(RedisFailoverClient client) {
    try (AbstractTransaction transaction = client.multi()) {
      transaction.incr("app:k");
      transaction.exec();
    }
  }

  @Test
  void aPauseIsReportedForEachKindOfWriteUntilItEnds() {
    Map<String, Supplier<HealthReport>> reports = new LinkedHashMap<>();
    Map<String, Runnable> writes = new LinkedHashMap<>();
    record Kind(String name, RedisFailoverClient client, Consumer<RedisFailoverClient> write) {}
    for (Kind kind :
        List.of(
            new Kind("pooled", client("sharedConnections", "off"), c -> c.incr("app:k")),
            new Kind("multiplexed", client(), c -> c.incr("app:k")),
            new Kind("pipeline", client(), PausedWritesIT::pipeline),
            new Kind("transaction", client(), PausedWritesIT::transaction),
            new Kind("message", client(), c -> c.publish("news", "text")),
            new Kind("own keys", clientOf("app", "~app:* +@all"), c -> c.incr("app:k")))) {
      reports.put(kind.name(), kind.client()::health);
      writes.put(kind.name(), () -> kind.write().accept(kind.client()));
    }
    try (JedisFailoverPool pool =
        JedisFailoverPool.builder()
            .nodes(group.addresses())
            .startTimeout(Waits.DEFAULT)
            .settings(settings())
            .build()) {
      reports.put("pool", pool::health);
      writes.put(
          "pool",
          () -> {
            try (Jedis jedis = pool.getResource()) {
              jedis.incr("app:k");
            }
          });
      writes.values().forEach(write -> await().ignoreExceptions().untilAsserted(write::run));

      master.command("CLIENT", "PAUSE", "600000", "WRITE");
      writes.values().forEach(PausedWritesIT::fails);
      reports.forEach(
          (name, health) ->
              afterTheStall()
                  .alias(name)
                  .untilAsserted(() -> assertReports(health.get(), "CLIENT UNPAUSE")));
      assertThat(master.role()).isEqualTo("master");

      master.command("CLIENT", "UNPAUSE");
      reports.forEach(
          (name, health) ->
              await().alias(name).until(health::get, h -> h.status() == HealthStatus.UP));
    }
  }

  @Test
  void aUserThatMayNotTestWritesSeesThePauseUntilAWriteSucceeds() {
    RedisFailoverClient client = clientOf("app", "~app:* +@all -@scripting");
    stage.awaitHealthy(client);
    master.command("CLIENT", "PAUSE", "600000", "WRITE");
    afterTheStall()
        .untilAsserted(
            () -> {
              fails(() -> client.incr("app:k"));
              client.ping(); // Other commands do not end the condition.
              assertReports(client.health(), "CLIENT UNPAUSE");
            });

    master.command("CLIENT", "UNPAUSE");
    await().ignoreExceptions().until(() -> client.incr("app:k") > 0);
    assertThat(reportsPause(client)).isFalse();
  }

  @Test
  void aFailoverCommandThatWaitsForItsReplicaIsNamed() {
    RedisFailoverClient client = client();
    stage.awaitHealthy(client);
    RedisNode target = group.replicas().get(0);
    target.freeze();
    master.command("INCR", "ahead");
    master.command("FAILOVER", "TO", target.address().host(), "" + target.port());
    fails(() -> client.incr("k"));
    afterTheStall().untilAsserted(() -> assertReports(client.health(), "FAILOVER ABORT"));

    master.command("FAILOVER", "ABORT");
    await().until(() -> !reportsPause(client));
  }

  @Test
  void otherTimeoutsAreNoPause() {
    RedisFailoverClient scripts = client();
    RedisFailoverClient durable = client();
    RedisFailoverClient idle = client();
    stage.awaitHealthy(scripts, durable, idle);
    Duration brief = Duration.ofMillis(100);
    await().ignoreExceptions().until(() -> idle.incr("k") > 0);
    fails(() -> idle.within(brief).eval(SLOW_SCRIPT));
    // The durable writes time out because no replica acknowledges them.
    group.replicas().forEach(replica -> replica.command("CLIENT", "PAUSE", "600000", "WRITE"));

    afterTheStall()
        .during(STALL.plusSeconds(3))
        .until(
            () -> {
              fails(() -> scripts.within(brief).eval(SLOW_SCRIPT));
              fails(() -> durable.durable().within(brief).incr("k"));
              return List.of(scripts, durable, idle).stream()
                  .noneMatch(PausedWritesIT::reportsPause);
            });
  }
}
