package io.github.jedisfailover.internal.client.execution.adapter;

import io.github.jedisfailover.config.OnSwitch;
import io.github.jedisfailover.config.SideEffect;
import io.github.jedisfailover.exceptions.CursorLostException;
import io.github.jedisfailover.internal.base.connection.CallerInterrupt;
import io.github.jedisfailover.internal.client.execution.call.Attempt;
import io.github.jedisfailover.internal.client.execution.call.CallContext;
import io.github.jedisfailover.internal.client.execution.call.CursorSteps;
import io.github.jedisfailover.internal.client.execution.call.NodeSearch;
import io.github.jedisfailover.internal.client.execution.consistency.ReadGuard;
import io.github.jedisfailover.internal.client.execution.failure.Failure;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.execution.route.Deadline;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.socket.ConnectLimit;
import io.github.jedisfailover.internal.client.routing.CommandIntent;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import io.github.jedisfailover.internal.client.routing.Cursors;
import io.github.jedisfailover.internal.client.routing.SideEffects;
import io.github.jedisfailover.internal.client.routing.limits.StallWait;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.time.Duration;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * One iteration of Jedis over the data of one node: the first step chooses a node as any read does,
 * the others go to the same server process or fail. Looks like a connection to Jedis and borrows a
 * real one for each step, so an iteration that is dropped half-way holds nothing. Not thread-safe.
 */
final class Iteration extends Connection {
  private final CallContext context;
  private final NodeSearch search;
  private final int turn;
  private final OnSwitch onSwitch;
  private Home home;

  /** Where the iteration runs. */
  private record Home(Lane lane, String process) {}

  Iteration(CallContext context, NodeSearch search, int turn, OnSwitch onSwitch) {
    this.context = context;
    this.search = search;
    this.turn = turn;
    this.onSwitch = onSwitch;
  }

  @Override
  public Object executeCommand(CommandArguments command) {
    if (home != null) {
      try {
        return goOn(command);
      } catch (CursorLostException e) {
        if (onSwitch == OnSwitch.FAIL || Cursors.index(command) == 0) {
          throw e;
        }
        home = null;
      }
    }
    int cursor = Cursors.index(command);
    return begin(cursor == 0 ? command : CommandNames.with(command, cursor, "0"));
  }

  /** No proof of freshness lasts for a whole iteration, so under a bound the master serves it. */
  private Object begin(CommandArguments command) {
    boolean bounded = ReadGuard.isNeededFor(context.routes().policy());
    CommandIntent intent = bounded ? CommandIntent.MASTER_ONLY : CommandIntent.ANY_NODE;
    ReplicaCatchUpWait catchUp = ReplicaCatchUpWait.of(context, command);
    return search.run(
        command,
        intent,
        turn,
        context.clock().nanos(),
        (lane, rounds) -> {
          try (NodeConnection connection = Attempt.borrow(lane, rounds.plan())) {
            Attempt.limit(lane, connection, rounds.plan(), StallWait.NONE);
            if (!catchUp.isDone(lane, connection)) {
              rounds.skip(lane);
              return null;
            }
            String process = lane.pool().processOf(connection);
            Object reply = step(lane, connection, command);
            home = new Home(lane, process);
            return reply;
          }
        });
  }

  /** A broken connection is no lost node: within the deadline the same process may answer. */
  private Object goOn(CommandArguments command) {
    Deadline deadline = context.deadline(context.clock().nanos());
    for (int attempt = 1; ; attempt++) {
      ConnectLimit.set(Deadline.sendBy(context.config(), deadline.start()), 0);
      Duration left = Duration.ofNanos(Math.max(0, deadline.leftNanos()));
      try (NodeConnection connection = home.lane().pool().borrow(left, null)) {
        connection.timeouts().apply(context.limits(deadline.start()));
        if (!home.lane().pool().processOf(connection).equals(home.process())) {
          throw CursorSteps.lost(command, "was issued before a restart of " + address(), null);
        }
        return step(home.lane(), connection, command);
      } catch (CursorLostException e) {
        throw e;
      } catch (JedisConnectionException e) {

        boolean there = !home.lane().pool().isRetired() && !context.closed().getAsBoolean();
        boolean again = repeatable(command, e) && there;
        if (!again || deadline.hasPassed()) {
          throw CursorSteps.lost(command, "was lost with the connection to " + address(), e);
        }
        if (!CallerInterrupt.caused(e)) {
          context.trouble().accept(home.lane().pool().address());
        }
        TopologySnapshot.Version seen = context.topology().current().version();
        deadline.awaitTopology(seen, search.pause(attempt).toNanos());
      } finally {
        ConnectLimit.clear();
      }
    }
  }

  /** The thread's later reads must not miss what the master has shown here. */
  private Object step(Lane lane, NodeConnection connection, CommandArguments command) {
    Object reply = connection.executeCommand(command);
    if (!lane.isReplica()) {
      context.following().readUnchecked();
    }
    return reply;
  }

  /** The server itself moves some cursors on: a reply that was lost is not told twice. */
  private static boolean repeatable(CommandArguments command, RuntimeException failure) {
    return Cursors.index(command) > 0
        || SideEffects.of(command) == SideEffect.READ
        || FailureClassifier.classify(failure, command) == Failure.NOT_SENT;
  }

  private String address() {
    return home.lane().pool().address().toString();
  }

  /** Owns no socket. */
  @Override
  public void close() {}
}
