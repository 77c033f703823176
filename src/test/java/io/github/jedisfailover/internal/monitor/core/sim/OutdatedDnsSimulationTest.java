package io.github.jedisfailover.internal.monitor.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import org.junit.jupiter.api.Test;

/** Voters find a moved node through its replicas while the JVM's DNS cache is outdated. */
class OutdatedDnsSimulationTest {
  private static final long CACHE_MILLIS = 30_000;
  private static final long DOWN_AFTER_MILLIS = 10_000;

  private final SimWorld w =
      new SimWorld(1, Departures.ALL, null, (seed, usual) -> settings(usual), true);

  private static MasterSettings settings(MasterSettings usual) {
    return usual
        .with(MasterOption.DOWN_AFTER, DOWN_AFTER_MILLIS)
        .with(MasterOption.FAILOVER_TIMEOUT, 3 * DOWN_AFTER_MILLIS);
  }

  /** The roles are fixed in the servers' configuration, and the replicas name their master. */
  @Test
  void aMasterThatItsReplicasHaveFoundIsUsedBeforeTheCacheExpires() {
    SimRedis master = w.nodes.get(w.nodeOrder.get(0));
    w.faults = false;
    w.nodeOrder.forEach(address -> w.nodes.get(address).disk.kind = SimDisk.Kind.AOF);
    w.nodeOrder.stream().skip(1).forEach(replica -> w.nodes.get(replica).nameMaster(master.name));
    w.runFor(6_000);
    w.monitors.forEach(m -> m.resolver.pin(master.name, master.address, w.now + CACHE_MILLIS));

    w.names.restartElsewhere(master);
    long movedAt = w.now;
    DataGoals goals = new DataGoals(w);
    while (goals.master() == null && w.now < movedAt + 2 * CACHE_MILLIS) {
      w.runFor(100);
    }

    assertThat(goals.master()).isSameAs(master);
    // The previous process may still run behind a partition, so the voters wait for downAfter.
    assertThat(w.now - movedAt).isLessThan(DOWN_AFTER_MILLIS + 2_000);
  }
}
