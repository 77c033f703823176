package io.github.jedisfailover.internal.monitor.core.failover;

import io.github.jedisfailover.internal.monitor.core.durability.QuorumPromotionRule;
import io.github.jedisfailover.internal.monitor.core.quorum.Election;
import io.github.jedisfailover.internal.monitor.core.quorum.FailoverEnd;
import io.github.jedisfailover.internal.monitor.core.quorum.HelloRule;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import org.jspecify.annotations.NullMarked;

/**
 * Starts a new epoch in which the same master continues. With {@code copies}, no monitor lets a
 * replica attach to the master after voting for a later leader, because that leader may be about to
 * promote another node. If the leader has aborted or failed, the replicas would stay detached
 * without a new epoch.
 */
@NullMarked
public final class EpochRenewalRule {
  private final CoreState s;
  private final Election election;
  private final HelloRule hellos;
  private final QuorumPromotionRule promotion;

  public EpochRenewalRule(
      CoreState state, Election election, HelloRule hellos, QuorumPromotionRule promotion) {
    this.s = state;
    this.election = election;
    this.hellos = hellos;
    this.promotion = promotion;
  }

  /** Called on each tick. It does nothing while this monitor leads a failover. */
  public void onTick(Group g) {
    long since = g.attachments().refusedSince;
    if (g.settings.copies() == 0 || since == Times.NEVER || g.failingOver()) {
      return;
    }
    boolean mayStand = s.remembers && !s.diskFails && !s.tilt && election.mayStand();
    boolean healthy =
        !g.master().sDown() && !g.isHeld(s.departures) && g.masterLooksSane(s.now, s.periods);
    if (!mayStand || !healthy) {
      return;
    }
    long turn = s.turn(g, s.rank(g)) * Times.SPLIT_RETRY;
    // A candidate that has just got this monitor's vote needs time to announce its epoch.
    long waited = s.now - Math.max(since, g.election.backoffSince());
    if (waited >= Times.ROLE_TOLD + turn && s.now >= g.election.standAt()) {
      g.attachments().refusedSince = Times.NEVER;
      election.standForRenewal(g);
    }
  }

  /** Called when this monitor is the leader and has no reason to replace the master. */
  void keepMaster(Group g) {
    g.renew(g.failover().epoch);
    FailoverEnd.end(
        s, g, g.master().address(), "because the master is back", AbortCause.MASTER_IS_BACK.text());
    g.election.endBackoff();
    s.persist();
    s.log(
        g,
        "%s remains the master, and its replicas replicate from it again (epoch %s)"
            .formatted(g.master().address(), g.configEpoch()));
    hellos.sayNow(g);
  }

  /** Whether a majority has elected this monitor and knows no later master. */
  boolean mayKeep(Group g) {
    return election.stillOurs(g) && promotion.hasMajorityReported(g);
  }
}
