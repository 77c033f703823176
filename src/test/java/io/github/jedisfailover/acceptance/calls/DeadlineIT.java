package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.jedisfailover.FailoverPipeline;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.topology.WritePromise;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;

/** A call fails at its deadline if the master is frozen and no failover occurs. */
class DeadlineIT {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

  /** The margin is shorter than another socket timeout and much longer than scheduling delays. */
  private static final Duration LIMIT = CALL_TIMEOUT.plusSeconds(2);

  @ParameterizedTest(name = "{0} commands")
  @ValueSource(ints = {1, 3_000})
  @Tag("alone") // It asserts elapsed time.
  void aDurablePipelineEndsAtItsDeadline(int commands) throws Exception {
    JedisClientConfig connections = DefaultJedisClientConfig.builder().timeoutMillis(4_000).build();
    try (FaultStage stage = new FaultStage();
        RedisFailoverClient redis =
            stage.client(b -> b.clientConfig(connections).callTimeout(CALL_TIMEOUT))) {
      stage.source.promise = new WritePromise(1, "");
      redis.durable().set("warm", "up");
      FailoverPipeline pipeline = redis.durable().pipelined();
      String value = "x".repeat(10_000);
      for (int i = 0; i < commands; i++) {
        pipeline.append("log", value);
      }
      stage.warmUpTrusted(redis, 1);
      stage.master.freeze();

      Future<Throwable> call = stage.callers.submit(() -> catchThrowable(pipeline::sync));

      assertThat(call.get(LIMIT.toMillis(), TimeUnit.MILLISECONDS))
          .isInstanceOf(OutcomeUnknownException.class);
    }
  }

  /**
   * Validating an idle connection and the handshake of the next one each cost a socket timeout. The
   * pool is small, so that some calls also wait for it first.
   */
  @ParameterizedTest
  @ValueSource(strings = {"off", "all"})
  @Tag("alone") // It asserts elapsed time.
  void connectingCountsTowardTheDeadline(String shared) throws Exception {
    Map<String, Object> settings =
        Map.of(
            "readFrom",
            "master",
            "socketTimeout",
            "4s",
            "callTimeout",
            "5s",
            "sharedConnections",
            shared,
            "pool.maxTotal",
            4);
    try (FaultStage stage = new FaultStage();
        RedisFailoverClient redis = stage.client(b -> b.settings(settings));
        JedisFailoverPool pool =
            stage.pool(b -> b.settings(Map.of("socketTimeout", "4s", "callTimeout", "5s")))) {
      stage.source.promise = new WritePromise(1, "");
      redis.durable().set("warm", "up");
      FaultStage.warmUp(redis, 3);
      stage.master.freeze();
      long end = System.nanoTime() + LIMIT.toNanos();
      List<Runnable> calls =
          List.of(
              () -> redis.get("a"),
              () -> redis.incr("a"),
              () -> redis.durable().incr("a"),
              () -> redis.transact(t -> t.incr("a")),
              () -> redis.scanIteration(10, "*").nextBatch(),
              () -> {
                try (Jedis jedis = pool.getResource()) {
                  jedis.get("a");
                }
              });
      for (Future<Throwable> call :
          Stream.concat(calls.stream(), calls.stream())
              .map(call -> stage.callers.submit(() -> catchThrowable(call::run)))
              .toList()) {
        assertThat(call.get(end - System.nanoTime(), TimeUnit.NANOSECONDS))
            .isInstanceOf(JedisException.class);
      }
    }
  }
}
