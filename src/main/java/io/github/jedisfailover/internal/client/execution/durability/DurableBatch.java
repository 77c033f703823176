package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.multiplex.Batch;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedCall;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The replicated writes of many callers, with one question for copies behind them. */
@NullMarked
public final class DurableBatch implements Batch {
  /** Each caller keeps its own deadline, so only {@code copyTimeout} limits the batch. */
  private static final Duration UNLIMITED = Duration.ofNanos(Long.MAX_VALUE);

  private final CallScope context;
  private final NodePool master;
  private final NodeConnection connection;
  private DurableWrite all;

  public DurableBatch(CallScope context, NodePool master, NodeConnection connection) {
    this.context = context;
    this.master = master;
    this.connection = connection;
  }

  @Override
  public void run(List<SharedCall> calls) {
    all =
        new DurableWrite(
            context.writes(), context, Durability.REPLICATED, context.deadlineIn(UNLIMITED));
    all.at(master);
    all.notePosition(connection);
    for (SharedCall call : calls) {
      all.concerns(call.command());
      connection.ask(call.command());
    }
    all.ask(connection);
    for (SharedCall call : calls) {
      Object reply = connection.questions().answerWithin(0);
      call.replied(reply);
      all.replied(reply);
    }
    all.answered(connection);
  }

  /** What is known of all of them; {@code null} if it was never run. */
  public DurableWrite outcome() {
    return all;
  }
}
