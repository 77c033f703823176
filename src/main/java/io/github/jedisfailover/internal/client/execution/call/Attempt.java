package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.client.execution.consistency.ReadGuard;
import io.github.jedisfailover.internal.client.execution.durability.DurableWrite;
import io.github.jedisfailover.internal.client.execution.failure.CallDeadlineException;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.execution.failure.NodeFault;
import io.github.jedisfailover.internal.client.execution.failure.ReplyBuilderException;
import io.github.jedisfailover.internal.client.execution.failure.TooStaleException;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.lag.Proofs;
import io.github.jedisfailover.internal.client.pool.connection.LeaseFailedException;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.routing.CommandIntent;
import io.github.jedisfailover.internal.client.routing.Cursors;
import io.github.jedisfailover.topology.NodeAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/** One try of one command on one node. */
public final class Attempt {
  private Attempt() {}

  /** With the pool's own limit of waiting; what fails is thrown as it is. */
  static <T> T run(Lane lane, CommandObject<T> command) {
    return answer(lane, borrow(lane), command, null, null);
  }

  /**
   * As {@link #run(Lane, CommandObject)}, of a call for the master.
   *
   * @param start when it began
   */
  static <T> T write(Lane lane, CommandObject<T> command, long start) {
    NodeConnection connection = borrow(lane);
    noteWrite(connection, command, start);
    return answer(lane, connection, command, null, null);
  }

  /** One that is to wait at the server waits for other things than the master. */
  private static void noteWrite(NodeConnection connection, CommandObject<?> command, long start) {
    if (!command.getArguments().isBlocking()) {
      connection.writingSince(start);
    }
  }

  /**
   * Within the time that the call has left.
   *
   * @param write {@code null} if its reply need not last
   */
  static <T> T run(
      Lane lane, CommandObject<T> command, CandidateRounds rounds, DurableWrite write) {
    NodeConnection connection = borrow(lane, rounds);
    if (rounds.intent() == CommandIntent.MASTER_ONLY) {
      noteWrite(connection, command, rounds.start());
    }
    int millis = command.getArguments().isBlocking() ? 0 : rounds.patienceMillis();
    if (millis == 0) {
      return answer(lane, connection, command, rounds.guard(), write);
    }
    connection.limit(millis);
    try {
      return answer(lane, connection, command, rounds.guard(), write);
    } catch (JedisConnectionException e) {
      throw rounds.explained(e);
    }
  }

  /** Of a call that may have less time than its node usually has. */
  static RuntimeException outOfTime(RuntimeException failure) {
    boolean late = FailureClassifier.trouble(failure) == NodeFault.SLOW;
    return late ? new CallDeadlineException(failure) : failure;
  }

  /** A read that a replica could serve does not wait for long to connect to the master. */
  public static NodeConnection borrow(Lane lane, CandidateRounds rounds) {
    ReadGuard.Call guard = rounds.guard();
    Duration maxWait = rounds.remaining();
    int patience = guard == null ? 0 : guard.patienceMillis(lane);
    int left = rounds.patienceMillis();
    BooleanSupplier worth =
        patience == 0
            ? null
            : new WaitDecision(() -> guard.isWorthWaiting(lane, rounds.deadline().leftNanos()));
    patience = patience == 0 || left > 0 && left < patience ? left : patience;
    try {
      return patience == 0
          ? lane.pool().borrow(maxWait)
          : lane.pool().borrow(maxWait, patience, worth);
    } catch (LeaseFailedException e) {
      if (e.reason() == LeaseFailedException.Reason.EXHAUSTED
          && worth != null
          && !worth.getAsBoolean()) {
        throw new TooStaleException(lane.pool().address());
      }
      throw rounds.explained(e);
    } catch (Error e) {
      lane.released();
      throw e;
    }
  }

  /** No thread or no memory may be left. */
  private static NodeConnection borrow(Lane lane) {
    try {
      return lane.pool().borrow();
    } catch (Error e) {
      lane.released();
      throw e;
    }
  }

  /**
   * Of a read on a replica that is proven to have what it must see.
   *
   * @throws TooStaleException if the connection leads to another process than the one that is known
   */
  static <T> T run(Lane lane, CommandObject<T> command, Proofs.Standing proof) {
    NodeConnection connection = borrow(lane);
    if (!ReadGuard.speaksFor(proof, connection)) {
      connection.close(); // once: a second time would end it
      lane.answered();
      throw new TooStaleException(lane.pool().address());
    }
    return answer(lane, connection, command, null, null);
  }

  private static <T> T answer(
      Lane lane,
      NodeConnection connection,
      CommandObject<T> command,
      ReadGuard.Call guard,
      DurableWrite write) {
    boolean blocks = command.getArguments().isBlocking();
    if (blocks) {
      lane.pool().held(1);
    }
    try {
      T reply;
      if (guard != null) {
        guard.probe(lane, connection);
        reply = guard.run(lane, new PooledExchange<>(connection, command));
      } else if (write != null) {
        reply = write.run(lane.pool(), connection, command);
      } else if (Cursors.index(command.getArguments()) > 0) {
        reply = CursorSteps.execute(lane.pool(), connection, command);
      } else {
        reply = connection.executeCommand(command);
      }
      lane.answered();
      return reply;
    } catch (TooStaleException e) {
      lane.answered(); // late news are no failure
      throw e;
    } catch (RuntimeException e) {
      if (connection.isBroken() && !isTimeout(e)) {
        lane.pool().distrustConnectionsAsOldAs(connection);
      }
      boolean mapped = write == null && connection.hasReplied() && !connection.isBroken();
      throw mapped ? new ReplyBuilderException(e) : e;
    } catch (Error e) {
      lane.released();
      throw e;
    } finally {
      connection.close();
      if (blocks) {
        lane.pool().held(-1);
      }
    }
  }

  /** A node that is slow closes nothing: its other connections may be in good order. */
  private static boolean isTimeout(RuntimeException failure) {
    return failure.getCause() instanceof SocketTimeoutException;
  }

  /**
   * Books a failure: breaker, and a hint to look at the node. The failure of a retired pool is old
   * news and says nothing about the node as it is now.
   */
  public static NodeFault book(Lane lane, RuntimeException failure, Consumer<NodeAddress> trouble) {
    NodeFault why = FailureClassifier.trouble(failure);
    if (why.trips) {
      lane.failed(failure, why);
    } else if (failure instanceof JedisDataException || failure instanceof ReplyBuilderException) {
      lane.answered();
    } else {
      lane.released();
    }
    if (why.hints && !lane.pool().isRetired()) {
      trouble.accept(lane.pool().address());
    }
    return why;
  }
}
