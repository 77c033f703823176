package io.github.jedisfailover.internal.client.execution.batch;

import io.github.jedisfailover.internal.client.execution.call.Attempt;
import io.github.jedisfailover.internal.client.execution.call.CandidateRounds;
import io.github.jedisfailover.internal.client.execution.call.ScriptMemory;
import io.github.jedisfailover.internal.client.execution.consistency.ReadGuard;
import io.github.jedisfailover.internal.client.execution.durability.DurableWrite;
import io.github.jedisfailover.internal.client.execution.durability.UnconfirmedWrite;
import io.github.jedisfailover.internal.client.execution.failure.TooStaleException;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.routing.CommandIntent;
import java.net.SocketTimeoutException;
import java.util.List;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** One try of a batch on one node: how far it got. */
final class BatchAttempt {
  private int sent;
  private int replies;
  private boolean errors;
  private RuntimeException failure;
  private UnconfirmedWrite doubt;
  private Error error;

  private BatchAttempt() {}

  /**
   * Replies are left with the commands; what fails is kept.
   *
   * @param rounds of the call, which know how long it may take
   * @param write {@code null} if no reply need last
   */
  static BatchAttempt run(
      Lane lane,
      List<QueuedCommand<?>> commands,
      ScriptMemory scripts,
      CandidateRounds rounds,
      DurableWrite write) {
    BatchAttempt attempt = new BatchAttempt();
    ReadGuard.Call guard = rounds.guard();
    try (NodeConnection connection = Attempt.borrow(lane, rounds)) {
      connection.limit(rounds.patienceMillis());
      if (rounds.intent() == CommandIntent.MASTER_ONLY) {
        connection.writingSince(rounds.start());
      }
      try {
        if (write != null) {
          write.begin(lane.pool(), connection);
        }
        ScriptMemory.Speller speller = scripts.speller(connection);
        if (guard == null) {
          attempt.exchange(connection, commands, speller);
        } else {
          attempt.exchange(lane, connection, commands, speller, guard);
        }
        speller.answered(attempt.errors);
        attempt.doubt = write == null ? null : write.doubt();
        lane.answered();
      } catch (TooStaleException e) {
        attempt.failure = e;
        lane.answered();
      } catch (RuntimeException e) {
        if (attempt.replies < attempt.sent) {
          connection.setBroken(); // the rest would be taken for the replies of the next borrower
        }
        attempt.failure = rounds.explained(e);
        attempt.doubt =
            write == null
                ? null
                : new UnconfirmedWrite(
                    "the master replied, but the connection failed before the write was known to be durable",
                    e);
        if (connection.isBroken() && !(e.getCause() instanceof SocketTimeoutException)) {
          lane.pool().distrustConnectionsAsOldAs(connection);
        }
      } catch (Error e) {
        connection.setBroken(); // replies may be under way to it
        attempt.end(e);
      }
    } catch (Error e) {
      attempt.end(e);
    } catch (RuntimeException e) {
      attempt.failure = attempt.failure == null ? e : attempt.failure;
    }
    return attempt;
  }

  /** No memory or no thread was left, say: the caller sees it, once it is clear what was done. */
  private void end(Error thrown) {
    error = thrown;
    failure = new JedisException("The pipeline was aborted by " + thrown, thrown);
  }

  private void exchange(
      Lane lane,
      NodeConnection connection,
      List<QueuedCommand<?>> commands,
      ScriptMemory.Speller speller,
      ReadGuard.Call guard) {
    guard.probe(lane, connection);
    CommandArguments question = guard.question(lane, connection);
    Object answer = null;
    if (question != null) {
      connection.ask(question);
    }
    send(connection, commands, speller);
    CommandArguments last = guard.lastQuestion(lane);
    if (last != null) {
      connection.ask(last);
    }
    try {
      int patience = guard.questionMillis(lane);
      answer =
          question == null
              ? null
              : guard.running(lane, () -> connection.questions().answerWithin(patience));
      guard.running(lane, () -> receive(connection, commands));
      answer = last == null ? answer : connection.questions().answerWithin(0);
    } catch (JedisConnectionException e) {
      guard.failed(lane, e, answer);
      throw e;
    }
    guard.confirm(lane, answer);
  }

  private void exchange(
      NodeConnection connection, List<QueuedCommand<?>> commands, ScriptMemory.Speller speller) {
    send(connection, commands, speller);
    receive(connection, commands);
  }

  private void send(
      NodeConnection connection, List<QueuedCommand<?>> commands, ScriptMemory.Speller speller) {
    for (QueuedCommand<?> queued : commands) {
      queued.leaves();
      // When it throws, the last bytes of this command have not been written: a node cannot run it.
      connection.sendCommand(speller.spell(queued.command().getArguments()));
      sent++;
    }
  }

  private int receive(NodeConnection connection, List<QueuedCommand<?>> commands) {
    for (QueuedCommand<?> queued : commands) {
      queued.arrived(next(connection));
      replies++;
    }
    return replies;
  }

  /** The first read sends what is left in the buffer. */
  private Object next(NodeConnection connection) {
    try {
      return replies == 0 ? connection.getOne() : connection.getUnflushedObject();
    } catch (JedisDataException e) {
      errors = true;
      return e;
    }
  }

  int sent() {
    return sent;
  }

  int replies() {
    return replies;
  }

  /** Why the replies to writes may not last; {@code null} if they will, or need not. */
  UnconfirmedWrite doubt() {
    return doubt;
  }

  /** Whether some reply is an error. */
  boolean hasErrors() {
    return errors;
  }

  /** What ended it, {@code null} if all replies came. */
  RuntimeException failure() {
    return failure;
  }

  /** The same, if it was no failure that a program is expected to handle; else {@code null}. */
  Error error() {
    return error;
  }
}
