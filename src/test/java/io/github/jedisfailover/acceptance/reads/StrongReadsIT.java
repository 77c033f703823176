package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.integration.spring.FailoverConnectionFactory;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;

/** With the default consistency, a read sees the acknowledged writes of every program. */
@NeedsRedis7("a pause of the replication stream")
class StrongReadsIT {
  private static final String KEY = StrongStage.KEY;

  private StrongStage stage = new StrongStage(2);

  @AfterEach
  void close() {
    stage.close();
  }

  private static Map<String, Supplier<Object>> waysToRead(RedisFailoverClient redis) {
    Map<String, Supplier<Object>> ways = new LinkedHashMap<>();
    ways.put("command", () -> redis.get(KEY));
    ways.put("view", () -> redis.reading(ReadFrom.ANY).get(KEY));
    ways.put("limited view", () -> redis.within(Waits.DEFAULT).get(KEY));
    ways.put("view that fails fast", () -> redis.failingFast().get(KEY));
    ways.put("RedisClient", () -> redis.as(RedisClient.class).get(KEY));
    StringRedisTemplate template = new StringRedisTemplate(new FailoverConnectionFactory(redis));
    ways.put("template", () -> template.opsForValue().get(KEY));
    ways.put("session", () -> redis.session().get(KEY));
    ways.put("read that may be slow", () -> redis.hgetAll("hash").get(KEY));
    ways.put(
        "script",
        () -> redis.evalReadonly("return redis.call('GET', KEYS[1])", List.of(KEY), List.of()));
    ways.put(
        "pipeline",
        () -> {
          try (AbstractPipeline pipeline = redis.pipelined()) {
            Response<String> value = pipeline.get(KEY);
            pipeline.sync();
            return value.get();
          }
        });
    ways.put(
        "pool",
        () -> {
          try (Jedis jedis = redis.asPool().getResource()) {
            return jedis.get(KEY);
          }
        });
    return ways;
  }

