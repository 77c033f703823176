package io.github.jedisfailover.internal.monitor.core.quorum;

import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Handover;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import org.jspecify.annotations.NullMarked;

/**
 * Explains an aborted switchover. Sentinel's events blame the replica, so an operator would assume
 * that the master still accepts writes.
 */
@NullMarked
final class AbortedSwitchover {
  private AbortedSwitchover() {}

  /** Returns the event, followed by the state of the master if that has failed. */
  static String reason(CoreState s, Group g, String event) {
    String trouble = trouble(s, g);
    return trouble.isEmpty()
        ? event
        : "%s. The master %s %s. Writes block until it recovers or is replaced. Check its log"
            .formatted(event, g.master().address(), trouble);
  }

  /** A crashing server keeps its sockets open while it writes its crash report. */
  private static String trouble(CoreState s, Group g) {
    String known = MasterDownReason.of(s, g);
    Handover h = g.failover().handover();
    if (!known.isEmpty() || h == null || s.now <= h.orderUntil) {
      return known;
    }
    boolean unanswered =
        h.offset == Times.NEVER && h.refusal.isEmpty()
            || h.stepDownAskedAt != Times.NEVER && !h.stays && !h.steppedDown;
    return unanswered ? "does not answer" : "";
  }
}
