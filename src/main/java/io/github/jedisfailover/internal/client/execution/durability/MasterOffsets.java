package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.lag.Position;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.probe.ReplicationInfo;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * How far a master has come, asked in passing: by its offset the next master shows which writes it
 * has. The history is asked once per connection, since {@code ROLE} costs the server half of what
 * {@code INFO} does. Thread-safe.
 */
@NullMarked
final class MasterOffsets {
  private static final CommandArguments ROLE = new CommandArguments(Command.ROLE);

  /** Instead of a history, if the user may not ask for it. */
  private static final String NOT_TOLD = "";

  private volatile Position latest; // null before the first answer
  private volatile boolean roleDenied;

  /**
   * Sends the question, if it may be answered.
   *
   * @return what was sent, for {@link #answer}; {@code null} if nothing was
   */
  CommandArguments ask(NodeConnection lent) {
    if (NOT_TOLD.equals(lent.server().history())) {
      return null;
    }
    // A master can get a new replication ID while its connections stay open.
    CommandArguments question =
        roleDenied || latest(lent) == null ? ReplicationInfo.QUESTION : ROLE;
    lent.ask(question);
    return question;
  }

  /**
   * Where the master was when its turn came.
   *
   * @return {@code null} if it does not tell
   */
  Position answer(NodeConnection lent, CommandArguments asked) {
    if (asked == null) {
      return null;
    }
    Object answer = lent.questions().answerWithin(0);
    if (answer instanceof JedisDataException error) {
      if (!FailureClassifier.isRefusal(error.getMessage())) {
        denied(lent, asked);
      }
      return null;
    }
    if (asked != ROLE) {
      return ReplicationInfo.read(answer).map(said -> position(lent, said)).orElse(null);
    }
    if (answer instanceof List<?> role && role.get(1) instanceof Long offset) {
      Position told = new Position(lent.server().history(), offset);
      hear(told);
      return told;
    }
    return null;
  }

  private void denied(NodeConnection lent, CommandArguments asked) {
    if (asked == ROLE) {
      roleDenied = true;
    } else {
      lent.server().history(NOT_TOLD);
    }
  }

  /** Asks a node that was demoted where its own writes ended; {@code ROLE} does not tell that. */
  Position askDemoted(NodeConnection lent) {
    if (NOT_TOLD.equals(lent.server().history())) {
      return null;
    }
    lent.ask(ReplicationInfo.QUESTION);
    return answer(lent, ReplicationInfo.QUESTION);
  }

  private Position position(NodeConnection lent, Progress said) {
    if (said.kind() == Progress.Kind.MASTER) {
      lent.server().history(said.position().history());
      hear(said.position());
      return said.position();
    }
    if (said.kind() != Progress.Kind.IN_STEP) {
      return said.position(); // It has received nothing from the next master yet.
    }
    // A full resynchronization has discarded its own history, and perhaps some of its writes.
    return said.former().isEmpty() ? null : new Position(said.former(), said.formerUntil() - 1);
  }

  /** Two threads at once: the earlier one is true too. */
  private void hear(Position told) {
    Position known = latest;
    boolean goesOn = known != null && known.history().equals(told.history());
    if (!goesOn || told.offset() > known.offset()) {
      latest = told;
    }
  }

  /**
   * Behind which offset all will be that is sent from now on.
   *
   * @return {@code null} if that is not known of the server at the other end
   */
  Position latest(NodeConnection lent) {
    Position known = latest;
    boolean same = known != null && known.history().equals(lent.server().history());
    return same ? known : null;
  }
}
