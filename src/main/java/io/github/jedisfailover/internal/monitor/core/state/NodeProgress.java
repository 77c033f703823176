package io.github.jedisfailover.internal.monitor.core.state;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The role and availability of one node under the current master. A master switch replaces it as a
 * whole, as {@code sentinelResetMasterAndChangeAddress} recreates its instances.
 */
@NullMarked
public final class NodeProgress {
  private boolean master;
  private long roleSince;
  private @Nullable NodeAddress upstream;
  private long upstreamSince;
  private long commandedAt = NEVER;
  private boolean down;
  private long downSince = NEVER;
  private long masterAsked = -1;
  private InfoReport.@Nullable Data masterPosition;
  private boolean leftAlone;
  private boolean demotionReported;

  /**
   * @param master the role that the configuration gives it
   * @param upstream the node that it replicated from last; {@code null} if that is not known
   */
  NodeProgress(boolean master, @Nullable NodeAddress upstream, long now) {
    this.master = master;
    this.upstream = upstream;
    this.roleSince = now;
    this.upstreamSince = now;
  }

  boolean isMaster() {
    return master;
  }

  public long roleSince() {
    return roleSince;
  }

  public void becomeMaster(long now) {
    master = true;
    roleSince = now;
  }

  public void becomeReplica(long now) {
    master = false;
    roleSince = now;
    upstreamSince = now;
    demotionReported = false;
  }

  /** Returns true once after each change to the role of a replica. */
  public boolean reportDemotion() {
    boolean first = !demotionReported;
    demotionReported = true;
    return first;
  }

  @Nullable NodeAddress upstream() {
    return upstream;
  }

  public long upstreamSince() {
    return upstreamSince;
  }

  public void replicateFrom(NodeAddress node, long now) {
    if (!node.equals(upstream)) {
      upstream = node;
      upstreamSince = now;
    }
  }

  /**
   * Resets the role, because the address leads to a server that is watched under another address.
   */
  void becomeAlias() {
    master = false;
    upstream = null;
  }

  /** When this monitor last sent it {@code REPLICAOF} to detach, attach or reinstate it. */
  public long commandedAt() {
    return commandedAt;
  }

  public void commanded(long now) {
    commandedAt = now;
  }

  boolean isDown() {
    return down;
  }

  public long downSince() {
    return downSince;
  }

  public void markDown(long now) {
    down = true;
    downSince = now;
  }

  public void markUp() {
    down = false;
  }

  /** The number of the last INFO request to the master before its current process was seen. */
  public long masterAsked() {
    return masterAsked;
  }

  public void restartedAfter(long masterRequest) {
    masterAsked = masterRequest;
    masterPosition = null;
  }

  /**
   * The master's position in its first reply after {@link #masterAsked}; {@code null} until then.
   * No earlier process at this address has acknowledged a write beyond it.
   */
  public InfoReport.@Nullable Data masterPosition() {
    return masterPosition;
  }

  public void masterReached(InfoReport.Data position) {
    if (masterPosition == null || !masterPosition.sameHistory(position)) {
      masterPosition = position;
    }
  }

  /**
   * Records whether the node is left alone as foreign. Returns whether this has changed, so that
   * the caller reports it once.
   */
  public boolean leaveAlone(String reason) {
    boolean before = leftAlone;
    leftAlone = !reason.isEmpty();
    return leftAlone != before;
  }
}
