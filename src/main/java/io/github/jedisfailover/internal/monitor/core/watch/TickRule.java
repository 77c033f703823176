package io.github.jedisfailover.internal.monitor.core.watch;

import io.github.jedisfailover.internal.monitor.core.decision.MasterTable;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import org.jspecify.annotations.NullMarked;

/**
 * Decides when an elected monitor needs its next tick. In a healthy group, it sleeps until the
 * master's next {@code PING} or {@code INFO} is due, so it detects the master's failure no later
 * than with constant ticks.
 */
@NullMarked
public final class TickRule {
  /** Bounds the delay of the other timers of a healthy group, which need no precision. */
  private static final long LONGEST_SLEEP_MILLIS = 300;

  private final CoreState s;
  private final LinkRule links;
  private final InfoRule infos;

  public TickRule(CoreState state, LinkRule links, InfoRule infos) {
    this.s = state;
    this.links = links;
    this.infos = infos;
  }

  /** A tick that is already due keeps its time, because {@link TiltRule} measures its delay. */
  public void afterInput() {
    if (s.now >= s.tickDueAt) {
      return;
    }
    long next = s.lastTick + LONGEST_SLEEP_MILLIS;
    for (Group g : s.groups.values()) {
      next = Math.min(next, isHealthy(g) ? nextRequestAt(g) : s.now);
    }
    s.tickDueAt = Math.max(next, Math.max(s.now, s.lastTick + Times.TICK));
  }

  private long nextRequestAt(Group g) {
    return Math.min(
        g.master().link.lastPong() + links.masterPingPeriod(g), infos.dueAt(g, g.master()));
  }

  private boolean isHealthy(Group g) {
    for (WatchedNode n : g.nodes()) {
      if (!n.link.answers() || n.sDown() || !infos.isRoutine(g, n)) {
        return false;
      }
    }
    return !s.tilt
        && !g.failingOver()
        && !g.isSwitchoverAnnounced(s.now)
        && g.dismissals.isEmpty()
        && g.term().decision().row() == MasterTable.Row.UNCHANGED;
  }
}
