package io.github.jedisfailover.internal.monitor.core.safety;

import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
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
 * Recognizes different addresses of one Redis server by its run ID. Seeds, masters and replicas may
 * name a server by addresses in two networks, by IPv4 and IPv6, or by host name and IP address. If
 * it counted as two nodes, one could be promoted and the other made its replica, so the server
 * would replicate from itself.
 *
 * <p>Every address is monitored, and one of them represents the node. The others are aliases. They
 * are never members, so they are not promoted, reconfigured or reported.
 */
@NullMarked
public final class AddressAliasRule {
  /** A replica begins to synchronize within this time if it can reach the master. */
  private static final long CONNECT_MILLIS = 10_000;

  private final CoreState s;

  public AddressAliasRule(CoreState state) {
    this.s = state;
  }

  /**
   * Returns the node that represents this server, after its run ID was read. It may be another
   * node.
   */
  public WatchedNode nodeBehind(Group g, WatchedNode n) {
    if (!s.departures.aliases() || n.runId().isEmpty()) {
      return n;
    }
    List<WatchedNode> same = g.nodes().stream().filter(o -> o.runId().equals(n.runId())).toList();
    if (same.size() == 1) {
      return n.aliasOf() == null || isAnotherServer(g, n) ? withoutAlias(n) : g.node(n.aliasOf());
    }
    WatchedNode node = same.stream().min(preference(g)).orElse(n);
    same.stream().filter(o -> o != node).forEach(o -> merge(g, o, node));
    return withoutAlias(node);
  }

  /**
   * Prefers the address that clients use or can use. Voters with equal seeds arrive at the same
   * choice. The seeds of electing clients differ, so a leader keeps the recorded address.
   */
  private Comparator<WatchedNode> preference(Group g) {
    return Comparator.<WatchedNode>comparingInt(n -> n.address().equals(g.currentMaster()) ? 0 : 1)
        .thenComparingInt(n -> n == g.master() ? 0 : 1)
        .thenComparingInt(n -> n.sDown() ? 1 : 0)
        .thenComparingInt(n -> s.elected && n.member() ? 0 : 1)
        .thenComparingInt(n -> g.seeds.contains(n.address()) ? 0 : 1)
        .thenComparingInt(n -> n.member() ? 0 : 1)
        .thenComparing(WatchedNode::address);
  }

  /**
   * After a restart, one address of a server answers first while the other still shows the old run
   * ID. The addresses belong to two servers only if the other one was read later.
   */
  private static boolean isAnotherServer(Group g, WatchedNode n) {
    WatchedNode node = g.node(n.aliasOf());
    return node == null || node.sDown() || node.infoAt() > n.process().since;
  }

  private static WatchedNode withoutAlias(WatchedNode n) {
    n.endAlias();
    return n;
  }

  private void merge(Group g, WatchedNode alias, WatchedNode node) {
    if (node.address().equals(alias.aliasOf())) {
      return;
    }
    s.log(g, "Node " + alias.address() + " is the same server as " + node.address());
    boolean stored = alias.member() || alias.named();
    alias.becomeAliasOf(node);
    if (s.elected && moveAttachment(g, alias, node) || stored) {
      s.persist();
    }
  }

  /**
   * A failover with {@code copies} would wait for an alias that the master has listed. The address
   * remains if another process may have acknowledged writes there.
   */
  private static boolean moveAttachment(Group g, WatchedNode alias, WatchedNode node) {
    GroupRecord.Member recorded = g.record().members().get(alias.address());
    boolean moved =
        node != g.master()
            && IpText.isIp(alias.address().host())
            && (recorded == null || recorded.runId().equals(node.runId()))
            && g.attachments().nodes.remove(alias.address());
    if (moved) {
      g.attachments().nodes.add(node.address());
      g.attachments().leaving.remove(alias.address());
      g.attachments().agreed.remove(alias.address());
      g.attachments().pending.remove(alias.address());
    }
    return moved;
  }

  /**
   * Translates an address that a node reported. A loopback address means that node's own host,
   * unless a leader has put a recorded address in its place.
   */
  public NodeAddress resolveLoopback(Group g, WatchedNode from, NodeAddress reported) {
    boolean ownHost =
        !(s.elected && g.node(reported) != null)
            && !reported.equals(CoreAction.Detach.NOBODY)
            && IpText.isLoopback(reported.host())
            && !IpText.isLoopback(from.address().host());
    return s.departures.aliases() && ownHost
        ? new NodeAddress(from.address().host(), reported.port())
        : reported;
  }

  /**
   * Returns the node from which a replica replicates. If it has the master's replication ID, that
   * is the master, even if it uses an address that this monitor cannot reach.
   */
  public NodeAddress upstreamOf(Group g, WatchedNode n, NodeAddress reported) {
    boolean byName = g.master().address().equals(g.seeds.bound().get(n.info().masterAddress()));
    if (byName
        && !g.promotionSeen()
        && n.info().linkUp()
        && n.info().data().history().equals(g.record().replicationId())) {
      return g.master().address(); // A link keeps its address when the name moves.
    }
    if (!s.departures.aliases() || g.node(reported) != null) {
      return reported;
    }
    WatchedNode m = g.master();
    boolean linked = n.info().linkUp() && !n.info().syncing();
    if (linked
        && m.reportsMaster()
        && m.info() != null
        && n.info().data().sameHistory(m.info().data())) {
      n.reachesMasterAt(reported);
    }
    return reported.equals(n.callsMaster()) ? m.address() : reported;
  }

  /**
   * Whether a replica cannot reach the master at the address that clients use, for example from
   * inside a container, while the master has another address that servers have used.
   */
  boolean needsListedAddress(Group g, WatchedNode n) {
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
   * Whether a listed replica that never answered is really missing. If as many replicas are known
   * as the master lists, it is one of them under an address that this monitor cannot reach.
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

  /**
   * Whether a command would make a server replicate from itself, which leaves the group without a
   * master.
   */
  public boolean replicatesFromItself(CoreAction action) {
    if (action instanceof CoreAction.MakeReplicaOf a) {
      return isSameServer(a.target(), a.master());
    } else if (action instanceof CoreAction.Follow a) {
      return isSameServer(a.target(), a.master());
    } else if (action instanceof CoreAction.StepDown a) {
      return isSameServer(a.target(), a.master());
    }
    return false;
  }

  private boolean isSameServer(Target.Redis target, NodeAddress master) {
    Group g = s.groups.get(target.master());
    WatchedNode n = g == null ? null : g.node(target.address());
    WatchedNode m = g == null ? null : g.node(g.known(s.names, master));
    return s.departures.aliases()
        && n != null
        && m != null
        && (n == m || !n.runId().isEmpty() && n.runId().equals(m.runId()));
  }
}
