package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.base.jedis.JavaAgents;
import io.github.jedisfailover.internal.base.jedis.QueuedSpans;
import io.github.jedisfailover.internal.client.execution.consistency.ReadGuard;
import io.github.jedisfailover.internal.client.execution.consistency.SessionState;
import io.github.jedisfailover.internal.client.execution.consistency.WaitDecision;
import io.github.jedisfailover.internal.client.execution.durability.DurableWrite;
import io.github.jedisfailover.internal.client.execution.failure.CallDeadlineException;
import io.github.jedisfailover.internal.client.execution.failure.NotMultiplexedException;
import io.github.jedisfailover.internal.client.execution.failure.TooStaleException;
import io.github.jedisfailover.internal.client.execution.marking.WriteProtection;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.pool.connection.LeaseFailedException;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedCall;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedCall.State;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedConnection;
import io.github.jedisfailover.internal.client.routing.CommandIntent;
import io.github.jedisfailover.internal.client.routing.SharedCommands;
import io.github.jedisfailover.internal.client.routing.SharedCommands.Kind;
import io.github.jedisfailover.internal.client.routing.limits.StallWait;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Sends the commands of one attempt on a shared connection, and waits for their replies and their
 * replicas. It fails in the same ways as a pooled connection. Not thread-safe.
 */
@NullMarked
public final class SharedExchange {

  private static final CommandArguments MULTI = new CommandArguments(Command.MULTI);
  private static final CommandArguments EXEC = new CommandArguments(Command.EXEC);
  private static final int MULTI_EXEC_BYTES =
      (int) (SharedCommands.bytes(MULTI) + SharedCommands.bytes(EXEC));

  /** What the commands are. */
  public enum Form {
    COMMAND,
    PIPELINE,
    /** The exchange sends them between {@code MULTI} and {@code EXEC}. */
    TRANSACTION
  }

  private final CallContext context;
  private final @Nullable SessionState session;
  private final Lane lane;
  private final AttemptPlan plan;
  private final SharedConnection shared;
  private final Kind kind;
  private final Form form;
  private final List<CommandArguments> commands;
  private final @Nullable DurableWrite write;
  private final SharedCall call;
  private final @Nullable WaitDecision queued; // Null unless the call fails fast.
  private boolean sent;

  /**
   * @param commands those for which the carrier was chosen
   * @param write null unless they must be durable
   */
  public SharedExchange(
      CallContext context,
      @Nullable SessionState session,
      Carriers.Shared carrier,
      Form form,
      List<CommandArguments> commands,
      @Nullable DurableWrite write) {
    this.context = context;
    this.session = session;
    this.form = form;
    this.commands = commands;
    this.write = write;
    lane = carrier.lane();
    plan = carrier.plan();
    shared = carrier.connection();
    kind = carrier.kind();
    boolean writes = plan.intent() == CommandIntent.MASTER_ONLY;
    call =
        form == Form.TRANSACTION
            ? new SharedCall(
                enclosed(commands), carrier.bytes() + MULTI_EXEC_BYTES, writes, plan.start())
            : new SharedCall(commands, carrier.bytes(), writes, plan.start());
    call.largeAbove(SharedCommands.LARGE_BYTES);
    if (!writes || form != Form.COMMAND) {
      call.oneOfAtMost(SharedCommands.MOST_READS);
    }
    if (write != null && !write.isReplicated()) {
      call.withdrawIfLate(); // The pause may have ended the lease, and no time is left to await it.
    }
    if (kind != Kind.SHORT) {
      call.markCostly();
    }
    if (kind == Kind.COLLECTION_READ) {
      call.queueWhile(() -> !lane.pool().evidence().isUnresponsive());
    }
    queued = context.failsFast() ? NodeChecks.untilDown(lane.pool()) : null;
    if (queued != null) {
      call.queueWhile(queued);
    }
  }

  private static List<CommandArguments> enclosed(List<CommandArguments> commands) {
    List<CommandArguments> all = new ArrayList<>(commands.size() + 2);
    all.add(MULTI);
    all.addAll(commands);
    all.add(EXEC);
    return all;
  }

  /**
   * Gives the attempt its marker and its time limits. If it throws, nothing was sent.
   *
   * @param protection null if {@code retryWrites} does not apply
   */
  public void prepare(@Nullable WriteProtection protection, long now) {
    if (protection == null) {
      limit(StallWait.NONE, now);
      return;
    }
    // The creation of a marker key has the limits of its write, which then usually gets a marker.
    limit(StallWait.VERDICT, now);
    protection.prepare(lane.pool(), shared, call, plan.start());
    if (protection.stallWait() != StallWait.VERDICT) {
      limit(protection.stallWait(), now);
    }
  }

  private void limit(StallWait wait, long now) {
    call.limit(
        plan.limits(plan.patience(lane), wait, now), lane.pool().evidence().hasFailedProbe());
  }

  /** See {@link SharedCall#awaitUninterruptibly}. */
  public void awaitUninterruptibly() {
    call.awaitUninterruptibly();
  }

