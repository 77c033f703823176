package io.github.jedisfailover.internal.discovery.observer;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.StaleVoter;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;

/** A voter drops a partitioned subscriber without telling it, so the observer must leave too. */
class UnresponsiveVoterIT {
  private static final Duration LIMIT = Duration.ofSeconds(20);

  @Test
  void anObserverWhoseCallsFailEndsItsSubscription() {
    try (RedisServers servers = RedisServers.open()) {
      NodeAddress master = servers.start().address();
      try (StaleVoter voter = new StaleVoter("group", master);
          ObserverSource observer = observer(voter, master)) {
        observer.start(snapshot -> {});
        await().atMost(LIMIT).until(() -> voter.subscribers() == 1);

        synchronized (voter) { // It answers nothing while its lock is held.
          await()
              .atMost(LIMIT)
              .until(
                  () -> {
                    observer.hint(master);
                    return voter.subscribers() == 0;
                  });
        }
      }
    }
  }

  private static ObserverSource observer(StaleVoter voter, NodeAddress master) {
    return new ObserverSource(
        FailoverConfig.builder().masterName("group").nodes(master).build(),
        new Voters(List.of(voter.address()), DefaultJedisClientConfig.builder().build()),
        MonotonicClock.SYSTEM);
  }
}
