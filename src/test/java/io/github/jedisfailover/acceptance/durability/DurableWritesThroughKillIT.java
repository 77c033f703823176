package io.github.jedisfailover.acceptance.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.FailoverPipeline;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.WritePromise;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * After the master is killed, each acknowledged write exists exactly once. The client resolves the
 * outcome of in-flight writes where it can.
 */
class DurableWritesThroughKillIT {
  private static final int WRITERS = 8;

  private static final String COUNTER = "counter";

  private final FaultStage stage = new FaultStage();
  private final AtomicInteger written = new AtomicInteger();
  private volatile boolean done;

  @AfterEach
  void close() {
    stage.close();
  }

  /** The outcomes of one writer's pushes. */
  private record Known(String list, List<String> confirmed, List<String> unknown) {}

  private Known write(RedisFailoverClient redis, int writer) {
    Known known = new Known("list-" + writer, new ArrayList<>(), new ArrayList<>());
    for (int i = 0; !done; i++) {
      String value = Integer.toString(i);
      try {
        push(redis, writer, known.list(), value);
        known.confirmed().add(value);
        written.incrementAndGet();
      } catch (OutcomeUnknownException e) {
        known.unknown().add(value);
      }
    }
    return known;
  }

  /** A quarter of the writers use a transaction, and another quarter use a pipeline. */
  private static void push(RedisFailoverClient redis, int writer, String list, String value) {
    if (writer % 4 == 0) {
      redis.transact(t -> t.rpush(list, value));
    } else if (writer % 4 == 1) {
      try (FailoverPipeline pipeline = redis.pipelined()) {
        pipeline.rpush(list, value);
        pipeline.sadd("set", value);
      }
    } else {
      redis.rpush(list, value);
    }
  }

  private void awaitWrites(int more) {
    int until = written.get() + more;
    await().until(() -> written.get() >= until);
  }

  /** Detaches the replicas and promotes the one with the highest offset, as the monitors do. */
  private void replaceMaster() {
    List<RedisNode> replicas = List.of(stage.one, stage.two);
    replicas.forEach(r -> r.command("REPLICAOF", "127.0.0.1", "1"));
    RedisNode next =
        replicas.stream()
            .max(
                Comparator.comparingLong(
                    r -> Long.parseLong(r.info("replication").get("master_repl_offset"))))
            .orElseThrow();
    RedisNode other = next == stage.one ? stage.two : stage.one;
    next.promote();
    other.replicaOf(next);
    stage.source.say(next, other);
  }

  @ParameterizedTest
  @EnumSource(names = {"ALL", "OFF"})
  void everyAcknowledgedWriteExistsExactlyOnce(SharedConnections sharing) throws Exception {
    stage.source.promise = new WritePromise(1, "");
    try (RedisFailoverClient redis =
        stage.client(b -> b.durability(Durability.REPLICATED).sharedConnections(sharing))) {
      List<Future<Known>> writers =
          IntStream.range(0, WRITERS)
              .mapToObj(i -> stage.callers.submit(() -> write(redis, i)))
              .toList();
      awaitWrites(2_000);
      stage.master.kill();
      replaceMaster();
      awaitWrites(500);
      done = true;
      int unknown = 0;
      for (Future<Known> writer : writers) {
        Known known = Waits.resultOf(writer);
        unknown += known.unknown().size();
        List<String> there = redis.lrange(known.list(), 0, -1);
        assertThat(there).as(known.list()).doesNotHaveDuplicates().containsAll(known.confirmed());
        there.removeAll(known.confirmed());
        assertThat(known.unknown()).as("not confirmed, and there").containsAll(there);
      }
      System.out.println("durable writes through a kill: " + written + ", unknown: " + unknown);
    }
  }

  private RedisFailoverClient counting(boolean retryWrites) {
    stage.source.promise = new WritePromise(1, "");
    RedisFailoverClient redis =
        stage.client(
            b ->
                b.durability(Durability.REPLICATED)
                    .copyTimeout(Waits.DEFAULT)
                    .retryWrites(retryWrites));
    assertThat(redis.incr(COUNTER)).isEqualTo(1);
    return redis;
  }

  private Future<Long> cutIncrement(RedisFailoverClient redis) throws Exception {
    Future<Long> increment = stage.callers.submit(() -> redis.incr(COUNTER));
    stage.callers.stayBlocked(increment);
    stage.master.kill();
    return increment;
  }

  @ParameterizedTest(name = "retryWrites: {0}")
  @ValueSource(booleans = {true, false})
  void theReplyIsReturnedIfTheNewMasterHasTheWrite(boolean retryWrites) throws Exception {
    try (RedisFailoverClient redis = counting(retryWrites)) {
      stage.source.promise = new WritePromise(2, "");
      stage.two.freeze(); // Only the other replica acknowledges the write.
      Future<Long> increment = cutIncrement(redis);
      stage.two.thaw();
      stage.source.promise = new WritePromise(1, "");
      stage.switchToOne();
      assertThat(Waits.resultOf(increment)).isEqualTo(2);
      assertThat(redis.get(COUNTER)).isEqualTo("2");
    }
  }

  @Test
  @NeedsRedis7("marker key")
  void aWriteThatWasLostWithTheMasterIsRetried() throws Exception {
    try (RedisFailoverClient redis = counting(true)) {
      stage.one.command("REPLICAOF", "127.0.0.1", "1");
      stage.two.command("REPLICAOF", "127.0.0.1", "1");
      assertThat(redis.durable(Durability.ASYNC).incr(COUNTER))
          .isEqualTo(2); // This write will be lost.
      Future<Long> increment = cutIncrement(redis);
      stage.switchToOne();
      assertThat(Waits.resultOf(increment)).isEqualTo(2);
      assertThat(redis.get(COUNTER)).isEqualTo("2");
    }
  }

  @Test
  @NeedsRedis7("marker key")
  void aWriteThatTheMasterNeverReadIsRetried() throws Exception {
    try (RedisFailoverClient redis = counting(true)) {
      stage.master.freeze();
      Future<Long> increment = cutIncrement(redis);
      stage.switchToOne();
      assertThat(Waits.resultOf(increment)).isEqualTo(2);
      assertThat(redis.get(COUNTER)).isEqualTo("2");
    }
  }

  @Test
  @NeedsRedis7("marker key")
  void theMarkerKeyProvesALossAlthoughAnotherClientAdvancedTheOffset() throws Exception {
    try (RedisFailoverClient redis = counting(true)) {
      assertThat(Waits.resultOf(loseIncrementAfterAnotherClientsWrite(redis))).isEqualTo(2);
      assertThat(redis.get(COUNTER)).isEqualTo("2");
    }
  }

  /** Only the marker proves a loss. */
  @Test
  void withoutAMarkerKeyTheOutcomeStaysUnknownIfAnotherClientAdvancedTheOffset() throws Exception {
    try (RedisFailoverClient redis = counting(false)) {
      Future<Long> increment = loseIncrementAfterAnotherClientsWrite(redis);
      assertThatThrownBy(() -> Waits.resultOf(increment))
          .hasCauseInstanceOf(OutcomeUnknownException.class);
      assertThat(redis.get(COUNTER)).isEqualTo("1");
    }
  }

  private Future<Long> loseIncrementAfterAnotherClientsWrite(RedisFailoverClient redis)
      throws Exception {
    stage.master.command("SET", "another client", "has written " + "more ".repeat(20));
    stage.syncReplicas();
    redis.ping(); // A connection that was idle for a long time would be validated first.
    stage.master.freeze();
    Future<Long> increment = cutIncrement(redis);
    stage.switchToOne();
    return increment;
  }
}