  /**
   * Runs the attempt between its checks.
   *
   * @param guard null unless the commands are reads that need checks
   * @param receiver calls {@link #send}, and returns the result
   */
  public <T> T run(ReadGuard.@Nullable Call guard, Supplier<T> receiver) {
    boolean longRead = plan.isLongRead(lane);
    try {
      if (longRead) {
        lane.pool().longReads().begin(call, connection());
      }
      T result;
      if (guard != null) {
        result = guard.run(lane, new SharedRead<>(call, connection(), receiver));
      } else {
        result = write == null ? receiver.get() : write.run(lane.pool(), call, receiver);
      }
      lane.answered();
      return result;
    } catch (TooStaleException e) {
      lane.answered();
      throw e;
    } catch (Error e) {
      lane.released();
      throw e;
    } finally {
      if (longRead) {
        lane.pool().longReads().end(call, call.hasReply());
      }
    }
  }

  /** Sends the commands, and returns once all have their replies, which may be errors. */
  public void send() {
    State end = shared.run(call);
    sent = end == State.ANSWERED || end == State.CUT || end == State.LEFT;
    if (call.wasLarge()) {
      lane.pool().sharing().largeKeys().add(commands, context.clock().nanos());
    }
    if (sent && form != Form.COMMAND && JavaAgents.PRESENT) {
      NodeAddress node = lane.pool().address();
      QueuedSpans.showSent(call.commands(), new HostAndPort(node.host(), node.port()));
    }
    RuntimeException failure = end == State.ANSWERED ? null : failure(end);
    boolean cutBeforeOffset = end == State.CUT && call.batchCheck() != null && call.hasReply();
    if (failure != null && !cutBeforeOffset) {
      throw failure;
    }
    // An error in the place of EXEC's list shows that no command has run.
    boolean aborted = form == Form.TRANSACTION && !(call.reply() instanceof List);
    if (write != null && !aborted) {
      write.answered(shared, call);
    }
    SharedReplies.record(context, lane, call, commands, write);
    if (form == Form.TRANSACTION && (write == null || !write.hasWaited())) {
      context.following().visited(); // Its reads may have shown more than the replicas have.
    }
  }

  /** Returns whether the commands may have reached the server. */
  public boolean wasSent() {
    return sent;
  }

  /** Returns the replies that have arrived, including those to {@code MULTI} and {@code EXEC}. */
  public List<@Nullable Object> replies() {
    return call.replies();
  }

  @Nullable Object lastReply() {
    return call.reply();
  }

  /** See {@link SharedConnection#query}. */
  public @Nullable Object query(CommandArguments command) {
    return shared.query(call, command);
  }

  /** Returns the connection to identify it, never for I/O. */
  public NodeConnection connection() {
    return (NodeConnection) shared.connection();
  }

  private void recordUncertain() {
    if (!lane.isReplica()) {
      commands.forEach(context.following()::failed);
    }
  }

  private RuntimeException failure(State end) {
    return switch (end) {
      case REFUSED -> queueFull();
      case WITHDRAWN -> withdrawn();
      case LEFT -> abandoned();
      case CUT -> connectionLost();
      default -> new NotMultiplexedException();
    };
  }

  private RuntimeException queueFull() {
    return new LeaseFailedException(
        LeaseFailedException.Reason.EXHAUSTED,
        "No free capacity on the shared connection to "
            + lane.pool().address()
            + " ("
            + shared
            + ")",
        null);
  }

  private RuntimeException withdrawn() {
    if (call.wasInterrupted()) {
      return interrupted();
    }
    if (kind == Kind.COLLECTION_READ || queued != null && !queued.getAsBoolean()) {
      return new NotMultiplexedException();
    }
    // A read has given up on an unresponsive server.
    return call.isOverdue(context.clock().nanos()) ? queueFull() : timedOut();
  }

  private RuntimeException interrupted() {
    return new JedisException(
        "Interrupted while waiting for " + lane.pool().address(), new InterruptedException());
  }

  private static RuntimeException timedOut() {
    return new JedisConnectionException(new SocketTimeoutException("Read timed out"));
  }

  /**
   * Handles a caller that stops waiting after its commands were sent. The connection stays open, so
   * a write may still be applied. No replica is known to have it until its reply arrives.
   */
  private RuntimeException abandoned() {
    if (!call.writes()) {
      return call.wasInterrupted() ? interrupted() : timedOut();
    }
    recordUncertain();
    call.whenSettled(this::recordUncertain);
    if (session != null) {
      session.lend();
      call.whenSettled(session::takeBack);
    }
    if (call.wasInterrupted()) {
      return new CallDeadlineException(new JedisConnectionException(interrupted()));
    }
    commands.forEach(lane.pool().evidence()::timedOut);
    return timedOut();
  }

  private RuntimeException connectionLost() {
    recordUncertain();
    RuntimeException failure = shared.failure();
    Throwable cause = failure.getCause() instanceof IOException system ? system : failure;
    if (cause instanceof SocketTimeoutException) {
      commands.forEach(lane.pool().evidence()::timedOut);
    } else {
      lane.pool().doubtConnectionsAfter(connection());
    }
    return new JedisConnectionException(failure.getMessage(), cause);
  }
}
