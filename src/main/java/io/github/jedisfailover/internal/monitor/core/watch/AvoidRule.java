package io.github.jedisfailover.internal.monitor.core.watch;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.monitor.core.decision.ReplicaSigns;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.JudgedErrors;
import io.github.jedisfailover.internal.monitor.core.safety.AddressAliasRule;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Passes the {@code INFO} replies to each node's {@link ReplicaSigns}. The verdicts direct reads
 * and order the candidates, but never prevent a failover.
 */
@NullMarked
public final class AvoidRule {
  private final CoreState s;
  private final AddressAliasRule aliases;

  public AvoidRule(CoreState state, AddressAliasRule aliases) {
    this.s = state;
    this.aliases = aliases;
  }

  /** Returns the verdicts about these nodes. */
  public static Map<NodeAddress, AvoidReason> verdicts(CoreState s, Group g, List<NodeView> nodes) {
    Map<NodeAddress, AvoidReason> verdicts = new HashMap<>();
    for (NodeView node : nodes) {
      ReplicaSigns signs = g.signs.get(node.address());
      AvoidReason reason = signs == null ? null : signs.verdict(node.role()).orElse(null);
      // A leader's verdicts reach clients with other seeds, so each of them makes this exception.
      boolean wanted =
          reason == AvoidReason.HIDDEN && !s.elected && g.seeds.contains(node.address());
      if (reason != null && !wanted) {
        verdicts.put(node.address(), reason);
      }
    }
    return verdicts;
  }

  /** Returns the counters from which the next leader continues. */
  public static Map<NodeAddress, JudgedErrors> judgedErrors(Group g) {
    Map<NodeAddress, JudgedErrors> judged = new HashMap<>();
    g.signs.forEach((node, signs) -> signs.judgedErrors().ifPresent(j -> judged.put(node, j)));
    return judged;
  }

  /** Continues with the verdicts and the counters of the previous leader. */
  public static void inherit(
      Group g, Map<NodeAddress, AvoidReason> verdicts, Map<NodeAddress, JudgedErrors> judged) {
    judged.forEach((node, counters) -> signs(g, node).inherit(counters));
    verdicts.forEach((node, reason) -> signs(g, node).inherit(reason));
  }

  /**
   * Takes another voter's verdicts, which a voter that has started later cannot reach itself. Its
   * own reading of 0 takes precedence, or the voters would renew each other's outdated verdicts.
   */
  public void onReply(Group g, CoreInput.DoubtsTold reply) {
    for (NodeAddress replica : reply.reply().diverged()) {
      ReplicaSigns signs = signs(g, g.known(s.names, replica));
      if (!signs.hasNoErrors()) {
        signs.inherit(AvoidReason.DIVERGED);
      }
    }
  }

  private static ReplicaSigns signs(Group g, NodeAddress node) {
    return g.signs.computeIfAbsent(node, any -> new ReplicaSigns());
  }

  /** Called after {@link InfoRule} has read the reply. */
  public void read(Group g, CoreInput.InfoRead reply) {
    WatchedNode n = g.node(reply.target().address());
    if (n == null) {
      return;
    }
    ReplicaSigns signs = signs(g, n.address());
    signs.read(reply.info());
    long askedAt = n.infoAnswered(reply.number());
    if (askedAt != Times.NEVER) {
      signs.readClock(reply.info(), askedAt, s.now);
    }
    if (n != g.master()) {
      signs.compareClock(signs(g, g.master().address()));
      signs.compareErrors(signs(g, g.master().address()), false);
      return;
    }
    g.signs.keySet().removeIf(address -> g.node(address) == null);
    Map<NodeAddress, Long> listed = acknowledged(g, reply.info());
    for (WatchedNode r : g.replicas.values()) {
      signs(g, r.address()).compareClock(signs);
      signs(g, r.address()).compareErrors(signs, reply.number() != 0);
      readProgress(g, r, listed, reply.info().offset());
    }
  }

  /** A replica that has reconnected can be listed twice, until its former link times out. */
  private Map<NodeAddress, Long> acknowledged(Group g, InfoReport master) {
    Map<NodeAddress, Long> offsets = new HashMap<>();
    for (int i = 0; i < master.replicas().size(); i++) {
      NodeAddress listed = aliases.resolveLoopback(g, g.master(), master.replicas().get(i));
      offsets.merge(g.known(s.names, listed), master.signs().acknowledgedBy(i), Math::max);
    }
    return offsets;
  }

  /**
   * A replica that seems to have stalled is queried for its own offset. A busy one acknowledges
   * less often than once a second, and the master may list it under an address that NAT has
   * translated.
   */
  private void readProgress(
      Group g, WatchedNode r, Map<NodeAddress, Long> listed, long masterOffset) {
    ReplicaSigns signs = signs(g, r.address());
    long acknowledged = listed.getOrDefault(r.address(), 0L);
    boolean linked = r.member() && r.link.up() && r.follows(g.master().address());
    if (!g.isMasterInUse() || !linked || acknowledged < 0) {
      signs.awaitLink();
    } else if (signs.readOffset(Math.max(acknowledged, r.info().offset()), masterOffset, s.now)
        && !r.awaitsInfo()) {
      s.askInfoSoon(r);
    }
  }
}
