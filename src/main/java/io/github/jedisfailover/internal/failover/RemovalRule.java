package io.github.jedisfailover.internal.failover;

import io.github.jedisfailover.internal.failover.InfoReport.Data;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Set;
import java.util.TreeSet;

/**
 * Lets go of replicas that people have taken away, where copies are counted: else each failover
 * would wait for them. People's word is {@code SENTINEL RESET}. It takes effect once the master no
 * longer lists them and enough others have all that they can have confirmed.
 */
final class RemovalRule {
  /** What becomes of the replicas of one master that people have called gone. */
  static final class Removals {
    private final Set<NodeAddress> leaving = new TreeSet<>();

    /** What the master had when it did not list those; {@code null} until it has told. */
    private Data leftAt;

    /** That other voters still count them does not bring them back. */
    final Set<NodeAddress> removed = new TreeSet<>();

    /** It copies the master after all, or is about to. */
    void stays(NodeAddress node) {
      leaving.remove(node);
      removed.remove(node);
    }
  }

  private final CoreState s;

  RemovalRule(CoreState state) {
    this.s = state;
  }

  /** Before the group forgets its replicas. */
  static void begin(Group g) {
    Attachments a = g.attachments();
    a.removals.leftAt = null;
    for (NodeAddress node : a.nodes) {
      WatchedNode r = g.node(node);
      if (r == null || !r.usable() || !r.follows(g.master().address())) {
        a.removals.leaving.add(node);
      }
    }
  }

  /** After an INFO of any node. */
  void read(Group g) {
    Attachments a = g.attachments();
    Removals removals = a.removals;
    if (a.nodes.isEmpty() || s.tilt || !g.isMasterInUse()) {
      return;
    }
    for (NodeAddress listed : g.master().info().replicas()) {
      WatchedNode n = g.node(g.known(s.names, listed));
      boolean counted = n != null && a.nodes.contains(n.address());
      if (counted && AliasRule.isTranslated(g, n, s.now) && removals.leaving.add(n.address())) {
        removals.leftAt = null; // It was counted before the replicas behind it had answered.
      }
    }
    removals.leaving.removeAll(AttachRule.connectedReplicas(s, g));
    if (removals.leaving.isEmpty()) {
      return;
    }
    if (removals.leftAt == null) {
      removals.leftAt = g.master().info().data();
    }
    long heirs = g.replicas.values().stream().filter(r -> hasWhatTheyHad(g, r)).count();
    if (heirs >= g.settings.copies()) {
      remove(g, a);
    }
  }

  /** And the next leader will ask it, since a majority has stored that it may confirm. */
  private static boolean hasWhatTheyHad(Group g, WatchedNode r) {
    Attachments a = g.attachments();
    return a.agreed.contains(r.address())
        && !a.removals.leaving.contains(r.address())
        && a.level.contains(r.runId())
        && r.follows(g.master().address())
        && !r.info().syncing()
        && r.info().data().covers(a.removals.leftAt);
  }

  private void remove(Group g, Attachments a) {
    Set<NodeAddress> gone = new TreeSet<>(a.removals.leaving);
    a.removals.leaving.clear();
    a.removals.removed.addAll(gone);
    a.nodes.removeAll(gone);
    a.agreed.removeAll(gone);
    a.open.keySet().removeAll(gone);
    s.persist();
    String text =
        "%s of %s no longer counts here: other replicas have all that it has confirmed"
            .formatted(gone, g.name());
    s.act(new CoreAction.Note(CoreAction.Level.NOTICE, text));
  }
}
