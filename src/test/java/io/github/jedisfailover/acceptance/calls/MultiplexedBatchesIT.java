package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.internal.client.routing.SharedCommands;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.SharedCounts;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisDataException;

/** Small pipelines and transactions share a connection with the calls of other threads. */
@NeedsRedis7("PEXPIRETIME")
class MultiplexedBatchesIT {

  private static final List<String> TWO_WRITES = List.of("INCR a", "INCR b");
  private static final String LARGE = "v".repeat(SharedCommands.MOST_BYTES);

  private final FaultStage stage = new FaultStage();
  private final SharedCounts counts = new SharedCounts();
  private final RedisFailoverClient redis =
      stage.client(b -> b.metrics(counts).settings(Map.of("pool.maxTotal", 1)));

  @AfterEach
  void stop() {
    redis.close();
    stage.close();
  }

  private void openSharedConnections() {
    counts.repeatUntilShared(() -> redis.set("warm", "up"));
    counts.repeatUntilShared(() -> redis.eval("return 1"));
  }

  @ParameterizedTest
  @EnumSource
  void smallBatchesNeedNoPooledConnection(BatchType type) {
    openSharedConnections();
    String digest = redis.scriptLoad("return redis.call('incr', KEYS[1])");
    stage.master.command("SCRIPT", "FLUSH");
    List<String> mixed = List.of("RPUSH list x", "LRANGE list -1 -1", "EVALSHA " + digest + " 1 c");

    try (AbstractTransaction holder = FaultStage.holdConnection(redis)) {
      assertThat(type.pipeline(redis, TWO_WRITES)).containsExactly(1L, 1L);
      assertThat(type.transaction(redis, TWO_WRITES)).containsExactly(2L, 2L);
      assertThat(type.pipeline(redis, mixed)).containsExactly(1L, List.of("x"), 1L);
      assertThat(type.transaction(redis, mixed)).containsExactly(2L, List.of("x"), 2L);
      assertThat(type.transaction(redis, List.of("GET a", "GET none"))).containsExactly("2", null);
      holder.unwatch();
    }
    assertThat(List.of(stage.one, stage.two))
        .anyMatch(replica -> "2".equals(replica.command("GET", "c")));
  }

  @ParameterizedTest
  @EnumSource(names = {"CLIENT", "AS_POOL"})
  void aMultiplexedPipelineOfReadsSeesTheLatestWriteAtAReplica(BatchType type) {
    List<String> reads = List.of("GET n", "STRLEN n");
    await()
        .pollInSameThread()
        .until(
            () -> {
              long atReplicas = stage.one.calls("strlen") + stage.two.calls("strlen");
              return counts.shares(() -> type.pipeline(redis, reads))
                  && stage.one.calls("strlen") + stage.two.calls("strlen") > atReplicas;
            });

    for (int i = 1; i <= 200; i++) {
      redis.incr("n");
      assertThat(type.pipeline(redis, reads)).first().isEqualTo(Integer.toString(i));
    }
  }

  @ParameterizedTest
  @EnumSource
  void otherBatchesUseThePool(BatchType type) {
    openSharedConnections();
    List<List<String>> batches =
        List.of(
            List.of("INCR a", "SELECT 0", "SELECT 1", "SELECT 0"),
            List.of("INCR a", "WAIT 0 1"),
            List.of("RPUSH jobs x", "BLPOP jobs 1"),
            List.of("INCR a", "KEYS a"),
            List.of("INCR a", "SET large " + LARGE),
            Collections.nCopies(SharedCommands.MOST_COMMANDS + 1, "INCR a"));

    for (List<String> batch : batches) {
      assertThat(counts.shares(() -> type.pipeline(redis, batch))).as(batch.get(1)).isFalse();
      assertThat(counts.shares(() -> type.transaction(redis, batch))).as(batch.get(1)).isFalse();
    }
  }

  @Test
  void aBatchWithLargeRepliesMovesToThePoolWithoutItsKeys() {
    openSharedConnections();
    redis.set("page", "v".repeat(SharedCommands.LARGE_BYTES / 2));
    Runnable pages =
        () ->
            BatchType.CLIENT.pipeline(redis, List.of("INCR a", "GET page", "GET page", "GET page"));

    assertThat(counts.shares(pages)).isTrue();

    assertThat(counts.shares(pages)).isFalse();
    assertThat(counts.shares(() -> redis.incr("a"))).isTrue();
  }

  @Test
  void concurrentCallersGetTheirOwnRepliesAndErrors() throws Exception {
    openSharedConnections();
    redis.set("text", "no number");
    int rounds = 100;
    List<Future<?>> callers = new ArrayList<>();
    for (int i = 0; i < 16; i++) {
      BatchType type = BatchType.values()[i % BatchType.values().length];
      String own = "INCR own" + i;
      callers.add(
          stage.callers.submit(
              () -> LongStream.range(0, rounds).forEach(round -> mix(type, own, round))));
    }
    for (Future<?> caller : callers) {
      Waits.resultOf(caller);
    }

    assertThat(redis.get("a")).isEqualTo(Integer.toString(callers.size() * rounds * 3));
    assertThat(redis.exists("aborted")).isFalse();
    assertThat(counts.largestBatch()).isGreaterThan(1);
  }

