package io.github.jedisfailover.internal.monitor.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.testsupport.Seeds;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks {@link SimFence} in groups without {@code copies}, where only the lease prevents the
 * acknowledgement of a replaced master's writes. {@code -Dsimulation.first=SEED
 * -Dsimulation.seeds=1} replays a failure.
 */
class FenceSimulationTest {

  private final AtomicLong confirmed = new AtomicLong();
  private final AtomicLong refused = new AtomicLong();

  @Test
  @Tag("random")
  void noWriteOfAReplacedMasterIsAcknowledged() {
    Seeds.Range seeds = Seeds.simulation(50, 250).runInParallel(this::run);
    System.out.printf(
        "simulation of the fence: %s, %d writes confirmed, %d of replaced masters refused%n",
        seeds, confirmed.get(), refused.get());
    seeds.checkFrom(
        12,
        n -> {
          assertThat(confirmed.get()).isGreaterThan(n);
          assertThat(refused.get()).isGreaterThanOrEqualTo(n / 2);
        });
  }

  /** A voter elects a leader, loses its state, and restarts next to the replaced master. */
  @Test
  void aVoterThatLostItsStateGrantsNoLease() {
    run(16_185);
  }

  private void run(long seed) {
    Story story = new Story();
    SimWorld w = new SimWorld(seed, false, story);
    try {
      play(w);
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "\n" + story, e);
    }
    confirmed.addAndGet(w.fence.confirmed);
    refused.addAndGet(w.fence.refused);
  }

  private static void play(SimWorld w) {
    w.fence.begin();
    w.runFor(6_000);
    if (w.seed % 4 == 0) {
      aVoterSeesTheMasterAgainBeforeItVotes(w);
    }
    for (int i = 0; i < 4; i++) {
      int millis = 500 + w.random.nextInt(2_000);
      switch (w.random.nextInt(4)) {
        case 0 -> Faults.isolate(w, w.bootMaster(), millis);
        case 1 -> w.monitors.get(w.random.nextInt(w.monitors.size())).stalledUntil = w.now + millis;
        default -> Faults.split(w, w.random);
      }
      w.runFor(500 + w.random.nextInt(4_000));
    }
  }

  /**
   * A candidate is paused while another voter's reply that the master is down is in flight. That
   * voter then reaches the master again and grants leases. The third voter cannot reach the
   * candidate.
   */
  private static void aVoterSeesTheMasterAgainBeforeItVotes(SimWorld w) {
    List<SimMonitor> voters = new ArrayList<>(w.monitors);
    Collections.shuffle(voters, w.random);
    SimMonitor candidate = voters.get(0);
    SimMonitor returning = voters.get(1);
    NodeAddress master = w.bootMaster();
    w.cut(returning.address, master, 6_000);
    w.runFor(200 + w.random.nextInt(400));
    w.cut(candidate.address, master, 6_000);
    w.cut(candidate.address, voters.get(2).address, 6_000);
    for (int i = 0; i < 3_000 && !missesMaster(w, candidate); i++) {
      w.runFor(1);
    }
    int millis = 400 + w.random.nextInt(1_200);
    w.tell("%s stands still for %d ms, %s reaches the master again", candidate, millis, returning);
    candidate.stalledUntil = w.now + millis;
    w.runFor(10);
    w.cut(returning.address, master, 0);
    w.runFor(4_000);
  }

  private static boolean missesMaster(SimWorld w, SimMonitor m) {
    return m.alive
        && m.core
            .view(w.now + m.skew)
            .master(SimWorld.GROUP)
            .filter(group -> group.instance().flags().contains("s_down"))
            .isPresent();
  }
}
