package io.github.jedisfailover.internal.client.execution.batch;

import io.github.jedisfailover.internal.client.execution.call.Attempt.Lender;
import io.github.jedisfailover.internal.client.execution.call.WriteRecovery;
import io.github.jedisfailover.internal.client.execution.durability.DurableExchange;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * The pooled connection of a transaction. It is borrowed when a command needs it, and kept while it
 * has state. Not thread-safe.
 */
@NullMarked
final class TransactionConnection {

  private final Transactions.Master master;
  private Lender source;
  private @Nullable NodeConnection held;
  private @Nullable NodeConnection last;
  private @Nullable NodePool node;
  private boolean closed;

  TransactionConnection(Transactions.Master master, Lender source) {
    this.master = master;
    this.source = source;
  }

  Transactions.Master master() {
    return master;
  }

  /** Lets the next connection come from this source. */
  void lentBy(Lender next) {
    source = next;
  }

  boolean isHeld() {
    return held != null;
  }

  /** Returns the connection, and first borrows one if none is held. */
  NodeConnection get(WriteRecovery recovery, TransactionDeadline deadline) {
    return get(recovery, deadline, UnaryOperator.identity());
  }

  /**
   * @param preparation adds a step to the borrowing
   */
  NodeConnection get(
      WriteRecovery recovery, TransactionDeadline deadline, UnaryOperator<Lender> preparation) {
    NodeConnection own = held;
    if (own == null) {
      try {
        own =
            master.borrow(
                deadline.resume().start(), preparation.apply(recovery.forNextAttempt(source)));
      } finally {
        deadline.pause();
      }
      held = own;
      last = own;
      node = NodePool.lenderOf(own);
      own.checkedBy(null, false); // Each exchange has a check of its own.
    }
    return own;
  }

  /**
   * Returns the connection that was borrowed last. Unless it is held, it only identifies a node.
   */
  NodeConnection last() {
    return Objects.requireNonNull(last);
  }

  /** Returns the node of the latest attempt, or null if none was found. */
  @Nullable NodePool node() {
    return node;
  }

  /** Records the node of an attempt that may need no connection. */
  void at(NodePool next) {
    node = next;
  }

  void send(@Nullable DurableExchange durable, CommandArguments command) {
    if (durable == null) {
      last().sendCommand(command);
    } else {
      durable.send(command);
    }
  }

  @Nullable Object receive(@Nullable DurableExchange durable) {
    return durable == null ? last().getOne() : durable.receive();
  }

  /** Ends an open MULTI. It keeps the connection, because a refusal can last for many attempts. */
  void discard() {
    NodeConnection own = held;
    if (own != null && own.leftovers().isQueueing()) {
      try {
        own.sendCommand(new CommandArguments(Command.DISCARD));
        own.getOne();
      } catch (JedisConnectionException | JedisDataException e) {
        own.setBroken(); // The server discards the transaction when its connection is closed.
      }
    }
  }

  /** Closes a connection that has failed. If it had state, no later command may run without it. */
  void abandon() {
    NodeConnection own = held;
    if (own != null) {
      closed = hasState(own);
      own.cut();
      giveBack();
    }
  }

  /** Forbids further connections. */
  void close() {
    closed = true;
  }

  boolean isClosed() {
    return closed;
  }

  private static boolean hasState(NodeConnection connection) {
    return connection.leftovers().isDirty() || connection.leftovers().hasSelected();
  }

  /** Returns the connection to its pool, unless later commands depend on its state. */
  void giveBackIfStateless() {
    if (held != null && !hasState(held)) {
      giveBack();
    }
  }

  void giveBack() {
    NodeConnection own = held;
    if (own != null) {
      held = null;
      own.close();
    }
  }
}
