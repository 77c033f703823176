package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Objects;

/**
 * A node's role and its link to its master. As in Redis, the link stays up while the master is
 * paused or partitioned, and a replica that was refused retries after a second.
 */
final class Replication {
  /** The default {@code repl-diskless-sync-delay} since Redis 7.0. */
  static final int SYNC_DELAY_MILLIS = 5_000;

  private static final long RETRY_MILLIS = 1_000;
  private static final long NEVER = -1;

  /** {@code null} if the node is a master. */
  NodeAddress master;

  boolean up;
  boolean knowsOffset;

  /** The run ID of the last process that has had a link. */
  String linkedRunId = "";

  /** Whether the node's data came from a server outside the group. */
  boolean hasCopiedStranger;

  /** The accepted master's run ID at the last full resynchronization, if the source had another. */
  private String overwrittenUnder;

  /** Whether every master rejects this node's attempts to replicate. */
  boolean lacksMasterauth;

  /** The node's {@code repl-diskless-sync-delay}. */
  int syncDelayMillis;

  private final ElectionWorld world;
  private final SimClock clock;
  private final SimNode node;

  /** Increases whenever the node closes the connections of its own replicas. */
  int generation;

  private boolean startedAsMaster;
  private SimNode source;
  private int sourceGeneration;
  private long downSince = NEVER;
  private long connectAt;
  private long syncedAt;

  /** Until this time, the child of a crashed master keeps the link open. */
  private long orphanedUntil;

  Replication(ElectionWorld world, SimNode node) {
    this.world = world;
    this.node = node;
    clock = world.clock;
  }

  void startLinked(NodeAddress first) {
    master = first;
    if (first != null) {
      source = world.node(first);
      finishFullSync();
    }
  }

  void start(NodeAddress configured, boolean withOffset) {
    master = configured;
    startedAsMaster = configured == null;
    knowsOffset = withOffset;
    up = false;
    source = null;
    downSince = NEVER;
    orphanedUntil = 0;
    connectAt = clock.now;
  }

  /** {@code REPLICAOF}; {@code null} stands for {@code NO ONE}. */
  void follow(NodeAddress next) {
    node.hasAssignedRole = true;
    if (Objects.equals(master, next)) {
      return;
    }
    if (next == null) {
      node.data.promote(clock.newId());
      ElectionRecord record = world.records.committed;
      if (record != null && !RecordCheck.knowsProcess(record, node.runId)) {
        node.data.loseProof(); // A promotion clears the signs of an earlier link.
      }
    }
    if (next == null || master == null) {
      start(next, true);
    }
    master = next;
    startedAsMaster = false;
    dropReplicas();
    reconnect();
  }

  void dropReplicas() {
    generation++;
    clock.after(2, () -> world.nodes.forEach(other -> other.replication.noticeClosedLink()));
  }

  /** {@code CLIENT KILL TYPE master}. */
  void killLink() {
    if (up) {
      reconnect();
    }
  }

  /** The master closes this replica's connection. */
  void dropFrom(SimNode other) {
    if (isConnectedTo(other)) {
      sourceGeneration--;
    }
  }

  void orphan(SimNode crashing, long millis) {
    if (up && isConnectedTo(crashing)) {
      orphanedUntil = clock.now + millis;
    }
  }

  private void reconnect() {
    orphanedUntil = 0;
    downSince = up ? clock.now : downSince;
    up = false;
    source = null;
    connectAt = clock.now;
    clock.after(3, this::advance);
  }

  private void noticeClosedLink() {
    if (source != null
        && node.isRunning()
        && clock.now >= orphanedUntil
        && sourceGeneration != source.replication.generation
        && source.reachesAt(node) <= clock.now) {
      reconnect();
    }
  }

  boolean isConnectedTo(SimNode other) {
    return node.alive && source == other && sourceGeneration == other.replication.generation;
  }

  /** The peer of the master link; {@code null} unless the link is up. */
  NodeAddress upstream() {
    return up ? source.address : null;
  }

  boolean isSyncing() {
    return source != null && !up;
  }

  long downSeconds() {
    return up || master == null ? 0 : downSince == NEVER ? NEVER : (clock.now - downSince) / 1_000;
  }

  void advance() {
    if (master == null || !node.isRunning() || clock.now < orphanedUntil) {
      return;
    }
    noticeClosedLink();
    if (source == null) {
      connect(Tunnels.isRoute(master) ? null : world.node(world.dns.resolve(master, clock.now)));
    } else if (source.isRunning() && source.reachesAt(node) <= clock.now) {
      if (up && !node.data.continueFrom(source.data)) {
        reconnect();
      } else if (!up && clock.now >= syncedAt) {
        finishFullSync();
      }
    }
  }

  private void connect(SimNode target) {
    if (target == null
        || clock.now < connectAt
        || !node.talksWith(target, clock.now)
        || target.stoppedUntil > clock.now) {
      return;
    }
    if (lacksMasterauth
        || target.foreign && world.hasReplicationUser
        || !target.isRunning()
        || !target.isMaster() && !target.replication.up) {
      connectAt = clock.now + RETRY_MILLIS;
      return;
    }
    source = target;
    sourceGeneration = target.replication.generation;
    up = knowsOffset && node.data.continueFrom(target.data);
    if (!up) {
      target.data.prepareFullSync(clock.newId());
      syncedAt = clock.now + target.replication.syncDelayMillis + clock.between(30, 400);
    }
  }

  /** Whether the process has started as a master, and the committed record has another one. */
  boolean isUnacceptedMaster() {
    return startedAsMaster
        && (world.records.committed == null
            || !world.records.committed.masterRunId().equals(node.runId));
  }

  /** Whether the node has copied a restarted master, and no master has been accepted since. */
  boolean hasCopiedRestartedMaster() {
    return world.records.committed.masterRunId().equals(overwrittenUnder);
  }

  private void finishFullSync() {
    // A replica passes on the data that it has copied from such a master.
    boolean unaccepted =
        source.replication.isUnacceptedMaster()
            || world.records.committed != null && source.replication.hasCopiedRestartedMaster();
    overwrittenUnder =
        unaccepted && world.records.committed != null
            ? world.records.committed.masterRunId()
            : null;
    world.log("%s (%s) copies %s (%s)", node, node.data, source, source.data);
    node.data.resynchronize(source.data, !unaccepted);
    hasCopiedStranger = source.foreign || source.replication.hasCopiedStranger;
    world.count(Tally.COPIED_STRANGERS, source.foreign ? 1 : 0);
    up = true;
    linkedRunId = node.runId;
    knowsOffset = true;
    dropReplicas();
  }
}
