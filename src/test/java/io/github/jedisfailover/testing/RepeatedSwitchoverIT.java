package io.github.jedisfailover.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.testsupport.Switchovers;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** With {@code copies}, a script moves the master repeatedly and retries only {@code INPROG}. */
class RepeatedSwitchoverIT {
  @ParameterizedTest
  @EnumSource(ElectionMode.class)
  void theMasterCanMoveBackAtOnce(ElectionMode mode) {
    try (ReplicatedRedis redis =
        ReplicatedRedis.builder()
            .election(mode)
            .copies(1)
            .downAfter(Duration.ofSeconds(5))
            .start()) {
      RedisNode[] targets = {redis.replicas().get(0), redis.master()};
      for (int round = 0; round < 4; round++) {
        RedisNode target = targets[round % 2];
        redis.client().incr("rounds");
        Switchovers.afterTheLastChange(() -> redis.client().switchover(target.address()));
        assertThat(target.info("replication")).containsEntry("role", "master");
      }
      assertThat(redis.client().incr("rounds")).isEqualTo(5);
    }
  }
}
