package io.github.jedisfailover.internal.monitor.core.watch;

import io.github.jedisfailover.internal.monitor.core.decision.MemberTable;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.quorum.MasterSwitch;
import io.github.jedisfailover.internal.monitor.core.safety.ReplicaRule;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.PresumedMoves;
import io.github.jedisfailover.internal.monitor.core.state.SeedList;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Watches the configured nodes at their current addresses, and forgets the addresses that they have
 * left. Another server may get such an address.
 */
@NullMarked
public final class SeedRule {
  private final CoreState s;

  public SeedRule(CoreState state) {
    this.s = state;
  }

  /**
   * Takes the result of a lookup. {@link MoveRule} decides whether a node has moved.
   *
   * @param names the address of each host name that resolves now
   */
  public void update(Group g, List<NodeAddress> seeds, Map<NodeAddress, NodeAddress> names) {
    Map<NodeAddress, NodeAddress> stored = Map.copyOf(g.seeds.bound());
    List<NodeAddress> forgotten =
        stored.values().stream()
            .filter(a -> g.seeds.isFormer(a) && g.node(a) == null)
            .sorted()
            .toList();
    // A seed keeps a name that resolves only with TLS, which may have been enabled since the last
    // run.
    seeds.stream()
        .filter(seed -> !s.names.ip(seed.host()).equals(seed.host()))
        .forEach(g.seeds::unbind);
    g.seeds.update(seeds, names, s.names::isAnswer);
    // The master may have listed such a node by its IP address before its name was configured.
    seeds.stream()
        .map(seed -> new NodeAddress(s.names.ip(seed.host()), seed.port()))
        .filter(address -> g.node(address) != null && !g.record().members().containsKey(address))
        .forEach(address -> retireUnanswered(g, address));
    // A record that was taken from another monitor can have addresses that this one has forgotten.
    g.forget(
        g.seeds.moves().stream().map(SeedList.Move::to).filter(a -> g.node(a) == null).toList());
    watchSeeds(g);
    // An outdated DNS answer has made a restarted member look foreign.
    forgotten.stream().filter(g.seeds::isResolved).forEach(a -> watch(g, a).joinOnFirstInfo());
    g.seeds.moves().stream()
        .map(SeedList.Move::from)
        .filter(a -> !forgotten.contains(a))
        .forEach(a -> watch(g, a));
    g.seeds.retain(address -> isInUse(g, address));
    if (!stored.equals(g.seeds.bound())) {
      s.persist();
    }
  }

  private WatchedNode watch(Group g, NodeAddress address) {
    return s.watch(g, g.known(s.names, address));
  }

  private void watchSeeds(Group g) {
    g.seeds.addresses().forEach(address -> watch(g, address));
  }

  /**
   * With TLS, a node is watched under its name. The master lists it by its IP address, for which
   * the certificate is not valid, and which must not remain as another node.
   */
  public void hostResolved(String host, String ip) {
    String before = s.names.ip(host);
    s.names.resolved(host, ip);
    for (Group g : s.groups.values()) {
      for (NodeAddress seed : g.seeds.addresses()) {
        if (seed.host().equals(host)) {
          NodeAddress previous = new NodeAddress(before, seed.port());
          retireUnanswered(g, previous);
          retireUnanswered(g, new NodeAddress(ip, seed.port()));
          if (g.seeds.isFormer(previous) && isListed(g, previous)) {
            dropReplica(g, previous);
          }
        }
      }
    }
  }

  private static void retireUnanswered(Group g, NodeAddress address) {
    WatchedNode n = g.node(address);
    if (!g.seeds.contains(address) && (n == null || n != g.master() && n.runId().isEmpty())) {
      g.seeds.retire(address);
    }
  }

  /**
   * The master would wait for it until {@code repl-timeout}, and so would a failover with copies.
   */
  private void dropReplica(Group g, NodeAddress address) {
    if (g.master().link.up()) {
      s.act(new CoreAction.DropReplica(g.master().target, address));
    }
  }

