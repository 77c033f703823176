package io.github.jedisfailover.internal.client.execution.batch;

import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.internal.client.execution.adapter.RoutedConnections;
import io.github.jedisfailover.internal.client.execution.call.CallContext;
import io.github.jedisfailover.internal.client.execution.call.CallRetry;
import io.github.jedisfailover.internal.client.execution.call.RetryState;
import io.github.jedisfailover.internal.client.execution.call.ScriptMemory;
import io.github.jedisfailover.internal.client.execution.stats.CallWatch;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.routing.CommandClassifier;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.function.Function;
import java.util.function.Supplier;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.CommandObjects;

/** Opens transactions, and repeats those that were given as a function. Thread-safe. */
public final class Transactions {
  private static final String CHANGED = "a watched key was changed by another client";

  private final CommandClassifier classifier;
  private final CallContext context;
  private final ScriptMemory scripts;
  private final RoutedConnections connections;
  private final CallRetry retry;

  public Transactions(CallContext context, ScriptMemory scripts, RoutedConnections connections) {
    this(new CommandClassifier(), context, scripts, connections, new CallRetry(context));
  }

  private Transactions(
      CommandClassifier classifier,
      CallContext context,
      ScriptMemory scripts,
      RoutedConnections connections,
      CallRetry retry) {
    this.classifier = classifier;
    this.context = context;
    this.scripts = scripts;
    this.connections = connections;
    this.retry = retry;
  }

  /** Shares everything but how a function is repeated. */
  public Transactions view(CallContext own, RoutedConnections theirs) {
    return new Transactions(classifier, own, scripts, theirs, retry.of(own));
  }

  /** On a connection of the current master. */
  public AbstractTransaction open(CommandObjects commands, boolean multi) {
    return open(commands, multi, connections.getConnection());
  }

  /** On this connection, which is closed with it. */
  public AbstractTransaction open(
      CommandObjects commands, boolean multi, NodeConnection connection) {
    PinnedTransaction opened = on(connection, commands);
    if (multi) {
      opened.multi();
    }
    return opened;
  }

  private PinnedTransaction on(NodeConnection connection, CommandObjects commands) {
    return new PinnedTransaction(context, classifier, scripts, commands, connection);
  }

  /**
   * Runs the body until its transaction is executed, or attempts or time run out.
   *
   * @param watched keys to watch; if there are none MULTI comes before the body
   */
  public <T> T repeat(
      CommandObjects commands,
      Function<? super AbstractTransaction, ? extends Supplier<T>> body,
      String... watched) {
    long start = context.clock().nanos();
    try (RetryState state =
        new RetryState(context, retry, context.deadline(start), () -> CallWatch.TRANSACTION)) {
      return repeat(state, start, commands, body, watched);
    }
  }

  private <T> T repeat(
      RetryState state,
      long start,
      CommandObjects commands,
      Function<? super AbstractTransaction, ? extends Supplier<T>> body,
      String... watched) {
    while (true) {
      TopologySnapshot.Version seen = context.routes().table().version();
      NotAppliedException failure;
      try (PinnedTransaction transaction = on(connections.getConnection(start), commands)) {
        Supplier<T> result = null;
        try {
          begin(transaction, watched);
          result = body.apply(transaction);
          boolean executed = !transaction.inMulti() || transaction.exec() != null;
          failure = executed ? null : new NotAppliedException(CHANGED, null);
        } catch (NotAppliedException e) {
          if (!transaction.hasThrown(e)) {
            throw e; // of another transaction that the body has run
          }
          failure = e;
        }
        if (failure == null) {
          return result == null ? null : result.get();
        }
        if (transaction.wroteOutside()) {
          throw failure;
        }
      }
      pauseOrGiveUp(seen, state, failure);
    }
  }

  private static void begin(PinnedTransaction transaction, String... watched) {
    if (watched.length > 0) {
      transaction.watch(watched);
    } else {
      transaction.multi();
    }
  }

  private void pauseOrGiveUp(
      TopologySnapshot.Version seen, RetryState state, NotAppliedException failure) {
    state.failed(failure);
    if (state.isOver()) {
      String text = "Transaction not applied within " + state.spent() + ": " + failure.getMessage();
      NotAppliedException last = new NotAppliedException(text, failure);
      throw context.watch().refused(CallWatch.TRANSACTION, last);
    }
    context.watch().metrics().retried(CallWatch.TRANSACTION, CallWatch.TRANSACTION);
    state.awaitNext(seen, state.backoffNanos());
    state.close(); // The search for a connection counts its own wait.
  }
}
