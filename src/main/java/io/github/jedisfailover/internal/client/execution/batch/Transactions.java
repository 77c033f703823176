package io.github.jedisfailover.internal.client.execution.batch;

import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.exceptions.PoolExhaustedException;
import io.github.jedisfailover.internal.base.jedis.ExecConnection;
import io.github.jedisfailover.internal.base.jedis.SpringCalls;
import io.github.jedisfailover.internal.client.execution.adapter.RoutedConnections;
import io.github.jedisfailover.internal.client.execution.call.CallContext;
import io.github.jedisfailover.internal.client.execution.call.CallRetry;
import io.github.jedisfailover.internal.client.execution.call.RetryState;
import io.github.jedisfailover.internal.client.execution.call.ScriptMemory;
import io.github.jedisfailover.internal.client.execution.stats.CallWatch;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.routing.CommandClassifier;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.CommandObjects;
import redis.clients.jedis.Connection;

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
    return open(commands, multi, connections::getConnection);
  }

  /**
   * @param master borrows a connection for a call that began at the given time
   */
  public AbstractTransaction open(
      CommandObjects commands, boolean multi, LongFunction<NodeConnection> master) {
    if (multi && SpringCalls.MULTI.isMarked()) {
      return deferred(commands, master);
    }
    PinnedTransaction opened = on(master.apply(context.clock().nanos()), commands);
    if (multi) {
      opened.multi();
    }
    return opened;
  }

  /** Opens a {@link DeferredTransaction} for a caller that builds its own commands. */
  public AbstractTransaction deferred() {
    return deferred(null, connections::getConnection);
  }

  private AbstractTransaction deferred(
      CommandObjects commands, LongFunction<NodeConnection> master) {
    // Spring only logs a failure of exec(). A failure here still rolls the database back.
    master.apply(context.clock().nanos()).close();
    return new DeferredTransaction(commands, queued -> execute(queued, master));
  }

  /** Runs the commands as one transaction, and retries while certainly nothing was applied. */
  private List<Object> execute(List<CommandObject<?>> queued, LongFunction<NodeConnection> master) {
    Consumer<Connection> receiver = ExecConnection.takeReceiver();
    long start = context.clock().nanos();
    try (RetryState state = retryState(start)) {
      while (true) {
        TopologySnapshot.Version seen = context.routes().table().version();
        PinnedTransaction transaction;
        try {
          transaction = on(master.apply(start), null);
        } catch (PoolExhaustedException e) {
          // A short pool.maxWait must not drop the writes after the database has committed.
          pauseOrGiveUp(seen, state, e);
          continue;
        }
        try (transaction) {
          transaction.multi();
          queued.forEach(transaction::executeCommand);
          List<Object> replies = transaction.exec();
          if (receiver != null) {
            receiver.accept(connections.forBorrower(transaction.detach()));
          }
          return replies;
        } catch (NotAppliedException e) {
          if (!transaction.hasThrown(e)) {
            throw e; // The durability check has refused it, which a retry does not change.
          }
          pauseOrGiveUp(seen, state, e);
        }
      }
    }
  }

  private RetryState retryState(long start) {
    return new RetryState(context, retry, context.deadline(start), () -> CallWatch.TRANSACTION);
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
    try (RetryState state = retryState(start)) {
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
