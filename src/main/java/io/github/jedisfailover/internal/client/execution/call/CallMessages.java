package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.client.execution.failure.Causes;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Builds the messages of calls that fail without having been applied. */
@NullMarked
public final class CallMessages {
  private CallMessages() {}

  static String attempts(int made) {
    return made + (made == 1 ? " attempt" : " attempts");
  }

  /**
   * Builds the message for a call that needed the master and has used up its time or its attempts.
   *
   * @param obstacle why a write would not have been durable; null if it would
   * @param last the failure of the last attempt; null if there was none
   */
  public static String withoutMaster(
      CallContext context,
      String what,
      CandidateRounds rounds,
      @Nullable String obstacle,
      @Nullable RuntimeException last) {
    Lane master = rounds.round().master();
    String reason =
        master == null
            ? "no master is available"
            : "master " + master.pool().address() + " is unavailable";
    String text =
        context.messagePrefix()
            + what
            + " failed after "
            + rounds.spent()
            + " and was not applied: ";
    return text + (obstacle == null ? reason + outage(context, last) : obstacle);
  }

  /** The last failure, followed by what prevents a failover if that is known. */
  public static String outage(CallContext context, @Nullable RuntimeException last) {
    String obstacle = context.watch().failoverObstacle();
    return Causes.inParentheses(last) + (obstacle.isEmpty() ? "" : ". " + obstacle);
  }
}
