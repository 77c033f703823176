package io.github.jedisfailover.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Workload;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The test kit's waits return while an application writes, although the offsets keep changing. */
class AwaitUnderLoadIT {
  private static final int WRITERS = 8;
  private static final int ROUNDS = 10;

  @Test
  void theWaitsReturnAndReplicasHaveTheEarlierWrites() {
    try (ReplicatedRedis redis = ReplicatedRedis.start();
        RedisFailoverClient client = redis.clientBuilder().build();
        Workload load = Workload.start("writer", WRITERS, (thread, turn) -> client.incr("n"))) {
      load.awaitMore(100);
      // The writers move the offset on while a slow replica is being asked for its own.
      redis.replicas().forEach(replica -> replica.slow(Duration.ofMillis(30)));
      for (int round = 0; round < ROUNDS; round++) {
        String value = Integer.toString(round);
        client.set("round", value);
        if (round % 2 == 0) {
          redis.awaitReplicasInSync();
        } else {
          redis.awaitAllWell();
        }
        assertThat(redis.replicas())
            .hasSize(2)
            .allSatisfy(replica -> assertThat(replica.command("GET", "round")).isEqualTo(value));
      }
    }
  }
}
