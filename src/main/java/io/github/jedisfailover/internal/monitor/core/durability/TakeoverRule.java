package io.github.jedisfailover.internal.monitor.core.durability;

import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import org.jspecify.annotations.NullMarked;

/**
 * Ends a voter's wait for a leader that promotes no replica. With {@code copies}, a leader waits
 * without a timeout for replicas that it cannot use, although other voters may be able to use them.
 * A voter takes over at most once per failure, because the obstacle may affect every leader.
 */
@NullMarked
public final class TakeoverRule {
  private static final long WAIT_MILLIS = 5_000;

  private TakeoverRule() {}

  /** Called on each tick while the master is down and this monitor waits for another leader. */
  public static boolean takesOver(CoreState s, Group g) {
    // With 'whenUncertain: promote', the leader's wait has a timeout, which a takeover would
    // restart.
    boolean leaderWaits = g.countsCopies() && !g.settings.promotesUncertain();
    boolean able =
        s.departures.earlyRetry()
            && leaderWaits
            && !g.election.leader().equals(s.myId)
            && (DurabilityReadiness.reachesEnoughReplicas(s, g)
                || DurabilityReadiness.reachesAllMembers(s, g));
    if (!able) {
      g.election.recordUnableToLead(s.now);
    }
    long downSince = g.master().progress().downSince();
    long since = Math.max(downSince, Math.max(g.election.votedAt(), g.election.unableToLeadAt()));
    return s.now - since >= WAIT_MILLIS && g.election.claimTakeover(downSince);
  }
}
