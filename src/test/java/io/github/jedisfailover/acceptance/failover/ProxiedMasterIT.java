package io.github.jedisfailover.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.LocalVoter;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.SlowLink;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.time.Duration;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisException;

/**
 * A proxy accepts connections for a crashed server, so the monitors have no evidence of the crash.
 * Use {@code -Dtries=50} for a longer run.
 */
class ProxiedMasterIT {
  private static final int TRIES = Integer.getInteger("tries", 1);
  private static final Duration DOWN_AFTER = Duration.ofSeconds(2);

  /** {@code downAfter} starts at the last reply, which is up to one ping period before the kill. */
  private static final Duration PING_PERIOD = Duration.ofMillis(500);

  @Test
  void aMasterBehindAProxyIsReplacedOnlyWhenDownAfterHasElapsed() {
    LongSummaryStatistics millis =
        IntStream.range(0, TRIES).mapToLong(i -> killToPromotion().toMillis()).summaryStatistics();
    System.out.println("behind a proxy, ms from the kill to the promotion: " + millis);
    assertThat(millis.getMin()).isGreaterThan(DOWN_AFTER.minus(PING_PERIOD).toMillis());
  }

  private static Duration killToPromotion() {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode master = servers.start();
      try (SlowLink proxy = SlowLink.to(master, Duration.ZERO);
          LocalMonitors monitors = LocalMonitors.builder(servers).downAfter(DOWN_AFTER).start()) {
        NodeAddress door = proxy.address();
        RedisNode replica = servers.start("--replicaof", door.host(), "" + door.port());
        await().until(() -> replica.isInSyncWith(door));
        FailoverConfig group =
            FailoverConfig.builder()
                .masterName(LocalMonitors.NAME)
                .nodes(door, replica.address())
                .build();
        monitors.voters().forEach(v -> v.watch(group));
        await().until(() -> monitors.voters().stream().allMatch(ProxiedMasterIT::knowsReplica));
        monitors.awaitVotes();

        long killed = System.nanoTime();
        master.kill();
        await()
            .pollInterval(Duration.ofMillis(20))
            .ignoreExceptionsInstanceOf(JedisException.class)
            .until(() -> replica.role().equals("master"));
        return Duration.ofNanos(System.nanoTime() - killed);
      }
    }
  }

  private static boolean knowsReplica(LocalVoter voter) {
    return voter.view(LocalMonitors.NAME).current().replicas().stream()
        .anyMatch(NodeView::fitForReads);
  }
}
