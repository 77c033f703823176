package io.github.jedisfailover.internal.client.execution.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.HandFedSource;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.MasterLease;
import io.github.jedisfailover.topology.WritePromise;
import java.time.Duration;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** A replicated write without a lease repeats {@code WAIT}, as it does during a switchover. */
class AcknowledgementIT {
  @Test
  void anAcknowledgementCountsAfterItsReplicaHasDisconnected() throws Exception {
    try (FaultStage stage = new FaultStage()) {
      stage.source.promise = new WritePromise(1, "");
      stage.source.leaseNanos = 0;
      stage.source.lease = optionalLease(stage.source);
      stage.two.promote();
      try (RedisFailoverClient redis =
          stage.client(
              b -> b.durability(Durability.REPLICATED).copyTimeout(Duration.ofMinutes(1)))) {
        Future<Long> write = stage.callers.submit(() -> redis.incr("n"));
        awaitRepetitions(stage, write);

        stage.one.promote();
        awaitRepetitions(stage, write);
        stage.source.leaseNanos = Waits.NEVER_EXPIRES.toNanos();

        assertThat(write.get()).isEqualTo(1);
      }
    }
  }

  private static void awaitRepetitions(FaultStage stage, Future<?> write) {
    long before = stage.master.calls("wait");
    await().until(() -> write.isDone() || stage.master.calls("wait") > before + 3);
  }

  private static MasterLease optionalLease(HandFedSource source) {
    return new MasterLease() {
      @Override
      public long leftNanos() {
        return source.leaseNanos;
      }

      @Override
      public boolean isNeededForReplicatedWrites() {
        return false;
      }
    };
  }
}
