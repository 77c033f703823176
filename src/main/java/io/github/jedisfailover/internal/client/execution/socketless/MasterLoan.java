package io.github.jedisfailover.internal.client.execution.socketless;

import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.internal.base.jedis.CallAbort;
import io.github.jedisfailover.internal.base.jedis.ClientCalls;
import io.github.jedisfailover.internal.client.execution.adapter.BorrowerDurableWrites;
import io.github.jedisfailover.internal.client.execution.batch.Opening;
import io.github.jedisfailover.internal.client.execution.batch.UnconfirmedWrites;
import io.github.jedisfailover.internal.client.execution.call.Attempt.Lender;
import io.github.jedisfailover.internal.client.execution.call.CallContext;
import io.github.jedisfailover.internal.client.execution.call.CursorSteps;
import io.github.jedisfailover.internal.client.execution.call.RoutingExecutor;
import io.github.jedisfailover.internal.client.execution.call.Subscribers;
import io.github.jedisfailover.internal.client.execution.marking.WriteProtection;
import io.github.jedisfailover.internal.client.execution.stats.CallTrace;
import io.github.jedisfailover.internal.client.execution.stats.CallWatch;
import io.github.jedisfailover.internal.client.execution.stats.CallsInFlight;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import io.github.jedisfailover.internal.client.routing.Cursors;
import io.github.jedisfailover.internal.client.routing.DataWrites;
import io.github.jedisfailover.internal.client.routing.SideEffects;
import io.github.jedisfailover.internal.client.routing.limits.StallWait;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * A connection to the master that one object holds while it has state. It counts as a consumer, and
 * its calls have the client's durability and observations. Not thread-safe, except for a stream.
 */
@NullMarked
final class MasterLoan implements ClientCalls.Loan {
  private final ConnectionCalls calls;
  private final CallContext context;
  private final CallAbort abort;
  private final NodeConnection connection;
  private final NodePool node;
  private final BoundObjects.Registration registration;
  private final Subscribers.Subscriber endSubscription;

  private MasterLoan(ConnectionCalls calls, Object holder, CallAbort abort, NodeConnection lent) {
    this.calls = calls;
    this.context = calls.paths.context();
    this.abort = abort;
    endSubscription = lent::abort;
    connection = lent;
    node = NodePool.lenderOf(lent);
    registration = calls.paths.bound().register(holder, lent);
    BorrowerDurableWrites.guard(context, node, lent);
    CallsInFlight inFlight = calls.paths.calls(); // The connection must not refer to its holder.
    lent.leftovers().onSubscribe(() -> inFlight.exclude(lent));
    abort.attach(lent::abort);
  }

  /** See {@link ClientCalls#borrow}. */
  static ClientCalls.Opened open(
      ConnectionCalls calls,
      Object holder,
      CallAbort abort,
      List<CommandArguments> first,
      long start) {
    CallContext context = calls.paths.context();
    Opening opening = new Opening(first);
    CallTrace trace =
        first.isEmpty() || !context.watch().isObserved() ? null : context.watch().pipeline(first);
    Supplier<NodeConnection> borrow =
        () -> {
          NodeConnection lent = calls.paths.master().borrow(start, opening.after(Lender.CONSUMER));
          if (trace != null) {
            trace.at(NodePool.lenderOf(lent));
          }
          return lent;
        };
    NodeConnection lent = trace == null ? borrow.get() : trace.around(borrow);
    return new ClientCalls.Opened(new MasterLoan(calls, holder, abort, lent), opening.replies());
  }

  @Override
  public Connection connection() {
    return connection;
  }

  @Override
  public boolean leadsToMaster() {
    return !connection.isBroken() && !node.isRetired() && !node.isDemoted();
  }

  @Override
  public <T> @Nullable T command(CommandObject<T> command) {
    CommandArguments arguments = command.getArguments();
    Supplier<T> run =
        () -> {
          try {
            return execute(command);
          } catch (JedisConnectionException e) {
            throw explained(e, List.of(arguments), false);
          }
        };
    return observed(context.watch().begin(arguments), run);
  }

  @SuppressWarnings("NullAway") // The result is null only if the command's builder returns null.
  private <T> T execute(CommandObject<T> command) {
    CommandArguments arguments = command.getArguments();
    context.note(arguments);
    if (Cursors.index(arguments) > 0) {
      return calls.scan(command, step -> CursorSteps.execute(node, connection, step));
    }
    if (UnconfirmedWrites.isWait(arguments)) {
      prepareWait(arguments);
      Object reply = connection.executeCommand(ConnectionCalls.raw(arguments));
      calls.writes.replied(arguments, reply);
      return command.getBuilder().build(reply);
    }
    if (DataWrites.contain(arguments)) {
      calls.writes.add(node, registration);
    }
    return calls.converted(command, connection::executeCommand);
  }

