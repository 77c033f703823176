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
  /** How long the promoted node may be silent, and how long a last synchronization is awaited. */
  private static final long PATIENCE_MILLIS = 1_000;

  private final CoreState s;

  ReconfRule(CoreState state) {
    this.s = state;
  }

  void advance(Group g) {
    List<WatchedNode> others =
        g.replicas.values().stream()
            .filter(r -> r.member() && r != g.failover().promoted() && isOurs(g, r) && isKnown(r))
            .sorted(order(g))
            .toList();
    if (hasLostPromoted(g) || mayHaveFailed(g)) {
      // It is judged as the master before anybody follows it.
      g.failover().enter(Phase.UPDATE_CONFIG, s.now);
      return;
    }
    others.forEach(r -> giveUpOnSilent(g, r));
    long running = others.stream().filter(r -> countsAsRunning(g, r)).count();
    for (WatchedNode r : others) {
      if (running >= g.settings.parallelSyncs()) {
        break;
      }
      if (mayPoint(g, r)) {
        point(g, r, "+slave-reconf-sent");
        running += countsAsRunning(g, r) ? 1 : 0;
      }
    }
    endReconfiguration(g, others);
  }

  /** With {@code copies}, a silent replica must not delay the others, because writes need them. */
  private boolean countsAsRunning(Group g, WatchedNode r) {
    return g.failover().isReconfiguring(r) && !(g.countsCopies() && r.isAbsent(s.now));
  }

  /**
   * With {@code copies}, writes wait for the first replicas. Those with the highest offsets are the
   * least likely to need a full resynchronization.
   */
  private static Comparator<WatchedNode> order(Group g) {
    return Comparator.<WatchedNode>comparingLong(
            r -> g.countsCopies() && r.info() != null ? -r.info().data().offset() : 0)
        .thenComparing(WatchedNode::address);
  }

  /**
   * The rules for a failed master apply to the promoted node only after the failover, so the first
   * sign of trouble ends it. {@link ReplicaRule} attaches the remaining replicas.
   */
  private boolean mayHaveFailed(Group g) {
    WatchedNode promoted = g.failover().promoted();
    long heardAt = Math.max(promoted.infoAt(), g.failover().phaseSince());
    boolean silent = s.repliesReadAt() - heardAt > PATIENCE_MILLIS;
    return s.departures.leavesDeadPromoted() && (!promoted.link.up() || silent);
  }

  /**
   * A synchronization can take minutes, and is awaited only to start the next one. A monitor among
   * Sentinels keeps their sequence of events.
   */
  private boolean awaitsOnlySynchronization(Group g, List<WatchedNode> outstanding) {
    return s.departures.leavesDeadPromoted()
        && !s.discovers
        && s.now - g.failover().phaseSince() > PATIENCE_MILLIS
        && outstanding.stream().allMatch(r -> g.failover().reconf(r) == Reconf.IN_PROGRESS);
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
    List<WatchedNode> unfinished =
        others.stream()
            .filter(r -> g.failover().reconf(r) != Reconf.DONE && !r.sDown() && !mayHaveMoved(g, r))
            .toList();
    boolean outstanding = !unfinished.isEmpty() && !awaitsOnlySynchronization(g, unfinished);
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
