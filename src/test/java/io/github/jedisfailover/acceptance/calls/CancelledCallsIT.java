package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.NeedsVirtualThreads;
import io.github.jedisfailover.testsupport.Threads;
import io.github.jedisfailover.testsupport.Waits;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisException;

/** An interrupt closes the socket on which a virtual thread waits, and affects nothing else. */
@NeedsVirtualThreads
class CancelledCallsIT {
  private FaultStage stage;

  @BeforeEach
  void start() {
    stage = new FaultStage();
  }

  @AfterEach
  void close() {
    if (stage != null) {
      stage.close();
    }
  }

  /** Interrupts the call once it waits on its socket, and returns its failure. */
  private static Throwable cancel(Runnable call, Callable<Boolean> hasArrived) throws Exception {
    FutureTask<Throwable> task =
        new FutureTask<>(
            () -> {
              Throwable failure = catchThrowable(call::run);
              assertThat(Thread.currentThread().isInterrupted()).isTrue();
              return failure;
            });
    Thread caller = Threads.virtual().orElseThrow().newThread(task);
    caller.start();
    await()
        .until(
            () ->
                hasArrived.call()
                    && List.of(caller.getStackTrace()).toString().contains("NioSocketImpl.park"));
    caller.interrupt();
    return Waits.resultOf(task);
  }

  private boolean masterBlocksAClient() {
    return "1".equals(stage.master.info("clients").get("blocked_clients"));
  }

  private static void write(RedisFailoverClient redis, String kind) {
    switch (kind) {
      case "command" -> redis.incr("n");
      case "blocking" -> redis.blpop(0, "jobs");
      case "pipeline" -> {
        try (AbstractPipeline pipeline = redis.pipelined()) {
          pipeline.incr("n");
        }
      }
      default -> {
        try (AbstractTransaction transaction = redis.transaction(false)) {
          transaction.watch("n");
          transaction.incr("n");
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"command", "blocking", "pipeline", "transaction"})
  void aCancelledWriteHasAnUnknownOutcomeAndCostsOneConnection(String kind) throws Exception {
    try (RedisFailoverClient redis = stage.client()) {
      // This creates the marker key. PING is not multiplexed, so the pipeline opens no shared
      // connection, and the next write uses the pool.
      try (AbstractPipeline pipeline = redis.pipelined()) {
        pipeline.incr("n");
        pipeline.sendCommand(new CommandArguments(Command.PING));
      }
      FaultStage.warmUp(redis, 4);
      List<String> before = FaultStage.warmConnections(stage.master);
      stage.master.command("CLIENT", "PAUSE", "600000", "WRITE");

      Throwable failure = cancel(() -> write(redis, kind), this::masterBlocksAClient);

      assertThat(failure).isInstanceOf(OutcomeUnknownException.class);
      stage.master.command("CLIENT", "UNPAUSE");
      FaultStage.warmUp(redis, 3);
      assertThat(FaultStage.warmConnections(stage.master)).hasSize(3).isSubsetOf(before);
      assertThat(stage.source.hints).isEmpty();
    }
  }

  @Test
  @NeedsRedis7("EVAL_RO")
  void aCancelledReadIsNotRetriedAndReportsNoFailureOfTheReplica() throws Exception {
    stage.source.say(stage.master, stage.one);
    try (RedisFailoverClient redis =
        stage.client(b -> b.settings(Map.of("consistency", "eventual")))) {
      await().until(() -> redis.exists("key") || stage.one.calls("exists") > 0);
      stage.one.command("CONFIG", "SET", "busy-reply-threshold", "10");
      Runnable read = () -> redis.evalReadonly("while true do end", List.of(), List.of());

      Throwable failure = cancel(read, () -> stage.one.output().contains("Slow script detected"));

      assertThat(failure)
          .isInstanceOf(JedisException.class)
          .hasCauseInstanceOf(InterruptedException.class);
      assertThat(stage.source.hints).isEmpty();
      assertThat(stage.master.calls("eval_ro")).isZero();
    }
  }

  /** The pause holds the pop for longer than its own timeout. */
  @Test
  void aCancelledPopThatMayBeRetriedDoesNotReportAnEmptyList() throws Exception {
    Map<String, String> settings = Map.of("retry.repeats", "read,blockingPop");
    try (RedisFailoverClient redis = stage.client(b -> b.settings(settings))) {
      redis.rpush("jobs", "first");
      stage.master.command("CLIENT", "PAUSE", "600000", "WRITE");

      Throwable failure = cancel(() -> redis.blpop(0.01, "jobs"), this::masterBlocksAClient);

      assertThat(failure).isInstanceOf(OutcomeUnknownException.class);
    }
  }

  @Test
  void aCancelledBorrowerReportsNoFailureOfTheNode() throws Exception {
    try (JedisFailoverPool pool = stage.pool()) {
      Runnable pop =
          () -> {
            try (Jedis jedis = pool.getResource()) {
              jedis.blpop(0, "jobs");
            }
          };

      assertThat(cancel(pop, this::masterBlocksAClient)).isInstanceOf(JedisException.class);

      assertThat(stage.source.hints).isEmpty();
    }
  }
}
