package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.jedisfailover.FailoverPipeline;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.topology.WritePromise;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;

/** A call ends at its deadline while the master is frozen and nobody replaces it. */
class DeadlineIT {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

  /** Less than a second socket timeout would add, and much more than scheduling does. */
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
      stage.master.freeze();

      Future<Throwable> call = stage.callers.submit(() -> catchThrowable(pipeline::sync));

      assertThat(call.get(LIMIT.toMillis(), TimeUnit.MILLISECONDS))
          .isInstanceOf(OutcomeUnknownException.class);
    }
  }
}
