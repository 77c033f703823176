package io.github.jedisfailover.internal.monitor.core.quorum;

import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Handover;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import org.jspecify.annotations.NullMarked;

/**
 * Adds the state of the master to the cause of an aborted switchover. An operator would otherwise
 * assume that the master still accepts writes.
 */
@NullMarked
final class AbortedSwitchover {
  private AbortedSwitchover() {}

  /**
   * Returns the cause, followed by the state of the master if that has failed or may have.
   *
   * <p>A late reply or a closed connection does not prove a failure. This monitor may be starved of
   * CPU, and the next leader of node election closes the connections of its predecessor.
   */
  static String reason(CoreState s, Group g, String cause) {
    String trouble = MasterDownReason.of(s, g);
    boolean down = g.master().sDown() || g.term().isGone();
    if (!trouble.isEmpty() && (down || !trouble.startsWith(MasterDownReason.NO_ANSWER))) {
      return "%s. The master %s %s. Writes block until it recovers or is replaced. Check its log"
          .formatted(cause, g.master().address(), trouble);
    }
    return trouble.isEmpty() && !owesReply(s, g)
        ? cause
        : cause + ". Check the master. If it has failed, writes block until it is replaced";
  }

  /** A crashing server keeps its sockets open while it writes its crash report. */
  private static boolean owesReply(CoreState s, Group g) {
    Handover h = g.failover().handover();
    return h != null
        && s.now > h.orderUntil
        && (h.offset == Times.NEVER && h.refusal.isEmpty()
            || h.stepDownAskedAt != Times.NEVER && !h.stays && !h.steppedDown);
  }
}
