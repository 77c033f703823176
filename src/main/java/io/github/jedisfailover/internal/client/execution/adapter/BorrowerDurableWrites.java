package io.github.jedisfailover.internal.client.execution.adapter;

import io.github.jedisfailover.internal.client.execution.call.CallContext;
import io.github.jedisfailover.internal.client.execution.call.WriteOutcomeLookup;
import io.github.jedisfailover.internal.client.execution.durability.DurableWrite;
import io.github.jedisfailover.internal.client.execution.route.Deadline;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.connection.WriteCheck;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import io.github.jedisfailover.internal.client.routing.DataWrites;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;

/**
 * Looks after the writes of a holder who has a connection to himself and knows only Jedis: its own
 * pipelines and transactions, and {@code Jedis} objects. Each exchange with the server counts as a
 * call. Not thread-safe.
 */
@NullMarked
final class BorrowerDurableWrites implements WriteCheck {
  private final DurableWrite write;
  private final CallContext context;
  private final NodePool node;
  private final Deadline deadline;
  private boolean admitted;
  private boolean begun;

  private BorrowerDurableWrites(CallContext context, NodePool node) {
    this.context = context;
    this.node = node;
    this.deadline = context.deadline(0); // Each write restarts it.
    this.write = context.writes().write(context, deadline);
  }

  /** Makes the writes on a borrowed connection durable, if the client or view requires that. */
  static void guard(CallContext context, NodePool node, NodeConnection lent) {
    boolean durable = context.writes().isAsked();
    lent.checkedBy(durable ? new BorrowerDurableWrites(context, node) : null, true);
  }

  @Override
  public boolean concerns(CommandArguments command) {
    admitted &= command.getCommand() != Command.DISCARD;
    if (!admitted && DataWrites.contain(command)) {
      deadline.restart();
      write.await(CommandNames.name(command));
      admitted = true;
      if (!begun) {
        write.at(node);
        begun = true;
      }
    }
    return begun && write.concerns(command);
  }

  /** The holder may take any time to fill a pipeline. The call begins when it is sent. */
  @Override
  public void ask(NodeConnection connection) {
    deadline.restart();
    write.renewLease();
    write.ask(connection);
  }

  @Override
  public void replied(Object reply) {
    write.replied(reply);
  }

  @Override
  public void answered(NodeConnection connection) {
    write.answered(connection);
  }

  @Override
  public void confirm(Object reply) {
    admitted = false;
    begun = false;
    if (reply instanceof List<?> replies) {
      write.reportRefusals(replies);
    }
    WriteOutcomeLookup.confirm(context, write, reply);
  }
}
