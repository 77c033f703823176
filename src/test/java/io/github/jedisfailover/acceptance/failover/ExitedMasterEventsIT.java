package io.github.jedisfailover.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.LocalVoter;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The events about a master that was replaced before {@code downAfter} had passed. */
class ExitedMasterEventsIT {
  @Test
  void noMonitorReportsTheKilledMasterAsReachableAgain() {
    try (ReplicatedRedis redis =
        ReplicatedRedis.builder().downAfter(Duration.ofSeconds(30)).start()) {
      redis.awaitAllWell();
      RedisNode killed = redis.killMaster();
      redis.awaitMasterOtherThan(killed);

      String down =
          "+sdown master %s %s %d"
              .formatted(redis.masterName(), killed.address().host(), killed.port());
      List<String> reports = new ArrayList<>();
      for (LocalVoter monitor : redis.monitors()) {
        await()
            .until(() -> monitor.events().stream().anyMatch(e -> e.startsWith("+switch-master")));
        monitor.events().stream().filter(e -> e.contains("sdown master")).forEach(reports::add);
      }
      // The leader must have marked the master as down, so a changed format cannot pass unnoticed.
      assertThat(reports).containsOnly(down);
    }
  }
}
