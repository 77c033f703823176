package io.github.jedisfailover.acceptance.writes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.internal.base.jedis.JedisOverClient;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * A single WAIT runs on another connection than the writes that it must cover. Only an {@code
 * async} client has writes that no replica has.
 */
class SingleWaitIT {
  @AutoClose private final FaultStage stage = new FaultStage();

  @AutoClose
  private final RedisFailoverClient redis =
      stage.client(builder -> builder.durability(Durability.ASYNC));

  /** Writes on a connection that stays borrowed, so that the next call gets an older one. */
  private AbstractTransaction writeElsewhere() {
    FaultStage.warmUp(redis, 2);
    AbstractTransaction holder = redis.transaction(false);
    holder.incr("n").get();
    return holder;
  }

  private void freezeReplicas() {
    stage.syncReplicas();
    await().until(() -> redis.waitReplicas("n", 2, 0) == 2);
    stage.one.freeze();
    stage.two.freeze();
  }

  private boolean hasWaitAof() {
    return stage.master.command("COMMAND", "INFO", "WAITAOF").toString().contains("waitaof");
  }

  private void onMaster(String command) {
    String[] words = command.split(" ");
    stage.master.command(words[0], Arrays.copyOfRange(words, 1, words.length));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PING",
        "ACL SETUSER default -@scripting",
        "ACL SETUSER default -@write -publish +set +del",
        "CONFIG SET maxmemory 1",
        "CONFIG SET min-replicas-to-write 5"
      })
  void waitCoversTheWriteWithEachMarker(String restriction) {
    freezeReplicas();
    AbstractTransaction holder = writeElsewhere();
    try (holder) {
      onMaster(restriction);
      assertThat(redis.waitReplicas("n", 1, 50)).isZero();
      stage.one.thaw();
      assertThat(redis.waitReplicas("n", 1, 0)).isEqualTo(1);
      assertThat(stage.one.command("GET", "n")).isEqualTo("1");
    }
  }

  @Test
  void waitByNameCoversTheWriteThroughEachClientType() {
    freezeReplicas();
    AbstractTransaction holder = writeElsewhere();
    try (holder) {
      for (UnifiedJedis client :
          List.of(redis, redis.session(), redis.failingFast(), redis.as(RedisClient.class))) {
        try (Jedis spring = new JedisOverClient(client)) {
          assertThat(spring.sendCommand(() -> SafeEncoder.encode("wait"), "1", "50")).isEqualTo(0L);
        }
      }
    }
  }

  @Test
  void aCallerThatPollsAwaitsTheSameOffsetUntilTheNextWrite() {
    redis.incr("n");
    await().until(() -> redis.waitReplicas("n", 0, 0) == 2);
    stage.one.freeze();
    stage.two.freeze();
    try (AbstractTransaction marked = redis.transaction(false)) {
      marked.get("n"); // It holds the connection that has sent the marker.
      assertThatThrownBy(() -> redis.eval("redis.call('INCR', 'n') return {err='failed'}"))
          .isInstanceOf(JedisDataException.class);
    }
    assertThat(redis.waitReplicas("n", 0, 0)).isZero();
  }

  @Test
  void aPipelinesWaitCoversItsEarlierBatches() {
    freezeReplicas();
    FaultStage.warmUp(redis, 2);
    try (AbstractPipeline pipeline = redis.pipelined(1)) {
      pipeline.incr("n");
      try (AbstractTransaction holder = redis.transaction(false)) {
        holder.get("n"); // It holds the connection that has written.
        assertThat(pipeline.waitReplicas("n", 1, 50).get()).isZero();
      }
    }
  }

  @Test
  void aWaitWithoutANewMarkerNoticesASwitchover() {
    redis.incr("n");
    redis.waitReplicas("n", 2, 0);
    onMaster("FAILOVER TO " + stage.one.address().host() + " " + stage.one.port());
    await().until(() -> stage.master.isInSyncWith(stage.one.address()));
    stage.source.onHint(() -> stage.source.say(stage.one, stage.master));
    assertThat(redis.waitReplicas("n", 1, 0)).isEqualTo(1);
  }

  @Test
  void withoutAMarkerWaitConfirmsNothing() {
    freezeReplicas();
    AbstractTransaction holder = writeElsewhere();
    try (holder) {
      onMaster("ACL SETUSER default -@scripting -publish");
      if (hasWaitAof()) { // Earlier servers need no marker.
        assertThatThrownBy(() -> redis.waitReplicas("n", 1, 50))
            .isInstanceOf(JedisDataException.class)
            .hasMessageContaining("+function|restore");
        onMaster("ACL SETUSER default +function|restore");
      }
      assertThat(redis.waitReplicas("n", 1, 50)).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"+function", "-function"})
  void waitAofCoversTheWrite(String permission) {
    assumeTrue(hasWaitAof(), "WAITAOF needs Redis 7.2");
    onMaster("ACL SETUSER default " + permission);
    onMaster("CONFIG SET appendonly yes appendfsync always");
    await().until(() -> redis.waitAOF("n", 1, 0, 100).getKey() == 1);
    onMaster("CONFIG SET appendfsync no");
    AbstractTransaction holder = writeElsewhere();
    try (holder) {
      assertThat(redis.waitAOF("n", 1, 0, 50).getKey()).isZero();
      onMaster("CONFIG SET appendfsync always");
      redis.incr("n");
      assertThat(redis.waitAOF("n", 1, 0, 0).getKey()).isEqualTo(1);
      redis.incr("n");
      onMaster("CONFIG SET min-replicas-to-write 5");
      assertThatThrownBy(() -> redis.waitAOF("n", 1, 0, 0))
          .isInstanceOf(JedisDataException.class)
          .hasMessageContaining("NOREPLICAS");
    }
  }

  @Test
  @NeedsRedis7("marker before a single WAIT that a switchover could pause")
  void aWaitThatASwitchoverPausesContinuesAtTheNewMaster() throws Exception {
    redis.incr("n");
    onMaster("CLIENT PAUSE 600000 WRITE");
    Future<Long> waiting = stage.callers.submit(() -> redis.waitReplicas("n", 1, 0));
    await().until(() -> "1".equals(stage.master.info("clients").get("blocked_clients")));
    onMaster("FAILOVER TO " + stage.one.address().host() + " " + stage.one.port());
    await().until(() -> stage.master.isInSyncWith(stage.one.address()));
    onMaster("CLIENT UNPAUSE");
    announceOnceNoticed();
    assertThat(Waits.resultOf(waiting)).isEqualTo(1);
  }

  @Test
  void aSuccessorWithoutTheWriteDoesNotAnswerAWaitThatBeganEarlier() {
    stage.one.promote();
    stage.two.freeze();
    redis.incr("n");
    // The master holds the call, because any new connection would show the client the demotion.
    onMaster("CLIENT PAUSE 600000 WRITE");
    Future<Long> waiting = stage.callers.submit(() -> redis.waitReplicas("n", 1, 0));
    await().until(() -> "1".equals(stage.master.info("clients").get("blocked_clients")));
    stage.master.replicaOf(stage.one);
    onMaster("CLIENT UNPAUSE");
    announceOnceNoticed();
    assertThatThrownBy(() -> Waits.resultOf(waiting))
        .hasCauseInstanceOf(OutcomeUnknownException.class);
  }

  private void announceOnceNoticed() {
    await().until(() -> stage.source.hints.contains(stage.master.address()));
    stage.source.say(stage.one, stage.master);
  }
}
