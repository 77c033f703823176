package io.github.jedisfailover.acceptance.durability;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.DurableStage;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.config.WhenUncertain;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.LocalVoter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicated writes depend on the master and its replicas, and not on the monitors' health. */
class DurableWithoutMonitorsIT {
  private static final Duration BEYOND_THE_LEASE = Stage.DOWN_AFTER.multipliedBy(2);

  @ParameterizedTest(name = "an observer: {0}")
  @ValueSource(booleans = {false, true})
  void writesContinueWhileMostVotersAreRedeployed(boolean observer) {
    try (DurableStage stage = new DurableStage(1);
        RedisFailoverClient redis =
            observer ? observer(stage) : stage.client("app", Durability.REPLICATED)) {
      List<LocalVoter> voters = stage.monitors().voters();
      redis.incr("n");

      voters.subList(observer ? 0 : 1, 3).forEach(LocalVoter::stop);
      writeFor(redis, BEYOND_THE_LEASE);
      voters.get(2).start();
      writeFor(redis, BEYOND_THE_LEASE);
    }
  }

  @Test
  void writesThatAllReplicasHaveNeedNoLeaseEvenIfMonitorsPromoteWhenUncertain() {
    try (DurableStage stage =
            new DurableStage(ElectionMode.VOTERS, 1, WhenUncertain.PROMOTE, FailoverMetrics.NONE);
        RedisFailoverClient redis = observer(stage)) {
      redis.incr("n");

      stage.monitors().voters().subList(1, 3).forEach(LocalVoter::stop);

      writeFor(redis, BEYOND_THE_LEASE);
    }
  }

  /** The client cannot distinguish this state from a failover of which it was not notified. */
  @Test
  void withoutTheLeaseAWriteNeedsEveryReplica() {
    try (DurableStage stage = new DurableStage(1);
        RedisFailoverClient redis = observer(stage)) {
      redis.incr("n");
      stage.monitors().voters().forEach(LocalVoter::stop);
      writeFor(redis, BEYOND_THE_LEASE);

      stage.group().replicas().get(0).promote();

      assertThatThrownBy(() -> redis.within(Duration.ofSeconds(2)).incr("n"))
          .isInstanceOf(OutcomeUnknownException.class)
          .hasMessageContaining("too few monitors");
    }
  }

  private static RedisFailoverClient observer(DurableStage stage) {
    return RedisFailoverClient.builder()
        .masterName(LocalMonitors.NAME)
        .nodes(stage.group().addresses())
        .monitor(stage.monitors().observer())
        .durability(Durability.REPLICATED)
        .build();
  }

  private static void writeFor(RedisFailoverClient redis, Duration time) {
    AtomicLong count = new AtomicLong(redis.incr("n"));
    await()
        .pollInterval(Duration.ofMillis(10))
        .during(time)
        .until(() -> redis.incr("n") == count.incrementAndGet());
  }
}
