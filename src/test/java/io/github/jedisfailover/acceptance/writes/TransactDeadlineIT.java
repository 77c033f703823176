package io.github.jedisfailover.acceptance.writes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.WritePromise;
import java.time.Duration;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("alone")
class TransactDeadlineIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  @AutoClose private final FaultStage stage = new FaultStage();

  private RedisFailoverClient client() {
    stage.source.promise = new WritePromise(1, "");
    return stage.client(builder -> builder.durability(Durability.REPLICATED).callTimeout(TIMEOUT));
  }

  @Test
  void theWaitsForAMasterAndForDurabilityShareTheTimeout() {
    try (RedisFailoverClient redis = client()) {
      stage.source.say(null, stage.one, stage.two);
      stage.source.promise = new WritePromise(1, "no replica is recorded");
      long start = System.nanoTime();
      Future<Long> call = stage.callers.submit(() -> redis.transact(t -> t.incr("n")));
      await().during(Duration.ofSeconds(2)).until(() -> !call.isDone());
      stage.source.say(stage.master, stage.one, stage.two);

      assertThatThrownBy(() -> Waits.resultOf(call))
          .hasCauseInstanceOf(MasterUnavailableException.class)
          .hasMessageContaining("no replica is recorded");
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(TIMEOUT.plusMillis(1_500));
    }
  }

  @Test
  void aFunctionThatOutlastsTheTimeoutStillCommits() {
    try (RedisFailoverClient redis = client()) {
      long count =
          redis.transact(
              transaction -> {
                redis.blpop(TIMEOUT.toSeconds() + 0.1, "empty");
                return transaction.incr("n");
              });
      assertThat(count).isEqualTo(1);
    }
  }
}
