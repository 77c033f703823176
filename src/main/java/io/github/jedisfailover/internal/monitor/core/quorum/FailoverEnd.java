package io.github.jedisfailover.internal.monitor.core.quorum;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Handover;
import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;

/** Ends the failover that this monitor leads, whether it has succeeded or not. */
@NullMarked
public final class FailoverEnd {
  private FailoverEnd() {}

  /**
   * Replies to the operator who requested the failover, resumes a paused master, and discards the
   * failover's state.
   *
   * @param master the master from now on
   * @param why the reason that the operator gets if the request has had no effect
   */
  public static void end(CoreState s, Group g, NodeAddress master, String why) {
    Handover h = g.failover().handover();
    answer(s, g, master, why);
    // A server has only one pause, and a later leader may rely on it. It expires by itself.
    boolean superseded = g.election.leaderEpoch() > g.failover().epoch;
    if (h != null && !h.steppedDown && h.refusal.isEmpty() && !superseded) {
      s.act(new CoreAction.ResumeWrites(h.master));
    }
    g.discardFailover();
  }

  /** Replies to the operator who requested the failover, if there is one. */
  public static void answer(CoreState s, Group g, NodeAddress master, String why) {
    boolean done =
        g.failover().wanted.map(master::equals).orElse(!master.equals(g.master().address()));
    String reason = master.equals(g.master().address()) ? AbortedSwitchover.reason(s, g, why) : why;
    OrderResult result =
        done ? new OrderResult.Done() : new OrderResult.Refused("ABORTED " + reason);
    g.failover().takeTicket().ifPresent(t -> s.act(new CoreAction.AnswerOperator(t, result)));
  }
}