  private void prepareWait(CommandArguments wait) {
    calls.writes.prepareWait(wait, connection, registration, context);
  }

  @Override
  public List<@Nullable Object> batch(List<CommandArguments> commands, boolean queueing) {
    Supplier<List<@Nullable Object>> run =
        () -> {
          try {
            return exchange(commands);
          } catch (RuntimeException | Error e) {
            connection.setBroken(); // Later commands would get the outstanding replies.
            if (e instanceof JedisConnectionException broken) {
              throw explained(broken, commands, queueing);
            }
            throw e;
          }
        };
    return observed(context.watch().isObserved() ? context.watch().pipeline(commands) : null, run);
  }

  private List<@Nullable Object> exchange(List<CommandArguments> commands) {
    List<@Nullable Object> replies = new ArrayList<>(commands.size());
    int sent = 0;
    for (CommandArguments command : commands) {
      if (UnconfirmedWrites.isWait(command)
          && !connection.leftovers().isQueueing()
          && !calls.writes.wereAllSentBy(registration)) {
        replies.addAll(connection.getMany(sent - replies.size()));
        prepareWait(command);
      }
      context.note(command);
      connection.sendCommand(command);
      sent++;
    }
    replies.addAll(connection.getMany(sent - replies.size()));
    calls.writes.addAll(commands, replies, node, registration);
    return replies;
  }

  private <T> T observed(@Nullable CallTrace trace, Supplier<T> call) {
    if (trace == null) {
      return call.get();
    }
    trace.at(node);
    return trace.around(call);
  }

  private JedisException explained(
      JedisConnectionException failure, List<CommandArguments> commands, boolean queueing) {
    if (failure instanceof NotAppliedException
        || failure instanceof MasterUnavailableException
        || failure instanceof OutcomeUnknownException
        || !connection.isBroken()
        || !node.doubtConnectionsAfter(connection)
        || !mayHaveWritten(commands, queueing)) {
      return failure;
    }
    boolean single = commands.size() == 1;
    String text =
        "%s on %s: sent, no reply; it may have been applied. A connection with state, as from SELECT or WATCH, is not retried"
            .formatted(single ? CommandNames.name(commands.get(0)) : "Pipeline", node.address());
    return context
        .watch()
        .unknown(
            single ? CallWatch.category(SideEffects.of(commands.get(0))) : CallWatch.PIPELINE,
            new OutcomeUnknownException(text, failure));
  }

  private static boolean mayHaveWritten(List<CommandArguments> commands, boolean queueing) {
    boolean queued = queueing;
    for (CommandArguments command : commands) {
      String name = CommandNames.name(command);
      if ("EXEC".equals(name) || !queued && DataWrites.contain(command)) {
        return true;
      }
      queued = "MULTI".equals(name) || queued && !"DISCARD".equals(name);
    }
    return false;
  }

  @Override
  public void outlastingStall(Runnable exchange) {
    StallWait wait = WriteProtection.appliesTo(context) ? StallWait.REPLY : StallWait.NONE;
    connection.timeouts().apply(context.limitRule().ofTransaction(context.clock().nanos(), wait));
    try {
      exchange.run();
    } finally {
      connection.endProtection();
    }
  }

  @Override
  public void prepareSubscription() {
    context.keyspaceFlags().addAt(node, connection);
    if (!context.subscribers().add(endSubscription)) {
      throw RoutingExecutor.closedClient(context);
    }
  }

  @Override
  public void stream(CommandArguments command) {
    connection.send(command);
  }

  @Override
  public @Nullable Object read() {
    return connection.getUnflushedObject();
  }

  @Override
  public void giveBack(@Nullable List<CommandArguments> resets) {
    boolean clean = false;
    try {
      clean = resets != null && reset(resets);
    } finally {
      abort.attach(null);
      context.subscribers().remove(endSubscription);
      registration.end();
      if (clean) {
        connection.leftovers().selectedBack();
      } else {
        connection.spend();
      }
      connection.close();
    }
  }

  private boolean reset(List<CommandArguments> resets) {
    try {
      resets.forEach(connection::sendCommand);
      return resets.isEmpty()
          || connection.getMany(resets.size()).stream()
              .noneMatch(JedisDataException.class::isInstance);
    } catch (JedisException e) {
      return false;
    }
  }
}
