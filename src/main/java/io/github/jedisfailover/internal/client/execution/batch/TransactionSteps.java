package io.github.jedisfailover.internal.client.execution.batch;

import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.internal.base.jedis.OpeningCommands;
import io.github.jedisfailover.internal.client.execution.call.CallContext;
import io.github.jedisfailover.internal.client.execution.call.WriteRecovery;
import io.github.jedisfailover.internal.client.execution.durability.DurableExchange;
import io.github.jedisfailover.internal.client.execution.durability.DurableWrite;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.execution.stats.CallWatch;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.routing.retry.WriteScope;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * The steps that the commands before {@code MULTI} and a {@link Commit} have in common. Not
 * thread-safe.
 */
@NullMarked
record TransactionSteps(
    CallContext context,
    TransactionConnection pooled,
    TransactionQueue queue,
    WriteRecovery recovery,
    TransactionDeadline deadline) {

  /** Returns the pooled connection, and first borrows one if none is held. */
  NodeConnection connection() {
    if (pooled.isClosed()) {
      throw queue.notApplied("it is closed", null);
    }
    return pooled.get(recovery, deadline);
  }

  /** Returns whether {@link #open} may run this command. */
  boolean mayOpenWith(CommandArguments command) {
    return !pooled.isHeld() && !pooled.isClosed() && OpeningCommands.contain(command);
  }

  /** Borrows a connection on which the command has run, and returns its result. */
  <T> T open(CommandObject<T> command) {
    Opening opening = new Opening(List.of(command.getArguments()));
    pooled.get(recovery, deadline, opening::after);
    Object reply = opening.replies().get(0);
    if (reply instanceof JedisDataException error) {
      throw error;
    }
    return command.getBuilder().build(reply);
  }

  /**
   * Waits until a reply would last.
   *
   * @param writes whether there is anything that need last
   * @return {@code null} if not
   */
  @Nullable DurableWrite guarded(String what, boolean writes) {
    if (!writes || !context.writes().isAsked()) {
      return null;
    }
    DurableWrite write = context.writes().write(context, deadline.resume());
    write.await(what);
    deadline.pause();
    if (write.leftNanos() <= 0) {
      throw queue.notApplied("the deadline passed before " + what + " could be sent", null);
    }
    return write;
  }

  /**
   * Until EXEC, a transaction that can be retried moves to another connection instead of waiting.
   */
  void protect(WriteScope sent) {
    recovery.protection().cover(sent, false);
    recovery.protection().reset();
    if (sent == WriteScope.RETRIED) {
      try {
        recovery
            .protection()
            .prepare(NodePool.lenderOf(connection()), connection(), deadline.resume().start());
      } finally {
        deadline.pause();
      }
    } else if (sent == WriteScope.AWAITED) {
      outlastStall(deadline.resume().start());
    }
  }

  void outlastStall(long start) {
    connection()
        .timeouts()
        .apply(context.limitRule().ofTransaction(start, recovery.protection().stallWait()));
  }

  /**
   * Lets the node queue the unsent commands, and returns the errors among its replies.
   *
   * @param durable null unless a durable EXEC follows
   */
  List<JedisDataException> queueAtNode(@Nullable DurableExchange durable) {
    List<CommandArguments> commands = context.scripts().spell(queue.unsent(), Function.identity());
    if (!queue.isPartlySent()) {
      commands.add(0, new CommandArguments(Command.MULTI));
    }
    commands.forEach(command -> pooled.send(durable, command));
    List<JedisDataException> errors = new ArrayList<>();
    for (int left = commands.size(); left > 0; left--) {
      try {
        pooled.receive(durable);
      } catch (JedisDataException e) {
        errors.add(e);
      }
    }
    return errors;
  }

  NotAppliedException brokeBeforeExec(JedisConnectionException failure) {
    noticeTrouble();
    return queue.notApplied("the connection broke before EXEC was sent", failure);
  }

  OutcomeUnknownException unknown(String what, RuntimeException cause) {
    String text = what + " of a transaction: sent, no reply; it may have been applied";
    OutcomeUnknownException failure = new OutcomeUnknownException(text + recovery.remark(), cause);
    return context.watch().unknown(CallWatch.TRANSACTION, failure);
  }

  /** Reports that the pooled connection has failed, or that its node has refused a command. */
  void noticeTrouble() {
    Lane master = context.routes().table().master();
    if (master != null && master.pool().doubtConnectionsAfter(pooled.last())) {
      context.trouble().accept(master.pool().address());
    }
  }
}
