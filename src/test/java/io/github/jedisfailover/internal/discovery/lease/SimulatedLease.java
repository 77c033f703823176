package io.github.jedisfailover.internal.discovery.lease;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Computes one client's lease with the real rule, without threads, in simulated milliseconds. */
public final class SimulatedLease {
  private final Map<NodeAddress, TimedVoterStatus> heard = new HashMap<>();
  private final int voters;

  public SimulatedLease(int voters) {
    this.voters = voters;
  }

  public void hear(NodeAddress voter, VoterStatus word, long askedAt, long now) {
    heard.put(voter, TimedVoterStatus.after(heard.get(voter), word, nanos(askedAt), nanos(now)));
  }

  public boolean stands(NodeAddress master, long now) {
    return LeaseRule.until(master, heard.values(), voters, nanos(now)) > nanos(now);
  }

  private static long nanos(long millis) {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }
}
