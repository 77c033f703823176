package io.github.jedisfailover.internal.monitor.core.watch;

import io.github.jedisfailover.internal.monitor.core.decision.MemberTable;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.safety.ReplicaRule;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Follows the configured nodes to their current addresses. Pods and containers return under the
 * same host name with another address, and another server may get the previous one.
 */
@NullMarked
public final class SeedRule {
  private final CoreState s;

  public SeedRule(CoreState state) {
    this.s = state;
  }

  /**
   * Takes the result of a lookup. A node stays a member when its name moves.
   *
   * @param names the address of each host name that resolves now
   */
  public void update(Group g, List<NodeAddress> seeds, Map<NodeAddress, NodeAddress> names) {
    Map<NodeAddress, NodeAddress> stored = g.seeds.lastResolved();
    Map<NodeAddress, NodeAddress> moved = g.seeds.update(seeds, names);
    seeds.forEach(a -> s.watch(g, g.known(s.names, a)));
    moved.forEach(
        (from, to) -> {
          WatchedNode before = g.node(g.known(s.names, from));
          if (before != null && (before.member() || before.named())) {
            s.watch(g, g.known(s.names, to)).joinOnFirstInfo();
          }
        });
    if (!stored.equals(g.seeds.lastResolved())) {
      s.persist();
    }
  }

  /** Called on each tick. Stops watching nodes whose addresses are no longer configured. */
  public void onTick(Group g) {
    if (g.failingOver()) {
      return;
    }
    if (g.term().isSilent() && hasMovedAsAWhole(g)) {
      g.seeds.retire(g.master().address());
      g.seeds.addresses().forEach(a -> s.watch(g, g.known(s.names, a)).joinOnFirstInfo());
    }
    if (!g.seeds.hasFormer()) {
      return;
    }
    for (WatchedNode n : List.copyOf(g.replicas.values())) {
      if (g.seeds.isFormer(n.address()) && (n.sDown() || g.isOutsideSeeds(n))) {
        g.forget(List.of(n.address()));
        s.act(new CoreAction.CloseLink(n.target));
        s.persist();
      }
    }
    g.seeds.retainFormer(address -> g.node(address) != null);
  }

  /** Whether no member answers or is configured any more, while a configured node answers. */
  private boolean hasMovedAsAWhole(Group g) {
    List<WatchedNode> seeds =
        g.seeds.addresses().stream().map(a -> s.watch(g, g.known(s.names, a))).toList();
    return g.nodes().stream().noneMatch(n -> n.member() && n.usable())
        && seeds.stream().noneMatch(n -> n.member() || n.named())
        && seeds.stream().anyMatch(WatchedNode::hasFreshInfo);
  }

  /**
   * Whether a configured node that has never replicated from the group becomes a member. Unlike a
   * member, it needs evidence: a mistake in the list of nodes must not cost another server's data.
   */
  boolean belongs(Group g, WatchedNode n) {
    boolean inUse = g.isMasterInUse() && !g.isHeld(s.departures);
    return g.seeds.contains(n.address())
        && !n.loads()
        && (n.reportsMaster() || !n.info().linkUp() && !n.info().syncing())
        && (inUse || n.status(g.record()).hasRecordedId() || g.master().follows(n.address()))
        && ReplicaRule.row(s, g, n) == MemberTable.KNOWN;
  }
}
