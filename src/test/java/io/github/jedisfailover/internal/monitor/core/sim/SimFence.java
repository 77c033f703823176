package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.discovery.LocalVoterStatuses;
import io.github.jedisfailover.internal.discovery.lease.SimulatedLease;
import io.github.jedisfailover.internal.discovery.lease.VoterStatus;
import io.github.jedisfailover.internal.monitor.embedded.LocalVoterStatus;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;

/**
 * Simulates a client with {@code fenced} writes beside each monitor. Checks that no client
 * acknowledges a write to a master after its successor is published. This class only observes and
 * has its own random numbers, so it does not change the run of a seed.
 */
final class SimFence {
  private static final int ASK_PERIOD = 250;
  private static final int WRITE_PERIOD = 50;

  private final SimWorld w;
  private final Random dice;
  private final Map<Integer, SimulatedLease> leaseOfLife = new HashMap<>();
  private SimRedis newest;
  private long newestEpoch;
  long confirmed;

  /** Writes that a replaced master has answered. */
  long refused;

  SimFence(SimWorld world) {
    w = world;
    dice = new Random(~world.seed);
  }

  void begin() {
    w.monitors.forEach(voter -> w.at(dice.nextInt(ASK_PERIOD), () -> ask(voter)));
    write();
  }

  void published(SimRedis next, long epoch) {
    if (epoch > newestEpoch) {
      newestEpoch = epoch;
      newest = next;
    }
  }

  private void ask(SimMonitor voter) {
    w.at(ASK_PERIOD, () -> ask(voter));
    if (runs(voter)) {
      voter
          .core
          .view(w.now + voter.skew)
          .master(SimWorld.GROUP)
          .ifPresent(
              group ->
                  answer(
                      voter, LocalVoterStatuses.of(new LocalVoterStatus(group, voter.votedEpoch))));
    }
  }

  private void answer(SimMonitor voter, VoterStatus word) {
    long askedAt = w.now;
    for (SimMonitor client : w.monitors) {
      if (runs(client) && w.connected(client.address, voter.address)) {
        SimulatedLease lease = lease(client);
        int delay = dice.nextInt(dice.nextInt(10) == 0 ? ASK_PERIOD : 4);
        w.at(delay, () -> lease.hear(voter.address, word, askedAt, w.now));
      }
    }
  }

  private void write() {
    w.at(WRITE_PERIOD, this::write);
    w.monitors.forEach(this::write);
  }

  private void write(SimMonitor client) {
    SimRedis node = w.takingWritesOf(client);
    if (node == null || w.now < node.pausedUntil) {
      return;
    }
    boolean replaced = node != newest && client.masterEpoch() < newestEpoch;
    boolean stands = lease(client).stands(node.address, w.now);
    if (replaced && stands) {
      throw new AssertionError(client + " has a lease for " + node + ", replaced by " + newest);
    }
    confirmed += stands ? 1 : 0;
    refused += replaced ? 1 : 0;
  }

  boolean hasLease(SimMonitor client, NodeAddress master) {
    return lease(client).stands(master, w.now);
  }

  private SimulatedLease lease(SimMonitor client) {
    return leaseOfLife.computeIfAbsent(client.life, life -> new SimulatedLease(w.monitors.size()));
  }

  private boolean runs(SimMonitor m) {
    return m.alive && !m.stalled(w.now);
  }
}
