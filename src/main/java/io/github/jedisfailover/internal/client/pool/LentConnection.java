package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.client.pool.connection.KnownScripts;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.connection.Resp3PairReplies;
import io.github.jedisfailover.internal.client.pool.connection.WriteCheck;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;

/** What whoever has borrowed a connection from a {@link NodePool} can ask of it beside Jedis. */
@NullMarked
public final class LentConnection {
  private LentConnection() {}

  /** The pool that lent a connection, if a node's pool did. */
  public static Optional<NodePool> lenderOf(Connection lent) {
    return lent instanceof NodeConnection connection
            && connection.home() instanceof NodeConnectionPool pool
        ? Optional.of(pool.owner())
        : Optional.empty();
  }

  /**
   * Runs a command between questions in the same packet; {@link #answerOn} and {@link
   * #lastAnswerOn} tell what was answered.
   *
   * @param lent a connection that this pool lent
   * @param before {@code null} for none
   * @param patienceMillis longest wait for its answer, 0 for the usual time-out
   * @param after {@code null} for none
   */
  public static <T> T executeBetween(
      Connection lent,
      CommandArguments before,
      int patienceMillis,
      CommandObject<T> command,
      CommandArguments after) {
    return ((NodeConnection) lent)
        .questions()
        .executeBetween(before, patienceMillis, command, after);
  }

  /** What a connection would return for this reply. */
  public static <T> T build(CommandObject<T> command, Object reply) {
    return Resp3PairReplies.of(command).getBuilder().build(reply);
  }

  /** Sends a question of ours among a batch of commands. */
  public static void ask(Connection lent, CommandArguments question) {
    ((NodeConnection) lent).ask(question);
  }

  /**
   * The answer to what was asked, when it is its turn.
   *
   * @param millis longest wait, 0 for the usual time-out
   * @return an exception if it was refused
   */
  public static Object answerWithin(Connection lent, int millis) {
    return ((NodeConnection) lent).questions().answerWithin(millis);
  }

  /**
   * As {@link #answerWithin}, of a question that may take longer than others.
   *
   * @param millis longest wait
   */
  public static Object answerIn(Connection lent, int millis) {
    return ((NodeConnection) lent).questions().answerIn(millis);
  }

  /**
   * Has the writes on a connection looked after by their caller, until it is given back.
   *
   * @param check {@code null} for nobody
   */
  public static void check(Connection lent, WriteCheck check) {
    if (lent instanceof NodeConnection connection) {
      connection.checkedBy(check, false);
    }
  }

  /** The same for a holder that knows nothing of it: what he must not have is thrown. */
  public static void checkedBy(Connection lent, WriteCheck check) {
    if (lent instanceof NodeConnection connection) {
      connection.checkedBy(check, true);
    }
  }

  /** The application sends commands of its own on it, until it is given back. */
  public static Connection held(Connection lent) {
    if (lent instanceof NodeConnection connection) {
      connection.held();
    }
    return lent;
  }

  /** For a holder that may not look at each reply: until the connection is given back. */
  public static Connection followedBy(Connection lent, PipelineReplay next) {
    if (lent instanceof NodeConnection connection) {
      NodePool master = lenderOf(lent).orElseThrow();
      connection.followedBy((commands, replies) -> next.run(master, commands, replies));
    }
    return lent;
  }

  /**
   * Waits no longer than this for an answer, until the connection is given back.
   *
   * @param millis 0 for the usual time-out
   */
  public static void limit(Connection lent, int millis) {
    if (millis > 0) {
      ((NodeConnection) lent).limit(millis);
    }
  }

  /**
   * A call for the master is under way on it, until the connection is given back.
   *
   * @param sinceNanos when it began; 0 for none
   */
  public static void writes(Connection lent, long sinceNanos) {
    if (lent instanceof NodeConnection connection) {
      connection.writingSince(sinceNanos);
    }
  }

  /**
   * Which history the data at its other end have: what {@link #noteHistory} was told.
   *
   * @return {@code null} if nothing
   */
  public static String historyOn(Connection lent) {
    return ((NodeConnection) lent).server().history();
  }

  /** For all who borrow it later. */
  public static void noteHistory(Connection lent, String history) {
    ((NodeConnection) lent).server().history(history);
  }

  /** Which scripts its server knows. */
  public static KnownScripts scriptsAt(Connection lent) {
    return ((NodeConnection) lent).scripts();
  }

  /** Whether the last command on it has its reply. */
  public static boolean hasReplied(Connection lent) {
    return lent instanceof NodeConnection connection && connection.hasReplied();
  }

  /** {@code null} if there was no answer, an exception if the question was refused. */
  public static Object answerOn(Connection lent) {
    return ((NodeConnection) lent).questions().firstAnswer();
  }

  /** The same of the question after the command. */
  public static Object lastAnswerOn(Connection lent) {
    return ((NodeConnection) lent).questions().lastAnswer();
  }

  /**
   * Whether the connection was open at this moment: then the process at its other end is the one
   * that answered on any other connection since.
   *
   * @param lent a connection that this pool lent
   */
  public static boolean wasOpenAt(Connection lent, long nanos) {
    return lent instanceof NodeConnection connection && connection.openedNanos() - nanos <= 0;
  }
}
