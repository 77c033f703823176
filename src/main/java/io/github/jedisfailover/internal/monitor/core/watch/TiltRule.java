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
 * TILT: after a long stall of its own a monitor judges nobody, since what it knows is old. Sentinel
 * stays in it for 30 s, and so do all voters of a machine that stood still.
 *
 * <p>Here it ends once nothing old is left: every message from before the stall has arrived, and a
 * majority of the voters, heard since then, tells the configuration that this one knows. The stall
 * counts as nobody's silence, and what it was elected for before has expired. Alone, it stays in
 * TILT for as long as Sentinel.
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

  /** Whatever comes first after a pause must find us in TILT: nothing may be judged or promoted. */
  public void notice(boolean tick) {
    long gap = s.lastTick == NEVER ? 0 : s.now - s.lastTick;
    long late = gap - Times.TICK;
    if (gap > s.period(Period.TILT_TRIGGER)) {
      enter(late);
    } else if (tick && late > Times.JITTER) {
      detection.discount(late);
    }
    if (tick) {
      s.lastTick = s.now;
    }
  }

  private void enter(long late) {
    s.tilt = true;
    s.tiltSince = s.now;
    s.lastTick = s.now;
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
