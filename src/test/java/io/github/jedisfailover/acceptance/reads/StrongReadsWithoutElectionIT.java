package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.UnifiedJedis;

/** Reads with a source that promises no copies, such as Sentinels, and after a slow master. */
@NeedsRedis7("a pause of the replication stream")
class StrongReadsWithoutElectionIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  private void awaitReplicaReads(UnifiedJedis redis) {
    redis.set("key", "first");
    await()
        .pollInSameThread()
        .until(() -> StrongStage.getsAt(stage.master, () -> redis.get("key")) <= 5);
  }

  @Test
  void theMasterNeedsNoWitness() {
    try (RedisFailoverClient redis = stage.client()) {
      awaitReplicaReads(redis);
      stage.one.freeze();
      stage.two.freeze();

      assertThat(redis.get("key")).isEqualTo("first");
    }
  }

  @Test
  void oneReplicaNeedsNoWitness() {
    stage.source.say(stage.master, stage.one);
    try (RedisFailoverClient redis = stage.client()) {
      awaitReplicaReads(redis);
      redis.durable().set("key", "second");
      stage.master.freeze();

      assertThat(redis.get("key")).isEqualTo("second");
    }
  }

  @ParameterizedTest(name = "it is frozen: {0}")
  @ValueSource(booleans = {false, true})
  void aClientThatStartsWithoutTheMasterCanRead(boolean frozen) {
    stage.master.command("SET", "key", "first");
    stage.syncReplicas();
    stage.one.command("REPLICAOF", "127.0.0.1", "1");
    stage.master.command("SET", "key", "value");
    await().until(() -> "value".equals(stage.two.command("GET", "key")));
    if (frozen) {
      stage.master.freeze();
    } else {
      stage.master.kill();
    }

    try (RedisFailoverClient redis = stage.client(b -> b.startTimeout(Duration.ZERO))) {
      assertThat(redis.get("key")).isEqualTo("value");
      assertThat(redis.get("key")).isEqualTo("value");
    }
  }

  /**
   * The first read comes when the replicas are no longer new, and no query of the master is due.
   */
  @Test
  void aClientThatStartsAtAFrozenMasterCanReadAfterAPause() throws Exception {
    stage.master.command("SET", "key", "value");
    stage.syncReplicas();
    stage.master.freeze();

    try (RedisFailoverClient redis = stage.client(b -> b.startTimeout(Duration.ZERO))) {
      await().pollDelay(Duration.ofSeconds(1)).until(() -> true);
      Future<String> read = stage.callers.submit(() -> redis.get("key"));

      assertThat(Waits.resultOf(read)).isEqualTo("value");
    }
  }

  @Test
  void aClientCanReadAlthoughItsSourceNamesNoMaster() {
    stage.master.command("SET", "key", "value");
    stage.syncReplicas();
    stage.master.kill();
    stage.source.say(null, stage.one, stage.two);

    try (RedisFailoverClient redis = stage.client(b -> b.startTimeout(Duration.ZERO))) {
      assertThat(redis.within(Waits.DEFAULT).get("key")).isEqualTo("value");
    }
  }

  @Test
  void aReplicaThatLeavesTheTopologyHidesNoWrite() {
    try (RedisFailoverClient redis = stage.client()) {
      awaitReplicaReads(redis);
      StrongStage.stopApplying(stage.two);
      stage.master.command("SET", "key", "second");
      await().until(() -> "second".equals(stage.one.command("GET", "key")));

      stage.source.say(stage.master, stage.two);

      assertThat(redis.get("key")).isEqualTo("second");
    }
  }

  @Test
  void aWriteThatReturnedWithoutAReplicaIsSeen() {
    try (RedisFailoverClient redis = stage.client()) {
      awaitReplicaReads(redis);
      List.of(stage.one, stage.two).forEach(StrongStage::stopApplying);
      stage.source.say(stage.master);
      redis.set("key", "alone");

      stage.source.say(stage.master, stage.one, stage.two);

      await()
          .pollInSameThread()
          .during(Duration.ofSeconds(1))
          .until(() -> assertThat(redis.get("key")).isEqualTo("alone") != null);
    }
  }

  @Test
  void aClientThatHasNeverReachedAReplicaReadsAtTheMasterAndLogsThatOnce() {
    stage.one.kill();
    stage.two.kill();
    try (LogLines log = LogLines.from(Level.WARN);
        RedisFailoverClient redis = stage.client()) {
      redis.set("key", "value");

      await()
          .until(() -> "value".equals(redis.get("key")) && !log.with("serves all reads").isEmpty());

      assertThat(StrongStage.getsAt(stage.master, () -> redis.get("key"))).isEqualTo(100);
      assertThat(log.with("serves all reads")).hasSize(1);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"STRONG", "FOLLOWING", "MONOTONIC"})
  void aBusyMasterDoesNotHideAnOwnReplicatedWrite(Consistency consistency) {
    try (RedisFailoverClient redis = stage.client(b -> b.consistency(consistency))) {
      awaitReplicaReads(redis);
      StrongStage.stopApplying(stage.one);
      redis.durable().set("key", "second");

      stage.master.freeze();

      for (int i = 0; i < 10; i++) {
        assertThat(redis.get("key")).isEqualTo("second");
      }
    }
  }

  @ParameterizedTest(name = "the client has changed to the default since: {0}")
  @ValueSource(booleans = {false, true})
  void aReadWaitsForABusyMasterAfterAnAsyncWrite(boolean changed) throws Exception {
    try (RedisFailoverClient redis = stage.client(b -> b.durability(Durability.ASYNC))) {
      awaitReplicaReads(redis);
      List.of(stage.one, stage.two).forEach(StrongStage::stopApplying);
      redis.set("key", "second");
      redis.settings().durability(changed ? Durability.REPLICATED : Durability.ASYNC);
      stage.master.freeze();

      Future<String> read = stage.callers.submit(() -> redis.get("key"));

      await().during(Duration.ofSeconds(1)).until(() -> !read.isDone());
      stage.master.thaw();
      assertThat(Waits.resultOf(read)).isEqualTo("second");
    }
  }

  @Test
  void afterACrashTheReplicaWithTheMostDataServesAnAsyncWrite() {
    try (RedisFailoverClient redis = stage.client(b -> b.durability(Durability.ASYNC))) {
      awaitReplicaReads(redis);
      StrongStage.stopApplying(stage.one);
      redis.set("key", "second");
      await().until(() -> "second".equals(stage.two.command("GET", "key")));

      stage.master.kill();

      for (int i = 0; i < 10; i++) {
        assertThat(redis.get("key")).isEqualTo("second");
      }
    }
  }
}
