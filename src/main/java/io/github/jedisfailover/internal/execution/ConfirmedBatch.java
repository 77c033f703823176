package io.github.jedisfailover.internal.execution;

import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.internal.client.pool.LentConnection;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.multiplex.Batch;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedCall;
import java.util.List;
import redis.clients.jedis.Connection;

/** The replicated writes of many callers, with one question for copies behind them. */
final class ConfirmedBatch implements Batch {
  private final CallScope context;
  private final NodePool master;
  private GuardedWrite all;

  ConfirmedBatch(CallScope context, NodePool master) {
    this.context = context;
    this.master = master;
  }

  @Override
  public void run(Connection connection, List<SharedCall> calls) {
    all = new GuardedWrite(context.writes(), context, Durability.REPLICATED, () -> Long.MAX_VALUE);
    all.at(master);
    all.notePosition(connection);
    for (SharedCall call : calls) {
      all.concerns(call.command());
      LentConnection.ask(connection, call.command());
    }
    all.ask(connection);
    for (SharedCall call : calls) {
      Object reply = LentConnection.answerWithin(connection, 0);
      call.replied(reply);
      all.replied(reply);
    }
    all.answered(connection);
  }

  /** What is known of all of them; {@code null} if it was never run. */
  GuardedWrite outcome() {
    return all;
  }
}
