package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.base.replication.Acknowledgers;
import io.github.jedisfailover.internal.client.lag.Position;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The writes of one client that wait for replicas. The client learns only what the nodes report to
 * it, and decides with {@link Acknowledgers}. It reads the reports in one step and decides in a
 * later one, so they can be outdated by then.
 */
public final class PendingWrites {
  private static final long CALL_TIMEOUT_MILLIS = 15_000;

  /** A write includes the earlier ones, so the oldest few and the newest stand for all. */
  private static final int MOST_WRITES = 4;

  private final List<Pending> writes = new ArrayList<>();

  /** The reports about one write. */
  private static final class Pending implements Acknowledgers.Reports {
    private final NodeData.Write write;
    private final Position position;
    private final long sentAt;
    private final Map<NodeAddress, String> holders = new HashMap<>();
    private final Set<NodeAddress> refusing = new HashSet<>();
    private NodeAddress master;

    /** Whether {@link #master} is known to have the write. */
    private boolean isOnMaster = true;

    Pending(NodeData.Write write, NodeAddress master, Position position, long sentAt) {
      this.write = write;
      this.master = master;
      this.position = position;
      this.sentAt = sentAt;
    }

    @Override
    public String holder(NodeAddress replica) {
      return holders.get(replica);
    }

    @Override
    public boolean refuses(NodeAddress replica) {
      return refusing.contains(replica);
    }
  }

  /**
   * @param after what the master has reported directly after the write
   */
  public void add(NodeData.Write write, NodeAddress master, InfoReport.Data after, long now) {
    if (writes.size() == MOST_WRITES) {
      writes.remove(MOST_WRITES - 1);
    }
    writes.add(new Pending(write, master, new Position(after.history(), after.offset()), now));
  }

  public boolean isEmpty() {
    return writes.isEmpty();
  }

  /** Records a node's reply. The caller omits a node that is receiving a snapshot. */
  public void reported(NodeAddress node, String runId, InfoReport.Data data) {
    Position position = new Position(data.history(), data.offset());
    Progress progress =
        new Progress(Progress.Kind.IN_STEP, position, data.former(), data.formerUntil() + 1);
    for (Pending pending : writes) {
      pending.refusing.remove(node);
      if (progress.contains(pending.position)) {
        pending.holders.putIfAbsent(node, runId);
        pending.isOnMaster |= node.equals(pending.master);
      }
    }
  }

  /** Records that a node has not replied. */
  public void failed(NodeAddress node, boolean refused) {
    for (Pending pending : writes) {
      if (refused) {
        pending.refusing.add(node);
      } else {
        pending.refusing.remove(node);
      }
    }
  }

  /**
   * Removes and returns the writes that the client acknowledges. After a failover, a write needs
   * new reports from the next master and from its replicas.
   *
   * @param master the master of the client's topology
   */
  public List<NodeData.Write> acknowledge(NodeAddress master, Acknowledgers rule, long now) {
    writes.removeIf(pending -> now - pending.sentAt > CALL_TIMEOUT_MILLIS);
    List<NodeData.Write> acknowledged = new ArrayList<>();
    for (Pending pending : List.copyOf(writes)) {
      if (!master.equals(pending.master)) {
        pending.master = master;
        pending.isOnMaster = false;
        pending.holders.clear();
        pending.refusing.clear();
      }
      if (pending.isOnMaster
          && rule.master().orElse(master).equals(master)
          && rule.count(pending) >= rule.copies()) {
        writes.remove(pending);
        acknowledged.add(pending.write);
      }
    }
    return acknowledged;
  }
}
