package io.github.jedisfailover.acceptance.failover;

import static io.github.jedisfailover.testsupport.Waits.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.UniqueWrites;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.config.RetryPolicy;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testsupport.AbsentRetries;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeView;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** What becomes of commands when the master dies, freezes or is demoted; told by the test. */
@Tag("quick")
class FailoverIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  @Test
  void aWriteWaitsForTheNewMasterAndGoesOn() throws Exception {
    try (RedisFailoverClient redis = stage.client()) {
      redis.set("k", "old");
      stage.syncReplicas();
      stage.master.kill();
      Future<String> write = stage.callers.submit(() -> redis.set("k", "new"));
      await().until(() -> stage.source.hints.contains(stage.master.address()));
      stage.switchToOne();
      assertThat(resultOf(write)).isEqualTo("OK");
      assertThat(stage.one.command("GET", "k")).isEqualTo("new");
    }
  }

  /** The first at once, the others when it is over. */
  @Test
  void theLogTellsOfEachCallThatFailed() throws Exception {
    try (LogLines lines = LogLines.from(Level.WARN);
        RedisFailoverClient redis = stage.client()) {
      redis.set("k", "v");
      stage.syncReplicas();
      failTogether(redis);
      stage.switchToOne();
      redis.set("k", "w");
      assertThat(lines.with("failed calls since the last report: 1. ")).hasSize(1);
      assertThat(lines.with("failed calls since the last report: 3. ")).hasSize(1);
    }
  }

  @Test
  void theLogTellsOfEachCallThatFailedBeforeTheClientCloses() throws Exception {
    try (LogLines lines = LogLines.from(Level.WARN)) {
      try (RedisFailoverClient redis = stage.client()) {
        failTogether(redis);
        assertThat(lines.with("failed calls since the last report: 3. ")).isEmpty();
      }
      assertThat(lines.with("failed calls since the last report: 3. ")).hasSize(1);
    }
  }

  /** Fails four blocking pops, which the client does not retry. */
  private void failTogether(RedisFailoverClient redis) throws Exception {
    List<Future<?>> calls = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      calls.add(stage.callers.submit(() -> redis.blpop(0, "jobs")));
    }
    await().until(() -> stage.master.info("clients").get("blocked_clients").equals("4"));
    stage.master.kill();
    for (Future<?> call : calls) {
      assertThatThrownBy(() -> resultOf(call)).hasCauseInstanceOf(OutcomeUnknownException.class);
    }
  }

  /** {@code SUNIONSTORE} is not multiplexed, so it borrows a connection from the pool. */
  @Test
  void oneDeadConnectionMakesTheOtherIdleOnesDistrusted() {
    try (RedisFailoverClient redis = stage.client()) {
      redis.sadd("set", "member");
      stage.warmUpTrusted(redis, 8);
      FaultStage.cutWarm(stage.master);
      assertThatThrownBy(() -> redis.sunionstore("copy", "set"))
          .isInstanceOf(OutcomeUnknownException.class);
      for (int i = 1; i <= 8; i++) {
        assertThat(redis.sunionstore("copy", "set")).isOne();
      }
    }
  }

  @Test
  void aDemotedMasterRefusesAndTheWriteMovesOn() {
    try (RedisFailoverClient redis = stage.client()) {
      redis.set("k", "v");
      stage.syncReplicas();
      stage.one.promote();
      stage.master.replicaOf(stage.one); // now answers READONLY
      AtomicInteger asked = new AtomicInteger();
      stage.source.onHint(
          () -> {
            if (asked.incrementAndGet() == 1) {
              stage.source.say(stage.one, stage.two);
            }
          });
      assertThat(redis.incr("n")).isEqualTo(1);
      assertThat(asked).hasPositiveValue();
      assertThat(stage.one.command("GET", "n")).isEqualTo("1");
    }
  }

  @Test
  void aScriptRefusedMidwayIsNotRepeated() {
    try (RedisFailoverClient redis = stage.client()) {
      String script = "redis.call('INCR', 'runs') return redis.error_reply('READONLY by hand')";
      assertThatThrownBy(() -> redis.eval(script)).isInstanceOf(JedisDataException.class);
      assertThat(stage.master.command("GET", "runs")).isEqualTo("1");
    }
  }

  @Test
  void errorRepliesReachTheCallerOnceAndUnchanged() {
    try (RedisFailoverClient redis = stage.client()) {
      redis.set("text", "x");
      assertThatThrownBy(() -> redis.incr("text"))
          .isExactlyInstanceOf(JedisDataException.class)
          .hasMessageStartingWith("ERR value is not an integer");
      assertThat(stage.source.hints).isEmpty();
    }
  }

  @Test
  void noWriteIsAppliedTwiceThroughAFailoverUnderLoad() {
    AtomicInteger retried = new AtomicInteger();
    try (RedisFailoverClient redis =
        stage.client(b -> b.metrics(new AbsentRetries(retried::incrementAndGet)))) {
      UniqueWrites writes = new UniqueWrites(redis);
      Workload load = Workload.start("push", 4, writes);
      try (load) {
        load.awaitMore(500);
        stage.master.freeze();
        load.awaitBlocked();
        stage.switchToOne();
        load.awaitMore(500);
      }

      assertThat(load.failures()).isEmpty();
      assertThat(retried.get() + load.unknown()).as("writes in flight").isBetween(1L, 4L);
      writes.assertNoDuplicate(stage.one);
    } finally {
      stage.master.kill();
    }
  }

  /** The master stays the same, so the marker key cannot prove that it lacks a write. */
  @Test
  void anIdempotentWriteIsRepeatedIfTheUserOptedIn() throws Exception {
    try (RedisFailoverClient redis =
        stage.client(b -> b.retry(RetryPolicy.DEFAULT.repeatingIdempotentWrites()))) {
      redis.set("k", "v");

      assertThat(resultOf(loseConnectionDuring(() -> redis.set("k", "w")))).isEqualTo("OK");
      assertThat(stage.master.command("GET", "k")).isEqualTo("w");
      Future<Long> increment = loseConnectionDuring(() -> redis.incr("n"));
      assertThatThrownBy(() -> resultOf(increment))
          .hasCauseInstanceOf(OutcomeUnknownException.class);
    }
  }

  private <T> Future<T> loseConnectionDuring(Callable<T> write) {
    stage.master.command("CLIENT", "PAUSE", "60000", "WRITE");
    Future<T> call = stage.callers.submit(write);
    await().until(() -> "1".equals(stage.master.info("clients").get("blocked_clients")));
    stage.master.command("CLIENT", "KILL", "TYPE", "normal");
    stage.master.command("CLIENT", "UNPAUSE");
    return call;
  }

  @Test
  void anInterruptEndsAWaitingCallAndStaysVisible() throws Exception {
    try (RedisFailoverClient redis = stage.client()) {
      stage.source.say(List.of(NodeView.replica(stage.one.address())));
      AtomicBoolean flag = new AtomicBoolean();
      Thread caller =
          new Thread(
              () -> {
                try {
                  redis.incr("n");
                } catch (JedisException e) {
                  flag.set(Thread.currentThread().isInterrupted());
                }
              });
      caller.start();
      await().until(() -> caller.getState() == Thread.State.TIMED_WAITING);
      caller.interrupt();
      caller.join(Waits.DEFAULT.toMillis());
      assertThat(flag).isTrue();
    }
  }
}
