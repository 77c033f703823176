package io.github.jedisfailover.acceptance.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.Waits;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Kills the master under 64 writers, checks that no retry applies a write twice, and prints the
 * number of unknown outcomes. Use {@code -Dkills=20} for a longer run.
 */
class WritesInDoubtIT {
  private static final int KILLS = Integer.getInteger("kills", 1);
  private static final int WRITERS = 64;

  @ParameterizedTest
  @EnumSource(names = {"ALL", "OFF"})
  void noWriteIsAppliedTwiceWhenTheMasterIsKilled(SharedConnections sharing) {
    long unknown = 0;
    try (ReplicatedRedis redis = ReplicatedRedis.start();
        RedisFailoverClient client =
            redis.clientBuilder().sharedConnections(sharing).callTimeout(Waits.DEFAULT).build()) {
      for (int kill = 0; kill < KILLS; kill++) {
        String key = "list-" + kill;
        Workload load =
            Workload.start(
                "push", WRITERS, (thread, turn) -> client.rpush(key, thread + "-" + turn));
        try (load) {
          load.awaitMore(3_000);
          redis.awaitMasterOtherThan(redis.killMaster());
          load.awaitMore(1_000);
        }
        List<String> kept = client.lrange(key, 0, -1);
        assertThat(kept.size() - Set.copyOf(kept).size()).as("there twice").isZero();
        assertThat(load.failures()).isEmpty();
        unknown += load.unknown();
        redis.heal();
      }
    }
    System.out.printf(
        "%d kills, %d writers, sharing %s: %d unknown outcomes%n",
        KILLS, WRITERS, sharing, unknown);
  }
}
