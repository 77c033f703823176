package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides which changes of a group's replicas are logged, and when. A restart gives one line, or
 * none if it was quick. While the master is down or has just changed, a broken replication link is
 * expected and is not logged. The class is pure, and times are in milliseconds. Not thread-safe.
 */
@NullMarked
final class ReplicaLogRule {
  /** A shorter outage of a replica is not logged. */
  static final long SHORT_OUTAGE = 1_000;

  /** A longer outage is logged before the replica is back. */
  static final long AWAY = 3_000;

  /** Within this time the monitors correct a wrong role, and most full resyncs finish. */
  static final long WITHOUT_LINK = 15_000;

  private final Output output;
  private final Map<NodeAddress, Outage> outages = new HashMap<>();
  private TopologySnapshot seen = TopologySnapshot.UNKNOWN;
  private @Nullable NodeAddress failed; // the last replaced master, which should return
  private boolean begun;
  private long quietUntil;
  private long masterSeenAt;

  /** Writes the lines. */
  interface Output {
    void lost(NodeView replica);

    /** Reports a replica that was not known before. */
    void added(NodeAddress replica);

    /**
     * Reports that a node serves reads again.
     *
     * @param away how long it was unavailable
     * @param replaced whether it was the master, in which case {@code away} counts from the
     *     failover
     */
    void back(NodeAddress replica, long away, boolean replaced);
  }

  /** A period in which a replica serves no reads. */
  private static final class Outage {
    private final long since;
    private long countsFrom;
    private boolean reported;
    private boolean reportedReachable; // It was reported while the node answered.
    private boolean expected; // The cause is not the replica itself.
    private boolean replaced; // It was the master before a failover.

    private Outage(long since, boolean expected) {
      this.since = since;
      this.expected = expected;
      this.countsFrom = since;
    }
  }

  ReplicaLogRule(Output output) {
    this.output = output;
  }

  /** Starts reporting. The state until now counts as already logged. */
  void begin(long millis) {
    begun = true;
    startGracePeriod(millis); // The first checks discover the replicas one by one.
  }

  /** Records that the failure of this former master has been logged. */
  void replaced(NodeAddress master, long millis) {
    failed = master;
    Outage outage = new Outage(millis, false);
    outage.reported = true;
    outage.replaced = true;
    outages.put(master, outage);
  }

  /** Gives the replicas time to connect to the master, and the monitors time to discover them. */
  private void startGracePeriod(long millis) {
    quietUntil = millis + AWAY;
    for (Outage outage : outages.values()) {
      outage.countsFrom = millis;
      outage.expected = true;
    }
  }

  void changed(TopologySnapshot now, long millis) {
    TopologySnapshot before = seen;
    seen = now;
    boolean masterChanged = !addressOf(now).equals(addressOf(before));
    masterSeenAt = hasReachableMaster(before) ? millis : masterSeenAt;
    if (masterChanged || hasReachableMaster(now) && millis - masterSeenAt >= SHORT_OUTAGE) {
      startGracePeriod(millis);
    }
    outages.keySet().removeIf(n -> !n.equals(failed) && !isReplica(now, n));
    for (NodeView replica : now.replicas()) {
      NodeAddress address = replica.address();
      if (!replica.fitForReads()) {
        Outage outage =
            outages.computeIfAbsent(address, any -> new Outage(millis, millis < quietUntil));
        if (outage.reported && replica.reachable() && !isReachableReplica(before, address)) {
          outage.countsFrom = millis; // It has returned, and needs time to synchronize.
        }
      } else if (outages.containsKey(address)) {
        recovered(address, outages.remove(address), millis);
      } else if (begun && millis >= quietUntil && !isReplica(before, address)) {
        output.added(address);
      }
    }
  }

  private static Optional<NodeAddress> addressOf(TopologySnapshot snapshot) {
    return snapshot.master().map(NodeView::address);
  }

  private static boolean hasReachableMaster(TopologySnapshot snapshot) {
    return snapshot.master().filter(NodeView::reachable).isPresent();
  }

  private static boolean isReplica(TopologySnapshot snapshot, NodeAddress node) {
    for (NodeView replica : snapshot.replicas()) {
      if (replica.address().equals(node)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isReachableReplica(TopologySnapshot snapshot, NodeAddress node) {
    return snapshot.replicas().stream().anyMatch(r -> r.reachable() && r.address().equals(node));
  }

  private void recovered(NodeAddress replica, Outage outage, long millis) {
    boolean noticed = !outage.expected && millis - outage.since >= SHORT_OUTAGE;
    if (begun && (outage.reported || noticed)) {
      output.back(replica, millis - outage.since, outage.replaced);
    }
  }

  /** Writes the lines that are due. */
  void reportDue(long millis) {
    for (NodeView replica : seen.replicas()) {
      Outage outage = outages.get(replica.address());
      long delay = replica.reachable() ? WITHOUT_LINK : AWAY;
      if (begun && outage != null && isUnreported(replica) && millis - outage.countsFrom >= delay) {
        outage.reported = true;
        outage.reportedReachable = replica.reachable();
        output.lost(replica);
      }
    }
  }

  /** A node that was reported as lost is reported again if it returns but does not replicate. */
  private boolean isUnreported(NodeView replica) {
    Outage outage = outages.get(replica.address());
    return outage != null
        && !(replica.reachable() ? outage.reportedReachable : outage.reported)
        && hasReachableMaster(seen);
  }

  /** Whether a line will become due without any further event. */
  boolean hasPendingReport() {
    return begun && seen.replicas().stream().anyMatch(this::isUnreported);
  }
}
