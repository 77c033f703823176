package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.ReplicaUnavailableException;
import io.github.jedisfailover.internal.client.execution.durability.DurabilityGuard;
import io.github.jedisfailover.internal.client.execution.durability.Obstacle;
import io.github.jedisfailover.internal.client.execution.failure.Causes;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.routing.CommandIntent;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisException;

/** Builds the exceptions of calls that fail without having been applied. */
@NullMarked
public final class CallMessages {
  private CallMessages() {}

  /**
   * Builds the exception for a command that has used up its time or its attempts.
   *
   * @param obstacle why a write would not have been durable; null if it would
   * @param last the failure of the last attempt; null if there was none
   */
  public static JedisException unavailable(
      CallContext context,
      String what,
      CandidateRounds rounds,
      @Nullable Obstacle obstacle,
      @Nullable RuntimeException last) {
    if (rounds.refusal() != null) {
      return rounds.refusal();
    }
    boolean master =
        rounds.intent() == CommandIntent.MASTER_ONLY || !context.routes().policy().allowsReplica();
    String reason =
        rounds.isClosedByServers()
            ? ": the server closes the connection instead of replying. If the reply is large, check maxmemory-clients and client-output-buffer-limit"
            : master
                ? withoutMaster(context, rounds, obstacle, last)
                : withoutNode(context, rounds, last);
    return of(
        master, context.messagePrefix() + what + " failed after " + rounds.spent() + reason, last);
  }

  /** Builds the exception for a borrower that has found no node. */
  public static JedisException noConnection(
      CallContext context,
      boolean master,
      String node,
      String spent,
      @Nullable RuntimeException last) {
    String cause = master ? outage(context, last) : Causes.inParentheses(last);
    return of(
        master,
        context.messagePrefix()
            + "no connection to a "
            + (master ? "master" : node)
            + " within "
            + spent
            + cause,
        last);
  }

  private static JedisException of(boolean master, String text, @Nullable RuntimeException cause) {
    return master
        ? new MasterUnavailableException(text, cause)
        : new ReplicaUnavailableException(text, cause);
  }

  private static String withoutNode(
      CallContext context, CandidateRounds rounds, @Nullable RuntimeException last) {
    if (rounds.mayStillRun()) {
      return ": the read timed out. It is not retried on another node because it may still be running";
    }
    int left = rounds.round().candidates(rounds.intent());
    if (left == 0 && rounds.round().master() == null) {
      return ": no node is available for the read" + outage(context, last);
    }
    return ": no node served the read"
        + (left == 0 ? outage(context, last) : Causes.inParentheses(last))
        + ". Read policy "
        + context.routes().policy()
        + " allows "
        + left
        + (left == 1 ? " node" : " nodes")
        + (rounds.hasSkippedStaleNode()
            ? ". Nodes that are not known to have caught up were skipped"
            : "");
  }

  private static String withoutMaster(
      CallContext context,
      CandidateRounds rounds,
      @Nullable Obstacle obstacle,
      @Nullable RuntimeException last) {
    Lane master = rounds.round().master();
    String reason =
        master == null
            ? "no master is available"
            : "master " + master.pool().address() + " is unavailable";
    return " and was not applied: "
        + (obstacle == null || DurabilityGuard.isMasterDown(rounds.round())
            ? reason + outage(context, last)
            : obstacle.text());
  }

  /** The last failure, followed by what prevents a failover if that is known. */
  public static String outage(CallContext context, @Nullable RuntimeException last) {
    String obstacle = context.watch().failoverObstacle();
    return Causes.inParentheses(last) + (obstacle.isEmpty() ? "" : ". " + obstacle);
  }
}