  @ParameterizedTest
  @ValueSource(strings = {"all", "off"})
  void everyKindOfReadSeesAWriteThatOneReplicaLacks(String sharing) {
    RedisFailoverClient reader = stage.startReader(Map.of("sharedConnections", sharing));
    stage.awaitReplicaReads(reader);
    StrongStage.stopApplying(stage.replicas.get(0));

    waysToRead(reader)
        .forEach(
            (way, read) -> {
              for (int i = 0; i < 6; i++) {
                String written = stage.write();
                assertThat(read.get()).as(way).isEqualTo(written);
              }
            });
    stage.awaitReplicaReads(reader);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"lowestLatency", "replicaPreferred;subnet=127.0.0.0/8", "masterPreferred"})
  void anExplicitValueCoversEveryPolicyWithBothRoles(String policy) {
    RedisFailoverClient reader =
        stage.startReader(Map.of("consistency", "strong", "readFrom", policy));
    StrongStage.stopApplying(stage.replicas.get(0));
    String written = stage.write();
    assertThat(reader.get(KEY)).isEqualTo(written);

    stage.master.freeze();

    for (int i = 0; i < 10; i++) {
      assertThat(reader.get(KEY)).isEqualTo(written);
    }
  }

  @Test
  void aCacheHitNeedsNoNode() {
    RedisFailoverClient reader =
        stage.startReader(Map.of("cache.enabled", "true", "cache.maxStaleness", "1m"));
    await().until(() -> reader.get(KEY) != null && reader.getCache().getStats().getHitCount() > 0);
    String cached = reader.get(KEY);

    stage.election.group().nodes().forEach(RedisNode::freeze);

    assertThat(reader.get(KEY)).isEqualTo(cached);
  }

  @ParameterizedTest
  @CsvSource({
    "consistency, following",
    "durability, async",
    "readFrom, replica",
    "readFrom, replicaPreferred;within=1h"
  })
  void otherSettingsKeepTheirMeaning(String setting, String value) {
    RedisFailoverClient reader = stage.startReader(Map.of(setting, value));
    stage.awaitReplicaReads(reader);
    StrongStage.stopApplying(stage.replicas.get(0));
    String written = stage.write();

    await().until(() -> !written.equals(reader.get(KEY)));
  }

  @Test
  void anIterationSeesAKeyThatOneReplicaLacks() {
    RedisFailoverClient reader = stage.reader();
    StrongStage.stopApplying(stage.replicas.get(0));
    stage.master.command("SET", "new", "1");
    stage.write();

    for (int i = 0; i < 4; i++) {
      assertThat(reader.scanIteration(100, "new").collect(new ArrayList<>()))
          .containsExactly("new");
    }
    stage.master.freeze();
    for (int i = 0; i < 4; i++) {
      assertThat(reader.scanIteration(100, "new").collect(new ArrayList<>()))
          .containsExactly("new");
    }
  }

  /** The value is on the master and one replica, and no replica has acknowledged it to a writer. */
  @Test
  void aThreadsReadsDoNotGoBackAfterAReadAtTheMaster() {
    RedisFailoverClient reader = stage.reader();
    stage.replicas.forEach(StrongStage::stopApplying);
    stage.master.command("SET", KEY, "unreplicated");

    assertThat(reader.reading(ReadFrom.MASTER).get(KEY)).isEqualTo("unreplicated");

    long before = stage.masterReads();
    for (int i = 0; i < 10; i++) {
      assertThat(reader.get(KEY)).isEqualTo("unreplicated");
    }
    assertThat(stage.masterReads() - before).isEqualTo(10);

    // After a late reply of a replica, reads have the cause "slow-witness" for a while.
    await()
        .pollInSameThread()
        .until(
            () -> {
              assertThat(reader.get(KEY)).isEqualTo("unreplicated");
              return stage.masterReads("no-proof") >= 10;
            });
  }

  @Test
  void withFourReplicasAllAreQueriedAndOneMayFail() {
    stage.close();
    stage = new StrongStage(4);
    RedisFailoverClient reader = stage.reader();
    await().until(() -> ElectionStage.record(stage.master).group().nodes().levelCopies() == 2);
    stage.replicas.get(3).kill();
    stage.awaitReplicaReads(reader);

    // Only one replica has this write, so a reader that has seen it must not use the others.
    stage.replicas.subList(0, 2).forEach(StrongStage::stopApplying);
    stage.master.command("SET", KEY, "on one replica");
    await().until(() -> "on one replica".equals(stage.replicas.get(2).command("GET", KEY)));
    for (int i = 0; i < 30; i++) {
      assertThat(reader.get(KEY)).isEqualTo("on one replica");
    }
  }

  @Test
  void replicasServeReadsDirectlyAfterOwnWrites() {
    RedisFailoverClient redis = stage.reader();
    List<Supplier<String>> writes =
        List.of(
            () -> Long.toString(redis.incr(KEY)),
            () -> {
              try (AbstractPipeline pipeline = redis.pipelined()) {
                Response<Long> value = pipeline.incr(KEY);
                pipeline.sync();
                return value.get().toString();
              }
            },
            () -> {
              try (AbstractTransaction transaction = redis.multi()) {
                transaction.incr(KEY);
                return transaction.exec().get(0).toString();
              }
            });

    for (Supplier<String> write : writes) {
      stage.awaitAtReplicas(() -> assertThat(write.get()).isEqualTo(redis.get(KEY)));

      // A write that replicas have acknowledged needs no proof by the master.
      String written = write.get();
      stage.master.freeze();
      assertThat(redis.get(KEY)).isEqualTo(written);
      stage.master.thaw();
    }
    UnifiedJedis session = redis.session();
    stage.awaitAtReplicas(() -> assertThat("" + session.incr(KEY)).isEqualTo(session.get(KEY)));
    String written = "" + session.incr(KEY);
    stage.master.freeze();
    assertThat(session.get(KEY)).isEqualTo(written);
  }

  @Test
  void aWriteThatThrewIsSeenByItsThread() {
    RedisFailoverClient redis = stage.startReader(Map.of("copyTimeout", "300ms"));
    stage.awaitReplicaReads(redis);
    stage.replicas.forEach(StrongStage::stopApplying);

    assertThatThrownBy(() -> redis.set(KEY, "threw")).isInstanceOf(OutcomeUnknownException.class);

    assertThat(redis.get(KEY)).isEqualTo("threw");
    assertThat(redis.get(KEY)).isEqualTo("threw");
  }

  @Test
  void readsThatThePolicySendsToTheMasterNeedNoWitness() {
    RedisFailoverClient reader = stage.reader();
    String written = stage.write();
    stage.replicas.forEach(RedisNode::freeze);

    assertThat(reader.reading(ReadFrom.MASTER_PREFERRED).get(KEY)).isEqualTo(written);
    assertThat(reader.reading(ReadFrom.MASTER).get(KEY)).isEqualTo(written);
  }

  @Test
  void aReplicaThatAcknowledgesNothingServesButIsNotNeeded() {
    RedisNode reports = stage.election.servers().start();
    reports.replicaOf(stage.master);
    await().until(() -> reports.isInSyncWith(stage.master.address()));
    RedisFailoverClient reader = stage.reader();
    await().until(() -> reader.topology().current().replicas().size() == 3);

    await().pollInSameThread().until(() -> StrongStage.getsAt(reports, () -> reader.get(KEY)) > 20);
    StrongStage.stopApplying(reports);
    for (int i = 0; i < 20; i++) {
      String written = stage.write();
      assertThat(reader.get(KEY)).isEqualTo(written);
    }

    reports.freeze();

    stage.awaitReplicaReads(reader);
  }

  @Test
  void anIdleClientStopsQueryingAProcessOnceItCounts() {
    stage.reader();
    RedisNode replica = stage.replicas.get(0);

    // The links send nothing else, and the monitors' connections end with other commands.
    await()
        .untilAsserted(
            () ->
                assertThat(replica.command("CLIENT", "LIST").toString().lines())
                    .filteredOn(line -> line.matches(".* idle=[3-9] .* cmd=info .*"))
                    .hasSizeGreaterThanOrEqualTo(2));
  }
}
