package io.github.jedisfailover.internal.monitor.core.durability;

import io.github.jedisfailover.internal.monitor.core.safety.AddressAliasRule;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.SyncReplicaSet;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Stops counting the replicas that an operator has removed with {@code SENTINEL RESET}, and the
 * addresses that named replicas have left. With {@code copies}, each failover would otherwise wait
 * for them. The removal takes effect once the master no longer lists them and enough other replicas
 * have all writes that they may have acknowledged.
 */
@NullMarked
public final class SyncReplicaRemovalRule {

  private final CoreState s;

  public SyncReplicaRemovalRule(CoreState state) {
    this.s = state;
  }

  /** Called before the group forgets its replicas. */
  public static void begin(Group g) {
    SyncReplicaSet a = g.attachments();
    a.positionAtRemoval = null;
    for (NodeAddress node : a.nodes) {
      WatchedNode r = g.node(node);
      if (r == null || !r.usable() || !r.follows(g.master().address())) {
        a.leaving.add(node);
      }
    }
  }

  /** Called after an INFO reply of any node. */
  public void read(Group g) {
    SyncReplicaSet a = g.attachments();
    if (a.nodes.isEmpty() || s.tilt || !g.isMasterInUse()) {
      return;
    }
    for (NodeAddress listed : g.master().info().replicas()) {
      WatchedNode n = g.node(g.known(s.names, listed));
      boolean counted = n != null && a.nodes.contains(n.address());
      if (counted && AddressAliasRule.isTranslated(g, n, s.now)) {
        a.beginRemoval(n.address()); // It was counted before the replicas behind it had answered.
      }
    }
    a.leaving.removeAll(SyncReplicaJoinRule.connectedReplicas(s, g));
    if (a.leaving.isEmpty()) {
      return;
    }
    if (a.positionAtRemoval == null) {
      a.positionAtRemoval = g.master().info().data();
    }
    if (CaughtUpRule.countCovering(g, a.positionAtRemoval) >= g.settings.copies()) {
      remove(g, a);
    }
  }

  private void remove(Group g, SyncReplicaSet a) {
    Set<NodeAddress> gone = new TreeSet<>(a.leaving);
    a.leaving.clear();
    a.removed.addAll(gone);
    a.nodes.removeAll(gone);
    a.agreed.removeAll(gone);
    a.pending.keySet().removeAll(gone);
    s.persist();
    String text =
        "Removed %s from the replicas, because other replicas have all writes that were acknowledged there"
            .formatted(gone);
    s.log(g, text);
  }
}
