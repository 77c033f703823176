package io.github.jedisfailover.internal.monitor.core.state;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * The replicas of one master under one configuration epoch, where copies are counted: which of them
 * may have confirmed writes, and which have all.
 */
@NullMarked
public final class SyncReplicaSet {
  public final long epoch;

  /** This voter has agreed that they copy the master, and stored it. */
  public final Set<NodeAddress> nodes = new TreeSet<>();

  /** A majority has, as far as this voter knows. */
  public final Set<NodeAddress> agreed = new TreeSet<>();

  /**
   * Run ids of processes that had all that the master had at some moment since they were started:
   * they lack nothing that they, or others before that moment, have confirmed.
   */
  public final Set<String> level = new HashSet<>();

  /** Replication id of the master's data; empty until it has told. */
  public String history = "";

  /** What the voters are asked for now. */
  public final Map<NodeAddress, Consent> open = new TreeMap<>();

  /** Since when no majority agrees: some are away, or have voted for a later leader. */
  public long refusedSince = NEVER;

  /** Replicas that were removed, and count until others have all that they acknowledged. */
  public final Set<NodeAddress> leaving = new TreeSet<>();

  /** The master's position when it no longer listed those; {@code null} until it is known. */
  public InfoReport.Data leftAt;

  /** Replicas that no longer count, even if other voters still count them. */
  public final Set<NodeAddress> removed = new TreeSet<>();

  SyncReplicaSet(long epoch) {
    this.epoch = epoch;
  }

  /** The same master goes on in a later epoch: what its replicas have confirmed still counts. */
  SyncReplicaSet renewed(long later) {
    SyncReplicaSet next = new SyncReplicaSet(later);
    next.leaving.addAll(leaving);
    next.leftAt = leftAt;
    next.removed.addAll(removed);
    next.nodes.addAll(nodes);
    return next;
  }

  /** The question whether a replica may copy the master. */
  public static final class Consent {
    /**
     * To be given once a majority agrees; {@code null} if the replica copies the master already.
     */
    public final CoreAction order;

    /** When the connection was made that the order is for. */
    public final long connectedAt;

    public final long since;
    public long askedAt;
    public final Set<PeerNode> agreed = new HashSet<>();

    public Consent(CoreAction order, long connectedAt, long now) {
      this.order = order;
      this.connectedAt = connectedAt;
      this.since = now;
      this.askedAt = now;
    }
  }
}
