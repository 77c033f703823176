package io.github.jedisfailover.internal.monitor.core.watch;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.SeedList;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Moves a node to the new address of its host name, as when a pod or a container is replaced. The
 * process there inherits the node's membership. Votes and acknowledged writes belong to a run ID,
 * so it inherits neither.
 */
@NullMarked
public final class MoveRule {
  /** Redis reports its uptime in whole seconds, and can overstate it. */
  private static final long UPTIME_TOLERANCE_MILLIS = 1_500;

  private final CoreState s;
  private final InfoRule infos;

  public MoveRule(CoreState state, InfoRule infos) {
    this.s = state;
    this.infos = infos;
  }

  /** Called after each input that concerns the group, and after a promotion. */
  public void afterInput(Group g) {
    for (SeedList.Move move : g.seeds.moves()) {
      WatchedNode to = g.node(g.known(s.names, move.to()));
      if (to != null
          && to.link.up()
          && to.isKnownProcess()
          && g.seeds.resolves(move.name(), move.to())) {
        advance(g, move, g.node(g.known(s.names, move.from())), to);
      }
    }
  }

  /**
   * @param from {@code null} if the address was forgotten because another server has taken it
   */
  private void advance(Group g, SeedList.Move move, @Nullable WatchedNode from, WatchedNode to) {
    boolean vacated = from == null || isTaken(g, from);
    if (from != null && !vacated && haveOverlapped(from, to)) {
      to.process().markAsOtherNode(true);
    }
    boolean member = from == null || from.member() || from.named();
    boolean gone = from == null || vacated || from.isAbsent(s.now);
    // If another name leads to the previous address, the process there was never this node.
    if (member && gone && (!to.process().isOtherNode() || g.seeds.isResolved(move.from()))) {
      infos.discover(g, to.address());
    }
    // The master's name identifies its successor until a running master is accepted.
    WatchedNode master = g.node(g.currentMaster());
    boolean masterRuns =
        g.record().accepts(master.runId())
            && (to == master || master.infoAt() > to.process().since && master.link.answers());
    boolean examined = from == null || from.isKnownProcess() || from.isAbsent(s.now);
    if (examined && (to.member() || !member) && (masterRuns || from != master && to != master)) {
      g.seeds.complete(move);
      if (from == null || !runsAsRecorded(g, from) || !runsAsRecorded(g, to)) {
        g.record(
            g.record().without(List.of(move.from()))); // Another node may receive this address.
      }
      if (from != null) {
        retireIntermediateAddresses(g, from);
      }
      if (to.address().equals(move.name())) {
        s.act(new CoreAction.CutLink(to.target)); // It may be connected to the previous address.
      }
      to.process().markAsOtherNode(false);
      s.log(g, "Node " + move.name() + " has moved from " + move.from() + " to " + move.to());
      s.persist();
    }
  }

  /** An unlisted replica that came and went during the move may have been the same node. */
  private void retireIntermediateAddresses(Group g, WatchedNode from) {
    g.replicas.values().stream()
        .filter(r -> r.process().since > from.infoAt() && (!r.link.up() || r.isAbsent(s.now)))
        .map(WatchedNode::address)
        .filter(address -> !g.seeds.contains(address))
        .forEach(g.seeds::retire);
  }

  private static boolean runsAsRecorded(Group g, WatchedNode n) {
    return n.link.up()
        && (g.record().member(n.runId()).isPresent() || g.record().accepts(n.runId()));
  }

  /** Whether the process at the node's previous address is another node, or a foreign server. */
  private static boolean isTaken(Group g, WatchedNode from) {
    return g.seeds.isResolved(from.address())
        || (from == g.master() ? g.hasForeignMaster() : g.isOutsideSeeds(from));
  }

  /** An outdated DNS answer leads to a server that ran at the same time as the node. */
  private static boolean haveOverlapped(WatchedNode from, WatchedNode to) {
    long startedAt = to.infoAt() - to.info().data().startup().uptimeSeconds() * 1_000;
    return from != to
        && from.infoAt() > Math.min(to.process().since, startedAt + UPTIME_TOLERANCE_MILLIS);
  }
}
