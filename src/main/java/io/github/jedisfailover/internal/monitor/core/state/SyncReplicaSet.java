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
import org.jspecify.annotations.Nullable;

/**
 * Tracks which replicas of one master may have acknowledged writes, and which have caught up with
 * it. An instance belongs to one configuration epoch, and is used only with {@code copies}.
 */
@NullMarked
public final class SyncReplicaSet {
  public final long epoch;

  /** The replicas that this monitor has allowed to replicate from the master. They are stored. */
  public final Set<NodeAddress> nodes = new TreeSet<>();

  /** The replicas that a majority has allowed to replicate, as far as this monitor knows. */
  public final Set<NodeAddress> agreed = new TreeSet<>();

  /**
   * The run IDs of the processes that have caught up with the master at least once since they
   * started. They lack no write that they acknowledged, or that others acknowledged before then.
   */
  public final Set<String> caughtUp = new HashSet<>();

  /**
   * The run ID of each replica when this monitor first allowed it to replicate; empty until the
   * replica has answered. It is not stored, so a monitor that starts later has no entry.
   */
  public final Map<NodeAddress, String> firstAttached = new TreeMap<>();

  /** What this monitor has seen of the current process of each replica. It is not stored. */
  public final Map<NodeAddress, Sighting> sightings = new TreeMap<>();

  /** The replication ID of the master; empty until the master has reported it. */
  public String replicationId = "";

  /** The requests that still wait for a majority, by replica. */
  public final Map<NodeAddress, JoinRequest> pending = new TreeMap<>();

  /** Since when no majority agrees, because monitors are down or have voted for a later leader. */
  public long refusedSince = NEVER;

  /** Replicas that were removed, and count until others have all that they acknowledged. */
  public final Set<NodeAddress> leaving = new TreeSet<>();

  /**
   * The master's position when it no longer listed the {@link #leaving} replicas; {@code null}
   * until it is known.
   */
  public InfoReport.@Nullable Data positionAtRemoval;

  /** Replicas that no longer count, even if other monitors still count them. */
  public final Set<NodeAddress> removed = new TreeSet<>();

  /** How many replicas have the writes that were acknowledged under an earlier {@code copies}. */
  public int fewestCopies = Integer.MAX_VALUE;

  /** Since when the monitors agree on more than {@link #fewestCopies}. */
  public long raisedAt = NEVER;

  /** The master's position when the clients used the raised value; {@code null} until then. */
  public InfoReport.@Nullable Data positionAtRaise;

  SyncReplicaSet(long epoch) {
    this.epoch = epoch;
  }

  /** The replica counts until others have all writes up to the master's next position. */
  public void beginRemoval(NodeAddress node) {
    if (leaving.add(node)) {
      positionAtRemoval = null;
    }
  }

  /**
   * Returns the set for a later epoch of the same master, in which earlier acknowledgements still
   * count.
   */
  SyncReplicaSet renewed(long later) {
    SyncReplicaSet next = new SyncReplicaSet(later);
    next.leaving.addAll(leaving);
    next.positionAtRemoval = positionAtRemoval;
    next.removed.addAll(removed);
    next.nodes.addAll(nodes);
    next.firstAttached.putAll(firstAttached);
    next.sightings.putAll(sightings);
    next.fewestCopies = fewestCopies;
    return next;
  }

  /** A replica's process with one replication ID, from the first INFO that has shown both. */
  public static final class Sighting {
    private final String runId;
    private final String replicationId;

    /** The number of the last INFO request to the master before the sighting. */
    public final long masterAsked;

    /**
     * The master's position in a later reply; {@code null} until then. No write beyond it was
     * acknowledged at this address before the sighting.
     */
    public InfoReport.@Nullable Data masterPosition;

    /** Whether the process has reported the master as its upstream. */
    public boolean attached;

    public Sighting(InfoReport info, long masterAsked) {
      this.runId = info.runId();
      this.replicationId = info.data().history();
      this.masterAsked = masterAsked;
    }

    public boolean matches(InfoReport info) {
      return runId.equals(info.runId()) && replicationId.equals(info.data().history());
    }
  }

  /** A request to the monitors to let a replica replicate from the master. */
  public static final class JoinRequest {
    /**
     * The command to send once a majority agrees; {@code null} if the replica already replicates
     * from the master.
     */
    public final @Nullable CoreAction command;

    /** When the connection for which the command is meant was established. */
    public final long connectedAt;

    public final long since;
    public long askedAt;
    public final Set<PeerNode> agreed = new HashSet<>();

    public JoinRequest(@Nullable CoreAction command, long connectedAt, long now) {
      this.command = command;
      this.connectedAt = connectedAt;
      this.since = now;
      this.askedAt = now;
    }
  }
}
