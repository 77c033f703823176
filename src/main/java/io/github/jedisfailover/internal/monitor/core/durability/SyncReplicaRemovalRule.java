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
 * Lets go of replicas that people have taken away, where copies are counted: else each failover
 * would wait for them. People's word is {@code SENTINEL RESET}. It takes effect once the master no
 * longer lists them and enough others have all that they can have confirmed.
 */
@NullMarked
public final class SyncReplicaRemovalRule {

  private final CoreState s;

  public SyncReplicaRemovalRule(CoreState state) {
    this.s = state;
  }

  /** Before the group forgets its replicas. */
  public static void begin(Group g) {
    SyncReplicaSet a = g.attachments();
    a.leftAt = null;
    for (NodeAddress node : a.nodes) {
      WatchedNode r = g.node(node);
      if (r == null || !r.usable() || !r.follows(g.master().address())) {
        a.leaving.add(node);
      }
    }
  }

  /** After an INFO of any node. */
  public void read(Group g) {
    SyncReplicaSet a = g.attachments();
    if (a.nodes.isEmpty() || s.tilt || !g.isMasterInUse()) {
      return;
    }
    for (NodeAddress listed : g.master().info().replicas()) {
      WatchedNode n = g.node(g.known(s.names, listed));
      boolean counted = n != null && a.nodes.contains(n.address());
      if (counted && AddressAliasRule.isTranslated(g, n, s.now) && a.leaving.add(n.address())) {
        a.leftAt = null; // It was counted before the replicas behind it had answered.
      }
    }
    a.leaving.removeAll(SyncReplicaJoinRule.connectedReplicas(s, g));
    if (a.leaving.isEmpty()) {
      return;
    }
    if (a.leftAt == null) {
      a.leftAt = g.master().info().data();
    }
    long heirs = g.replicas.values().stream().filter(r -> hasWhatTheyHad(g, r)).count();
    if (heirs >= g.settings.copies()) {
      remove(g, a);
    }
  }

  /** And the next leader will ask it, since a majority has stored that it may confirm. */
  private static boolean hasWhatTheyHad(Group g, WatchedNode r) {
    SyncReplicaSet a = g.attachments();
    return a.agreed.contains(r.address())
        && !a.leaving.contains(r.address())
        && a.level.contains(r.runId())
        && r.follows(g.master().address())
        && !r.info().syncing()
        && r.info().data().covers(a.leftAt);
  }

  private void remove(Group g, SyncReplicaSet a) {
    Set<NodeAddress> gone = new TreeSet<>(a.leaving);
    a.leaving.clear();
    a.removed.addAll(gone);
    a.nodes.removeAll(gone);
    a.agreed.removeAll(gone);
    a.open.keySet().removeAll(gone);
    s.persist();
    String text =
        "Removed %s from the replicas of %s, because other replicas have all writes that were acknowledged there"
            .formatted(gone, g.name());
    s.log(text);
  }
}
