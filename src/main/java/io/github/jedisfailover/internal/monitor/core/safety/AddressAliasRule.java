package io.github.jedisfailover.internal.monitor.core.safety;

import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * One server is one node, whatever it is called. Seeds, masters and replicas may name it by
 * different addresses: of two networks, of IPv4 and IPv6, of a name and what it leads to. Counted
 * as two nodes, one of them would be promoted and the other told to copy it, which is itself.
 *
 * <p>Each address is looked at, and the run id tells which of them lead to one process. One address
 * is the node; the others are never members, so nobody promotes, commands or shows them.
 */
@NullMarked
public final class AddressAliasRule {
  /** A copy begins sooner than this if the master can be reached. */
  private static final long CONNECT_MILLIS = 10_000;

  private final CoreState s;

  public AddressAliasRule(CoreState state) {
    this.s = state;
  }

  /** After its run id was read: the node that this one is, which may be another one. */
  public WatchedNode nodeBehind(Group g, WatchedNode n) {
    if (!s.departures.aliases() || n.runId().isEmpty()) {
      return n;
    }
    List<WatchedNode> same = g.nodes().stream().filter(o -> o.runId().equals(n.runId())).toList();
    if (same.size() == 1) {
      return n.aliasOf() == null || isAnotherServer(g, n) ? onItsOwn(n) : g.node(n.aliasOf());
    }
    WatchedNode node = same.stream().min(preference(g)).orElse(n);
    same.stream().filter(o -> o != node).forEach(o -> merge(o, node));
    return onItsOwn(node);
  }

  /** The one that clients use, or can use, and the same one for all voters. */
  private static Comparator<WatchedNode> preference(Group g) {
    return Comparator.<WatchedNode>comparingInt(n -> n.address().equals(g.currentMaster()) ? 0 : 1)
        .thenComparingInt(n -> n == g.master() ? 0 : 1)
        .thenComparingInt(n -> n.sDown() ? 1 : 0)
        .thenComparingInt(n -> g.seeds.contains(n.address()) ? 0 : 1)
        .thenComparingInt(n -> n.member() ? 0 : 1)
        .thenComparing(WatchedNode::address);
  }

  /**
   * After a restart one of its addresses answers first, and the other still shows the run id from
   * before: they are two servers only if that one was read later.
   */
  private static boolean isAnotherServer(Group g, WatchedNode n) {
    WatchedNode node = g.node(n.aliasOf());
    return node == null || node.sDown() || node.infoAt() > n.process().since;
  }

  private static WatchedNode onItsOwn(WatchedNode n) {
    n.endAlias();
    return n;
  }

  private void merge(WatchedNode alias, WatchedNode node) {
    if (node.address().equals(alias.aliasOf())) {
      return;
    }
    s.log("Node " + alias.address() + " is the same server as " + node.address());
    boolean stored = alias.member() || alias.named();
    alias.becomeAliasOf(node);
    if (stored) {
      s.persist();
    }
  }

  /** An address that a node told: by a loopback address it means its own host, not ours. */
  public NodeAddress heard(WatchedNode from, NodeAddress told) {
    boolean itsOwn =
        !told.equals(CoreAction.Detach.NOBODY)
            && isLoopback(told.host())
            && !isLoopback(from.address().host());
    return s.departures.aliases() && itsOwn
        ? new NodeAddress(from.address().host(), told.port())
        : told;
  }

  private static boolean isLoopback(String host) {
    return host.equals("localhost")
        || host.equals("::1")
        || host.startsWith("127.") && IpText.isIp(host);
  }

  /**
   * Whom a replica copies: our master, if it has its history, whatever address it uses for it. That
   * may be one that cannot be reached from here.
   */
  public NodeAddress copied(Group g, WatchedNode n, NodeAddress told) {
    if (!s.departures.aliases() || g.node(told) != null) {
      return told;
    }
    WatchedNode m = g.master();
    boolean inStep = n.info().linkUp() && !n.info().syncing();
    if (inStep
        && m.reportsMaster()
        && m.info() != null
        && n.info().data().sameHistory(m.info().data())) {
      n.reachesMasterAt(told);
    }
    return told.equals(n.callsMaster()) ? m.address() : told;
  }

  /**
   * Whether a replica cannot reach the master by the address that clients use, as from within a
   * container, and there is one that other servers used.
   */
  boolean needsAnotherWay(Group g, WatchedNode n) {
    boolean waited =
        s.now - n.progress().upstreamSince() > CONNECT_MILLIS
            && s.now - n.progress().commandedAt() > CONNECT_MILLIS;
    return s.departures.aliases()
        && waited
        && !g.failingOver()
        && !n.info().linkUp()
        && !n.info().syncing()
        && g.master().listedAs() != null
        && !g.master().listedAs().equals(n.info().masterAddress());
  }

  /**
   * Whether a replica that never answered is missing: not if we know as many that copy the master
   * as it lists. Then it is one of those, by an address that cannot be reached from here.
   */
  public boolean isMissing(Group g, int listed) {
    long known =
        g.replicas.values().stream()
            .filter(r -> r.aliasOf() == null && r.follows(g.master().address()))
            .count();
    return known < listed;
  }

  /**
   * Whether the master lists this address only because its replicas connect through NAT or a
   * sidecar: nothing has ever answered there, and every connected replica is known by another one.
   */
  public static boolean isTranslated(Group g, WatchedNode listed, long now) {
    long linked =
        g.linkedReplicas()
            .filter(r -> now - r.infoAt() <= 2 * Times.INFO_PERIOD_IN_TROUBLE)
            .count();
    return isUnreachable(g, listed) && linked == g.master().info().replicas().size();
  }

  /** Whether no server has ever answered at this address, which only the master has named. */
  public static boolean isUnreachable(Group g, WatchedNode n) {
    return n.runId().isEmpty()
        && !g.seeds.contains(n.address())
        && !g.record().members().containsKey(n.address());
  }

  /** Whether an order would make a server copy itself, which leaves a group without a master. */
  public boolean isAboutItself(CoreAction action) {
    if (action instanceof CoreAction.MakeReplicaOf a) {
      return isOne(a.target(), a.master());
    } else if (action instanceof CoreAction.Follow a) {
      return isOne(a.target(), a.master());
    } else if (action instanceof CoreAction.StepDown a) {
      return isOne(a.target(), a.master());
    }
    return false;
  }

  private boolean isOne(Target.Redis target, NodeAddress master) {
    Group g = s.groups.get(target.master());
    WatchedNode n = g == null ? null : g.node(target.address());
    WatchedNode m = g == null ? null : g.node(g.known(s.names, master));
    return s.departures.aliases()
        && n != null
        && m != null
        && (n == m || !n.runId().isEmpty() && n.runId().equals(m.runId()));
  }
}
