package io.github.jedisfailover.internal.monitor.core.watch;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import io.github.jedisfailover.internal.monitor.core.failover.FailoverFlow;
import io.github.jedisfailover.internal.monitor.core.quorum.Detection;
import io.github.jedisfailover.internal.monitor.core.settings.Period;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import org.jspecify.annotations.NullMarked;

/**
 * Enters and leaves TILT mode. After a long pause of its own, a monitor marks no node as down,
 * because its information is outdated. Sentinel stays in TILT for 30 s, so a suspended machine
 * blocks all its monitors for that long.
 *
 * <p>This monitor leaves TILT earlier, once every message from before the pause has arrived and a
 * majority of the monitors has confirmed its configuration since then. The pause does not count as
 * any node's silence, and an election won before it expires. Without a majority, the monitor stays
 * in TILT as long as Sentinel does.
 */
@NullMarked
public final class TiltRule {
  private final CoreState s;
  private final Detection detection;
  private final FailoverFlow flow;

  public TiltRule(CoreState state, Detection detection, FailoverFlow flow) {
    this.s = state;
    this.detection = detection;
    this.flow = flow;
  }

  /**
   * Called before each input, so that the first input after a pause cannot mark a node as down or
   * promote one.
   */
  public void notice(boolean tick) {
    long late = s.tickDueAt == NEVER ? 0 : s.now - s.tickDueAt;
    if (late + Times.TICK > s.period(Period.TILT_TRIGGER)) {
      enter(late);
    } else if (tick && late > Times.JITTER) {
      detection.discount(late);
    }
    if (tick) {
      restartPeriod();
    }
  }

  private void restartPeriod() {
    s.lastTick = s.now;
    s.tickDueAt = s.now + Times.TICK;
  }

  private void enter(long late) {
    s.tilt = true;
    s.tiltSince = s.now;
    restartPeriod();
    s.warn(null, "+tilt", "#tilt mode entered");
    if (s.departures.shortTilt()) {
      detection.discount(late);
      s.groups.values().forEach(flow::expire);
    }
  }

  public void endIfOver() {
    if (s.tilt && (s.now - s.tiltSince > s.period(Period.TILT) || isUpToDate())) {
      s.tilt = false;
      s.warn(null, "-tilt", "#tilt mode exited");
    }
  }

  private boolean isUpToDate() {
    return s.departures.shortTilt()
        && s.now - s.tiltSince >= Times.HELLO_DELAY_BOUND
        && s.groups.values().stream().allMatch(this::isUpToDate);
  }

  private boolean isUpToDate(Group g) {
    long agreeing =
        g.opinions.values().stream()
            .filter(o -> o.direct != null)
            .filter(o -> o.directAt >= s.tiltSince + Times.HELLO_DELAY_BOUND)
            .filter(o -> o.direct.configEpoch() <= g.configEpoch())
            .filter(o -> g.known(s.names, o.direct.master()).equals(g.currentMaster()))
            .count();
    return agreeing > 0 && 1 + agreeing >= s.majority(g);
  }
}
