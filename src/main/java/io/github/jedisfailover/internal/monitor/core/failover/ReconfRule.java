package io.github.jedisfailover.internal.monitor.core.failover;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.safety.ReplicaRule;
import io.github.jedisfailover.internal.monitor.core.settings.Period;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.FailoverAttempt.Reconf;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Group.Phase;
import io.github.jedisfailover.internal.monitor.core.state.Texts;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import java.util.Comparator;
import java.util.List;

/** Points the other replicas at the one that was promoted, {@code parallel-syncs} at a time. */
final class ReconfRule {
  private final CoreState s;

  ReconfRule(CoreState state) {
    this.s = state;
  }

  void advance(Group g) {
    List<WatchedNode> others =
        g.replicas.values().stream()
            .filter(r -> r.member() && r != g.failover().promoted() && isOurs(g, r) && isKnown(r))
            .sorted(Comparator.comparing(WatchedNode::address))
            .toList();
    if (hasLostPromoted(g)) {
      // It is judged as the master before anybody follows it.
      g.failover().enter(Phase.UPDATE_CONFIG, s.now);
      return;
    }
    others.forEach(r -> giveUpOnSilent(g, r));
    long running = others.stream().filter(g.failover()::isReconfiguring).count();
    for (WatchedNode r : others) {
      if (running >= g.settings.parallelSyncs()) {
        break;
      }
      if (mayPoint(g, r)) {
        point(g, r, "+slave-reconf-sent");
        running++;
      }
    }
    endReconfiguration(g, others);
  }

  /** A node that has not answered since it connected is left to {@link ReplicaRule}. */
  private boolean isOurs(Group g, WatchedNode r) {
    return !s.departures.provenDemotion()
        || r.isKnownProcess() && ReplicaRule.whyLeftAlone(s, g, r).isEmpty();
  }

  private boolean hasLostPromoted(Group g) {
    boolean restarted =
        s.departures.emptyMaster() && !g.failover().promoted().runId().equals(g.record().runId());
    return restarted || g.failover().wasPromotionUndone();
  }

  /** Before its first word it may be the promoted one, by another address. */
  private boolean isKnown(WatchedNode r) {
    return !s.departures.aliases() || r.info() != null;
  }

  private void giveUpOnSilent(Group g, WatchedNode r) {
    if (g.failover().reconf(r) == Reconf.SENT
        && s.now - g.failover().reconfSince(r) > s.period(Period.SLAVE_RECONF_TIMEOUT)) {
      s.notice(g, "-slave-reconf-sent-timeout", Texts.node(g, r));
      g.failover().reconfigure(r, Reconf.DONE, s.now);
    }
  }

  private void endReconfiguration(Group g, List<WatchedNode> others) {
    if (g.failover().promoted().sDown() && !s.departures.leavesDeadPromoted()) {
      return; // as Sentinel, which hangs here until it is back
    }
    if (g.failover().promoted().sDown()) {
      // Watch the new master as a master at once: Sentinel would hang here until it is back.
      g.failover().enter(Phase.UPDATE_CONFIG, s.now);
      return;
    }
    boolean outstanding =
        others.stream()
            .anyMatch(
                r -> g.failover().reconf(r) != Reconf.DONE && !r.sDown() && !mayHaveMoved(g, r));
    if (outstanding && s.now - g.failover().phaseSince() <= g.settings.failoverTimeoutMillis()) {
      return;
    }
    if (outstanding) {
      s.warn(g, "+failover-end-for-timeout", Texts.master(g));
      others.stream()
          .filter(r -> mayPoint(g, r))
          .forEach(r -> point(g, r, "+slave-reconf-sent-be"));
    }
    s.warn(g, "+failover-end", Texts.master(g));
    g.failover().enter(Phase.UPDATE_CONFIG, s.now);
  }

  /** A named node may never return at this address. {@link ReplicaRule} attaches it later. */
  private boolean mayHaveMoved(Group g, WatchedNode r) {
    return !r.link.up() && r.isAbsent(s.now) && g.seeds.bound().containsValue(r.address());
  }

  private boolean mayPoint(Group g, WatchedNode r) {
    return g.failover().reconf(r) == Reconf.NONE
        && r.link.up()
        && (!s.departures.emptyMaster() || g.failover().isChosenProcessConnected());
  }

  private void point(Group g, WatchedNode r, String event) {
    s.act(
        new CoreAction.MakeReplicaOf(
            r.target, s.names.shown(g.failover().promoted().address()), s.dismisses(r)));
    g.failover().reconfigure(r, Reconf.SENT, s.now);
    r.expectInfo(s.now);
    s.notice(g, event, Texts.node(g, r));
  }

  /** INFO of a replica that we re-point. */
  void noteProgress(Group g, WatchedNode r) {
    if (!g.promotionSeen() || r.reportsMaster() || r == g.failover().promoted()) {
      return;
    }
    if (g.failover().reconf(r) == Reconf.SENT
        && g.failover().promoted().address().equals(r.reportedMaster())) {
      g.failover().reconfigure(r, Reconf.IN_PROGRESS, s.now);
      s.notice(g, "+slave-reconf-inprog", Texts.node(g, r));
    }
    if (g.failover().reconf(r) == Reconf.IN_PROGRESS && r.info().linkUp()) {
      g.failover().reconfigure(r, Reconf.DONE, s.now);
      s.notice(g, "+slave-reconf-done", Texts.node(g, r));
    }
  }

  /** Whether the next INFO of this node tells how far it is, or that it leads no more. */
  boolean awaits(Group g, WatchedNode r) {
    return g.failover().phase() == Phase.RECONF_SLAVES
        && (r == g.failover().promoted() || g.failover().isReconfiguring(r));
  }
}