  /** Called on each tick. */
  public void onTick(Group g) {
    if (g.failover().promoted() != null && !g.promotionSeen()) {
      return;
    }
    if (!g.failingOver() && g.term().isSilent() && hasMovedAsAWhole(g)) {
      g.seeds.retire(g.master().address());
      g.seeds.addresses().forEach(a -> watch(g, a).joinOnFirstInfo());
    }
    g.seeds.unlearn(address -> watch(g, address).isAbsent(s.now));
    PresumedMoves.of(s, g).stream()
        .map(WatchedNode::address)
        .filter(g.attachments().nodes::contains)
        .forEach(g.attachments()::beginRemoval);
    replaceResolvedNames(g);
    if (g.seeds.hasFormer()) {
      List.copyOf(g.replicas.values()).stream()
          .filter(n -> isVacated(g, n))
          .forEach(n -> forget(g, n));
      watchSeeds(g);
      g.seeds.retain(address -> isInUse(g, address));
      g.attachments().nodes.stream()
          .filter(a -> g.seeds.isFormer(a) && g.node(a) == null)
          .forEach(g.attachments()::beginRemoval);
    }
  }

  /** A name that has never resolved is watched in place of its node's address. */
  private void replaceResolvedNames(Group g) {
    for (WatchedNode r : g.replicas.values()) {
      if (r.sDown() && g.seeds.bound().containsKey(r.address())) {
        g.seeds.retire(r.address());
      }
    }
    GroupRecord record = g.record(); // It may come from a monitor that has the address already.
    boolean unreached =
        record.runId().isEmpty() || g.master().sDown() && g.master().runId().isEmpty();
    boolean guessed = !s.elected && g.configEpoch() == 0 && unreached;
    NodeAddress address = guessed ? g.seeds.bound().get(g.master().address()) : null;
    if (address != null && !g.failingOver()) {
      MasterSwitch.to(s, g, address);
      g.record(record);
      s.persist();
    }
  }

  /** A named node remains at its previous address until it has answered at the new one. */
  private boolean isVacated(Group g, WatchedNode n) {
    return g.seeds.isFormer(n.address())
        && n != g.failover().promoted()
        && (g.isOutsideSeeds(n)
            || n.isAbsent(s.now) && g.seeds.destinationOf(n.address()).isEmpty());
  }

  /** An address that the master lists is still watched, because it may acknowledge writes. */
  private void forget(Group g, WatchedNode n) {
    boolean stored = n.member() || n.named();
    if (isListed(g, n.address())) {
      n.leave();
      if (stored && n.info() != null && n.isAbsent(s.now)) {
        dropReplica(g, n.address());
      }
    } else {
      stored |= g.record().members().containsKey(n.address());
      g.forget(List.of(n.address()));
      s.act(new CoreAction.CloseLink(n.target));
    }
    if (stored) {
      s.persist();
    }
  }

  /** Whether the master lists this address, and it does not stand for a configured name. */
  private boolean isListed(Group g, NodeAddress address) {
    return g.isMasterInUse()
        && g.master().info().replicas().contains(address)
        && s.names.among(g.seeds.addresses(), address).equals(address);
  }

  private boolean isInUse(Group g, NodeAddress address) {
    return g.node(address) != null
        || isListed(g, address)
        || g.attachments().nodes.contains(address)
        || s.elected && g.replicas.values().stream().anyMatch(r -> mayFollow(r, address));
  }

  private static boolean mayFollow(WatchedNode replica, NodeAddress address) {
    return replica.member()
        && (replica.info() == null
            ? !replica.sDown()
            : address.equals(replica.info().masterAddress()));
  }

  /** Whether no member answers or is configured any more, while a configured node answers. */
  private boolean hasMovedAsAWhole(Group g) {
    List<WatchedNode> seeds = g.seeds.addresses().stream().map(a -> watch(g, a)).toList();
    return g.nodes().stream().noneMatch(n -> n.member() && n.usable())
        && seeds.stream().noneMatch(n -> n.member() || n.named() || n.process().isOtherNode())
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
