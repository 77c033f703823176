package io.github.jedisfailover.internal.monitor.core.quorum;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.FailoverAttempt.Trigger;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Handover;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.OptionalLong;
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
   * @param code what follows {@code ABORTED} in the reply if the request has had no effect. Scripts
   *     may compare it
   * @param cause the sentence that follows the code, and that is logged
   */
  public static void end(CoreState s, Group g, NodeAddress master, String code, String cause) {
    Handover h = g.failover().handover();
    answer(s, g, master, code, cause);
    // A server has only one pause, and a later leader may rely on it. It expires by itself.
    boolean superseded = g.election.leaderEpoch() > g.failover().epoch;
    if (h != null && !h.steppedDown && h.refusal.isEmpty() && !superseded) {
      s.act(new CoreAction.ResumeWrites(h.master));
    }
    g.discardFailover();
  }

  /** Ends the failover, if one is in progress, because the group has a newer configuration. */
  static void adopt(CoreState s, Group g, NodeAddress master) {
    String cause = "A later election has chosen " + master + " as the master";
    end(s, g, master, "by a newer configuration", cause);
  }

  /** Replies to the operator as soon as the promotion is final. */
  public static void promoted(CoreState s, Group g, NodeAddress master) {
    String cause = "The master failed meanwhile, and the failover has promoted " + master;
    answer(s, g, master, "by a failover", cause);
  }

  private static void answer(CoreState s, Group g, NodeAddress master, String code, String cause) {
    OptionalLong ticket = g.failover().takeTicket();
    boolean done =
        g.failover().wanted.map(master::equals).orElse(!master.equals(g.master().address()));
    OrderResult result = new OrderResult.Done();
    if (!done) {
      boolean stays = master.equals(g.master().address());
      String text = stays ? AbortedSwitchover.reason(s, g, cause) : cause;
      result = new OrderResult.Refused("ABORTED " + code + ". " + text);
      log(s, g, ticket.isPresent(), text);
    }
    if (ticket.isPresent()) {
      s.act(new CoreAction.AnswerOperator(ticket.getAsLong(), result));
    }
  }

  /**
   * Only an operator's request is worth a warning. Several monitors may start a switchover by
   * themselves, and all but one then abort it.
   */
  private static void log(CoreState s, Group g, boolean awaited, String text) {
    Trigger trigger = g.failover().trigger;
    if (trigger == Trigger.FAILURE || g.promotionSeen() && !awaited) {
      return;
    }
    String subject = trigger == Trigger.COMMAND ? "The requested failover" : "The switchover";
    String line = subject + " was aborted. " + text;
    if (awaited || trigger == Trigger.COMMAND) {
      s.logWarning(g, line);
    } else {
      s.log(g, line);
    }
  }
}
