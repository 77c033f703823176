package io.github.jedisfailover.internal.failover;

import static io.github.jedisfailover.internal.failover.Times.NEVER;

import io.github.jedisfailover.topology.NodeAddress;

/**
 * The role and availability of one node under the current master. A master switch replaces it as a
 * whole, as {@code sentinelResetMasterAndChangeAddress} recreates its instances.
 */
final class NodeProgress {
  private boolean master;
  private long roleSince;
  private NodeAddress upstream;
  private long upstreamSince;
  private long commandedAt = NEVER;
  private boolean down;
  private long downSince = NEVER;
  private boolean scriptKillSent;
  private long masterAsked = -1;
  private boolean leftAlone;

  /**
   * @param master the role that the configuration gives it
   * @param upstream the node that it replicated from last; {@code null} if that is not known
   */
  NodeProgress(boolean master, NodeAddress upstream, long now) {
    this.master = master;
    this.upstream = upstream;
    this.roleSince = now;
    this.upstreamSince = now;
  }

  boolean isMaster() {
    return master;
  }

  long roleSince() {
    return roleSince;
  }

  void becomeMaster(long now) {
    master = true;
    roleSince = now;
  }

  void becomeReplica(long now) {
    master = false;
    roleSince = now;
    upstreamSince = now;
  }

  NodeAddress upstream() {
    return upstream;
  }

  long upstreamSince() {
    return upstreamSince;
  }

  void replicateFrom(NodeAddress node, long now) {
    if (!node.equals(upstream)) {
      upstream = node;
      upstreamSince = now;
    }
  }

  /** The address leads to a server that is known by another one. */
  void becomeAlias() {
    master = false;
    upstream = null;
  }

  /** When this monitor last sent it {@code REPLICAOF} outside a failover. */
  long commandedAt() {
    return commandedAt;
  }

  void commanded(long now) {
    commandedAt = now;
  }

  boolean isDown() {
    return down;
  }

  long downSince() {
    return downSince;
  }

  void markDown(long now) {
    down = true;
    downSince = now;
  }

  void markUp() {
    down = false;
    scriptKillSent = false;
  }

  boolean scriptKillSent() {
    return scriptKillSent;
  }

  void killScript() {
    scriptKillSent = true;
  }

  /** The number of the last INFO request to the master before its current process was seen. */
  long masterAsked() {
    return masterAsked;
  }

  void restartedAfter(long masterRequest) {
    masterAsked = masterRequest;
  }

  /** Returns whether that has changed, so that it is reported once. */
  boolean leaveAlone(String reason) {
    boolean before = leftAlone;
    leftAlone = !reason.isEmpty();
    return leftAlone != before;
  }
}
