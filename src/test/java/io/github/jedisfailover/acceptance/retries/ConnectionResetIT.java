package io.github.jedisfailover.acceptance.retries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testsupport.SharedCounts;
import io.github.jedisfailover.testsupport.Waits;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.AbstractPipeline;

/**
 * The kernel resets the connection of a killed master that has unread input. A reset can also
 * follow a write that was applied, so the client must not retry a write without a marker after it.
 */
class ConnectionResetIT {
  @AutoClose private final FaultStage stage = new FaultStage();
  private final SharedCounts counts = new SharedCounts();

  @Test
  void aPooledWriteIsNotRetried() {
    try (RedisFailoverClient redis = warmClient(SharedConnections.OFF)) {
      assertNotRetriedAfterReset(() -> redis.incr("n"));
    }
  }

  @Test
  void aMultiplexedWriteIsNotRetried() {
    try (RedisFailoverClient redis = warmClient(SharedConnections.ALL)) {
      counts.repeatUntilShared(() -> redis.incr("other"));

      assertNotRetriedAfterReset(() -> redis.incr("n"));
    }
  }

  @Test
  void aPipelineOfOneWriteIsNotRetried() {
    try (RedisFailoverClient redis = warmClient(SharedConnections.OFF)) {
      assertNotRetriedAfterReset(
          () -> {
            try (AbstractPipeline pipeline = redis.pipelined()) {
              pipeline.incr("n");
              pipeline.sync();
            }
          });
    }
  }

  private RedisFailoverClient warmClient(SharedConnections sharing) {
    RedisFailoverClient redis =
        stage.client(
            b ->
                b.settings(Map.of("retryWrites", false))
                    .sharedConnections(sharing)
                    .metrics(counts));
    stage.warmUpTrusted(redis, 1);
    return redis;
  }

  private void assertNotRetriedAfterReset(Runnable write) {
    stage.master.freeze();
    Future<?> call = stage.callers.submit(write::run);
    stage.callers.stayBlocked(call);
    stage.master.kill();
    // A failover closes the sockets, so the caller must see the reset first.
    await().until(() -> call.isDone() || stage.source.hints.contains(stage.master.address()));
    stage.switchToOne();

    Throwable failure = catchThrowable(() -> Waits.resultOf(call));

    assertThat(stage.one.command("GET", "n")).as("the counter on the new master").isNull();
    assertThat(failure)
        .hasCauseInstanceOf(OutcomeUnknownException.class)
        .hasStackTraceContaining("Connection reset");
  }
}
