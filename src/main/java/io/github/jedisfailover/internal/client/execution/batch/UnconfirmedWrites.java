package io.github.jedisfailover.internal.client.execution.batch;

import io.github.jedisfailover.config.SideEffect;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.internal.client.execution.call.CallContext;
import io.github.jedisfailover.internal.client.execution.stats.CallWatch;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import io.github.jedisfailover.internal.client.routing.CommandTraits;
import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import io.github.jedisfailover.internal.client.routing.DataWrites;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/**
 * Remembers which master has one object's writes until a {@code WAIT} confirms them. On a socket,
 * that command cannot reach another server. Here a new master would confirm writes that it lacks.
 * Not thread-safe.
 */
@NullMarked
public final class UnconfirmedWrites {
  private boolean any;
  private long generation; // Of the master's pool. A restarted master has a new one.
  private @Nullable Object carrier; // The loan that has sent all the writes, if there is one.

  public static boolean isWait(CommandArguments command) {
    return CommandTraits.has(command, Trait.AWAITS_WRITES);
  }

  public boolean isEmpty() {
    return !any;
  }

  /**
   * @param master null if the write has reached no node
   * @param loan null if the client has chosen the connection
   */
  public void add(@Nullable NodePool master, @Nullable Object loan) {
    if (master != null && !any) {
      any = true;
      generation = master.generation();
      carrier = loan;
    } else if (master != null && carrier != loan) {
      carrier = null;
    }
  }

  /** Records the writes and the confirmations of a batch, in their order. */
  public void addAll(
      List<CommandArguments> commands,
      List<@Nullable Object> replies,
      @Nullable NodePool master,
      @Nullable Object loan) {
    for (int i = 0; i < commands.size(); i++) {
      if (isWait(commands.get(i))) {
        replied(commands.get(i), replies.get(i));
      } else if (DataWrites.contain(commands.get(i))) {
        add(master, loan);
      }
    }
  }

  /** Returns whether a {@code WAIT} on this connection would cover all the writes. */
  public boolean wereAllSentBy(Object loan) {
    return !any || carrier == loan;
  }

  /**
   * Prepares a connection for a {@code WAIT}. Since Redis 7.2, that command covers only the writes
   * of its own connection.
   */
  public void prepareWait(
      CommandArguments wait, NodeConnection connection, Object loan, CallContext context) {
    NodePool node = NodePool.lenderOf(connection);
    requireAt(node, context);
    if (!wereAllSentBy(loan)) {
      context
          .writes()
          .waitCommand()
          .prepare(wait, context.deadline(context.clock().nanos()))
          .mark(node, connection, context.following().writeGeneration());
    }
  }

  /**
   * Checks the node of a {@code WAIT}. It throws only once, so that the object stays usable.
   *
   * @param node null if it is unknown
   */
  public void requireAt(@Nullable NodePool node, CallContext context) {
    if (any && node != null && node.generation() != generation) {
      any = false;
      String text =
          "WAIT cannot confirm the earlier writes, because the master has changed since they were sent";
      throw context
          .watch()
          .unknown(CallWatch.category(SideEffect.NEVER), new OutcomeUnknownException(text, null));
    }
  }

  /**
   * A caller that polls with a short timeout needs the check until enough replicas have replied.
   */
  public void replied(CommandArguments wait, @Nullable Object reply) {
    Object replicas = reply instanceof List<?> both && both.size() == 2 ? both.get(1) : reply;
    if (replicas instanceof Long count) {
      long wanted = Long.parseLong(CommandNames.exact(wait, wait.size() - 2));
      any &= count < Math.max(1, wanted);
    }
  }
}
