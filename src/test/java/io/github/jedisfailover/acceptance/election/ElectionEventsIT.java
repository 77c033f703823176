package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.event.FailoverEvent;
import io.github.jedisfailover.event.FailoverListener;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Switchovers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The listeners of the leader and of a follower learn of the same master failures. */
class ElectionEventsIT {
  /** The first failover in a JVM can be so slow that a heartbeat reports the failed master. */
  private static final int ROUNDS = 3;

  @Test
  void everyClientReportsEachCrashOnceAndNoSwitchover() {
    List<String> first = new CopyOnWriteArrayList<>();
    List<String> second = new CopyOnWriteArrayList<>();
    try (ElectionStage stage = new ElectionStage(2);
        RedisFailoverClient leader = client(stage, first);
        RedisFailoverClient follower = client(stage, second)) {
      RedisGroup group = stage.group();
      RedisNode master = group.master();
      List<String> expected = new ArrayList<>(List.of("found " + master.address()));
      for (int round = 0; round < ROUNDS; round++) {
        stage.awaitHealthy(leader, follower);
        master.kill();
        RedisNode next = group.awaitMasterOtherThan(master);
        expected.addAll(List.of("lost " + master.address(), "found " + next.address()));
        eventually().untilAsserted(() -> assertThat(List.of(first, second)).containsOnly(expected));

        master.start();
        group.awaitInSync(next);
        stage.awaitHealthy(leader, follower);
        Switchovers.afterTheLastChange(() -> leader.switchover(master.address()));
        group.awaitInSync(master);
      }
    }
  }

  private static RedisFailoverClient client(ElectionStage stage, List<String> events) {
    FailoverListener listener =
        new FailoverListener() {
          @Override
          public void onMasterLost(FailoverEvent.MasterLost event) {
            events.add("lost " + event.master());
          }

          @Override
          public void onMasterFound(FailoverEvent.MasterFound event) {
            events.add("found " + event.master());
          }
        };
    return stage.builder().settings(Map.of("downAfter", "10m")).listener(listener).build();
  }
}
