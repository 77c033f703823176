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
 * Opens a new epoch in which the same master goes on. Where copies are counted, nobody agrees that
 * a replica copies the master once there was a vote for a later leader: that one may be about to
 * promote another. If it has given up, or is gone, the master's replicas are left without one.
 */
@NullMarked
public final class EpochRenewalRule {
  private final CoreState s;
  private final Election election;
  private final HelloRule hellos;
  private final QuorumPromotionRule witnesses;

  public EpochRenewalRule(
      CoreState state, Election election, HelloRule hellos, QuorumPromotionRule witnesses) {
    this.s = state;
    this.election = election;
    this.hellos = hellos;
    this.witnesses = witnesses;
  }

  /** With each tick, while no failover is going on here. */
  public void look(Group g) {
    long since = g.attachments().refusedSince;
    if (g.settings.copies() == 0 || since == Times.NEVER || g.failingOver()) {
      return;
    }
    boolean may = s.remembers && !s.diskFails && !s.tilt && election.mayStand();
    boolean well =
        !g.master().sDown() && !g.isHeld(s.departures) && g.masterLooksSane(s.now, s.periods);
    if (!may || !well) {
      return;
    }
    long turn = s.turn(g, s.rank(g)) * Times.SPLIT_RETRY;
    if (s.now - since >= Times.ROLE_TOLD + turn && s.now >= g.election.standAt()) {
      g.attachments().refusedSince = Times.NEVER;
      election.standForRenewal(g);
    }
  }

  /** This voter leads, and there is no reason to replace the master. */
  void keepMaster(Group g) {
    g.renew(g.failover().epoch);
    FailoverEnd.end(s, g, g.master().address(), "because the master is back");
    g.election.endBackoff();
    s.persist();
    s.log(
        "%s remains the master of %s, and its replicas replicate from it again (epoch %s)"
            .formatted(g.master().address(), g.name(), g.configEpoch()));
    hellos.sayNow(g);
  }

  /** Whether a majority has elected this voter, and knows no later master. */
  boolean mayKeep(Group g) {
    return election.stillOurs(g) && witnesses.heardMajority(g);
  }
}