  private void mix(BatchType type, String own, long round) {
    List<Object> together = type.transaction(redis, List.of("INCR a", "INCR text", "INCR a"));
    assertThat(together.get(1)).isInstanceOf(JedisDataException.class);
    assertThat(together.get(2)).isEqualTo((Long) together.get(0) + 1);
    assertThat(redis.incr("a")).isGreaterThan((Long) together.get(2));
    assertThatThrownBy(() -> type.transaction(redis, List.of("INCR aborted", "INCR")))
        .hasMessageContaining("EXECABORT");
    assertThat(type.pipeline(redis, List.of("INCR text", own))).last().isEqualTo(round + 1);
  }

  @Test
  void aCallerThatGivesUpAffectsNoOther() throws Exception {
    openSharedConnections();
    stage.master.command("CLIENT", "PAUSE", "600000", "WRITE");
    Future<?> hurried =
        stage.callers.submit(
            () -> redis.within(Duration.ofMillis(200)).transact(t -> t.incr("hurried")));
    assertThatThrownBy(() -> Waits.resultOf(hurried))
        .hasCauseInstanceOf(OutcomeUnknownException.class);
    Future<List<Object>> patient =
        stage.callers.submit(() -> BatchType.AS_POOL.transaction(redis, TWO_WRITES));
    Future<?> interrupted =
        stage.callers.submit(() -> BatchType.CLIENT.pipeline(redis, List.of("INCR c", "INCR d")));
    counts.awaitQueued(2);
    stage.callers.interrupt(interrupted);
    assertThatThrownBy(() -> Waits.resultOf(interrupted)).hasMessageContaining("Interrupted");

    stage.master.command("CLIENT", "UNPAUSE");

    assertThat(Waits.resultOf(patient)).containsExactly(1L, 1L);
    assertThat(redis.mget("hurried", "c", "d")).containsExactly("1", null, null);
  }

  @Test
  void aTransactionWithoutAMarkerIsNotAppliedByAMasterThatHangs() {
    try (RedisFailoverClient plain =
        stage.client(
            b -> b.metrics(counts).retryWrites(false).socketTimeout(Duration.ofSeconds(1)))) {
      counts.repeatUntilShared(() -> plain.set("warm", "up"));
      stage.master.command("CLIENT", "PAUSE", "600000", "WRITE");

      assertThatThrownBy(() -> BatchType.CLIENT.transaction(plain, TWO_WRITES))
          .isInstanceOf(NotAppliedException.class);

      stage.master.command("CLIENT", "UNPAUSE");
      assertThat(plain.incr("a")).isOne();
    }
  }

  @ParameterizedTest
  @EnumSource
  void writesThatWaitForReplicasHoldNoPooledConnection(BatchType type) throws Exception {
    openSharedConnections();
    List<String> large = List.of("RPUSH list " + LARGE, "LLEN list");
    stage.one.freeze();
    stage.two.freeze();
    List<Future<?>> writes =
        List.of(
            stage.callers.submit(() -> redis.rpush("list", LARGE)),
            stage.callers.submit(() -> type.pipeline(redis, large)),
            stage.callers.submit(() -> type.transaction(redis, large)),
            stage.callers.submit(() -> redis.transact(t -> pushWatching(t), "watched")));
    try {
      await().until(() -> stage.master.command("LLEN", "list").equals((long) writes.size()));
      FaultStage.holdConnection(redis).close();
      assertThat(writes).noneMatch(Future::isDone);
    } finally {
      stage.one.thaw();
      stage.two.thaw();
    }
    for (Future<?> write : writes) {
      Waits.resultOf(write);
    }
  }

  private static Response<Long> pushWatching(AbstractTransaction transaction) {
    transaction.multi();
    return transaction.rpush("list", "x");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWaitAfterExecCoversTheWritesOfItsObject(boolean beforeMulti) {
    try (RedisFailoverClient async =
        stage.client(b -> b.metrics(counts).durability(Durability.ASYNC))) {
      counts.repeatUntilShared(() -> async.set("warm", "up"));
      FaultStage.warmUp(async, 2);
      stage.syncReplicas();
      stage.one.freeze();
      stage.two.freeze();
      try (AbstractTransaction transaction = async.transaction(!beforeMulti);
          AbstractTransaction other = async.transaction(false)) {
        transaction.incr("a");
        if (beforeMulti) {
          transaction.multi();
        }
        assertThat(counts.shares(transaction::exec)).isNotEqualTo(beforeMulti);
        other.watch("a"); // It takes the connection that was returned last.

        assertThat(transaction.waitReplicas(1, 100).get()).isZero();
      } finally {
        stage.one.thaw();
        stage.two.thaw();
      }
    }
  }
}
