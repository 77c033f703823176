package io.github.jedisfailover.internal.monitor.core.failover;

import io.github.jedisfailover.internal.monitor.core.durability.CaughtUpRule;
import io.github.jedisfailover.internal.monitor.core.safety.MasterRule;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.FailoverAttempt;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Switches over to the preferred replica after a failover that promoted another one. A failover
 * takes the replica that is ahead, whatever its priority.
 */
@NullMarked
public final class PrioritySwitchoverRule {
  /** The delay after a failover, so that clients are not moved twice in quick succession. */
  private static final long DELAY_MILLIS = 5_000;

  private final CoreState s;
  private final FailoverFlow flow;
  private final MasterRule masters;
  private final SwitchoverNoticeRule notice;

  public PrioritySwitchoverRule(
      CoreState state, FailoverFlow flow, MasterRule masters, SwitchoverNoticeRule notice) {
    this.s = state;
    this.flow = flow;
    this.masters = masters;
    this.notice = notice;
  }

  /** Whether an intact member is preferred to a node with this priority. */
  static boolean hasPreferred(Group g, int priority) {
    return g.replicas.values().stream().anyMatch(r -> isPreferred(r, priority) && !g.isDiverged(r));
  }

  private static boolean isPreferred(WatchedNode r, int priority) {
    boolean known = r.member() && r.usable() && r.info() != null && !r.info().master();
    return known && r.info().priority() != 0 && (priority == 0 || r.info().priority() < priority);
  }

  /** Called on each tick. Only the monitor that led the failover acts, and it tries once. */
  public void onTick(Group g) {
    int priority = g.term().promotedPriority();
    if (priority < 0 || s.now - g.term().switchedAt < DELAY_MILLIS || !s.departures.handover()) {
      return;
    }
    boolean stable = g.isMasterInUse() && g.masterLooksSane(s.now, s.periods) && !s.tilt;
    boolean caughtUp =
        g.replicas.values().stream()
            .filter(r -> r.member() && r.usable())
            .noneMatch(r -> CaughtUpRule.isAwaited(g, r));
    Optional<WatchedNode> next =
        masters
            .candidate(g, Optional.empty())
            .filter(r -> r.takesWritesAsMaster() && !g.isDiverged(r))
            .filter(r -> isPreferred(r, priority) && r.follows(g.master().address()));
    if (stable && !s.paused && caughtUp && next.isPresent() && notice.mayBegin(g)) {
      g.term().endPreference();
      flow.force(g, FailoverAttempt.Trigger.SWITCHOVER, next.map(WatchedNode::address));
    }
  }
}
