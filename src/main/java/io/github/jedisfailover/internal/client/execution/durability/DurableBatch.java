package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.multiplex.Batch;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedCall;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;

/**
 * Sends the replicated writes of many callers on a shared connection, followed by a single {@code
 * WAIT}.
 */
@NullMarked
public final class DurableBatch implements Batch {
  /** Each caller keeps its own deadline, so only {@code copyTimeout} limits the batch. */
  private static final Duration UNLIMITED = Duration.ofNanos(Long.MAX_VALUE);

  private final CallScope context;
  private final NodePool master;
  private final NodeConnection connection;
  private @Nullable DurableWrite outcome;

  public DurableBatch(CallScope context, NodePool master, NodeConnection connection) {
    this.context = context;
    this.master = master;
    this.connection = connection;
  }

  @Override
  public void run(List<SharedCall> calls) {
    DurableWrite all =
        new DurableWrite(
            context.writes(), context, Durability.REPLICATED, context.deadlineIn(UNLIMITED));
    outcome = all;
    all.at(master);
    all.notePosition(connection);
    for (SharedCall call : calls) {
      CommandArguments marker = call.before();
      if (marker != null) {
        connection.ask(marker);
      }
      all.register(call.command());
      connection.ask(call.command());
    }
    all.sendChecks(connection);
    for (SharedCall call : calls) {
      if (call.before() != null) {
        call.repliedBefore(connection.questions().replyWithin(0));
      }
      Object reply = connection.questions().replyWithin(0);
      call.replied(reply);
      all.replied(reply);
    }
    all.receiveChecks(connection);
  }

  /** Returns the outcome that all writes share, or null if the batch was never run. */
  public @Nullable DurableWrite outcome() {
    return outcome;
  }
}
