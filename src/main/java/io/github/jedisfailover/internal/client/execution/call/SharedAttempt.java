package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.internal.base.jedis.CommandHooks;
import io.github.jedisfailover.internal.client.execution.consistency.Exchange;
import io.github.jedisfailover.internal.client.execution.consistency.ReadGuard;
import io.github.jedisfailover.internal.client.execution.consistency.SessionState;
import io.github.jedisfailover.internal.client.execution.durability.DurableBatch;
import io.github.jedisfailover.internal.client.execution.durability.DurableWrite;
import io.github.jedisfailover.internal.client.execution.durability.WaitCommand;
import io.github.jedisfailover.internal.client.execution.failure.CallDeadlineException;
import io.github.jedisfailover.internal.client.execution.failure.NotMultiplexedException;
import io.github.jedisfailover.internal.client.execution.failure.ReplyBuilderException;
import io.github.jedisfailover.internal.client.execution.failure.TooStaleException;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.lag.Proofs;
import io.github.jedisfailover.internal.client.pool.Multiplexing;
import io.github.jedisfailover.internal.client.pool.connection.LeaseFailedException;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.connection.Resp3PairReplies;
import io.github.jedisfailover.internal.client.pool.connection.UnreadRequestException;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedCall;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedCall.State;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedConnection;
import io.github.jedisfailover.internal.client.routing.CommandIntent;
import io.github.jedisfailover.internal.client.routing.CommandNames;
import io.github.jedisfailover.internal.client.routing.KeyHashes;
import io.github.jedisfailover.internal.client.routing.SharedCommands;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * As {@link Attempt}, over a connection that many callers share. It fails in the same ways, so that
 * all rules for repeats hold. Not thread-safe.
 *
 * @param <T> the reply
 */
@NullMarked
final class SharedAttempt<T> implements Exchange<T> {
  /** For a socket without a time-out. */
  private static final long FOR_EVER_NANOS = Long.MAX_VALUE / 4;

  private final CallContext context;
  private final SessionState session;
  private final Lane lane;
  private final SharedConnection shared;
  private final CommandObject<T> command;
  private final SharedCall call;
  private DurableWrite replicated; // null unless it waits for copies

  private SharedAttempt(
      CallContext context,
      SessionState session,
      Lane lane,
      SharedConnection shared,
      CommandObject<T> command,
      SharedCall call) {
    this.context = context;
    this.session = session;
    this.lane = lane;
    this.shared = shared;
    this.command = command;
    this.call = call;
  }

  /**
   * @param session {@code null} for none
   * @param start when the call began
   * @param write {@code null} if its reply need not last
   * @return {@code null} if this attempt has to borrow a connection
   */
  static <T> SharedAttempt<T> of(
      CallContext context,
      SessionState session,
      Lane lane,
      CommandObject<T> command,
      CommandIntent intent,
      long start,
      DurableWrite write) {
    FailoverConfig config = context.config();
    CommandArguments arguments = command.getArguments();
    if (config.sharedConnections() == SharedConnections.OFF
        || !SharedCommands.contain(arguments)
        || CommandHooks.mayBeIn(command)) {
      return null;
    }
    Multiplexing sharing = lane.pool().sharing();
    long now = context.clock().nanos();
    long bytes = SharedCommands.bytes(arguments);
    if (bytes > SharedCommands.MOST_BYTES) {
      if (arguments.getKeys().size() == 1) {
        noteLarge(sharing, arguments, now); // somebody will read it
      }
      return null;
    }
    long deadline = start + config.callTimeout().toNanos();
    boolean copies = write != null && write.isReplicated();
    // A batch waits for its copies as long as it may: who has less time asks alone.
    long sendBy =
        copies
            ? deadline
                - config.copyTimeout().plusMillis(WaitCommand.Patience.GRACE_MILLIS).toNanos()
            : deadline;
    boolean fits =
        !isLarge(sharing, arguments, now)
            && (!copies || sendBy - now > 0 && context.writes().copies().isAnswered());
    SharedConnection shared =
        fits
            ? lane.pool().shared(copies, config.sharedConnections() == SharedConnections.ON, now)
            : null;
    if (shared == null) {
      sharing.bypassed(lane.pool().role());
      return null;
    }
    SharedCall call =
        new SharedCall(arguments, (int) bytes, intent == CommandIntent.MASTER_ONLY, start);
    long left = AttemptTimeout.millis(context, now - start) * 1_000_000L;
    boolean hurried = context.isLimited() || left > 0 && left < socketNanos(config) && !copies;
    call.limit(
        sendBy,
        hurried ? Math.max(deadline, now + left) : deadline + socketNanos(config),
        !hurried);
    SharedAttempt<T> attempt = new SharedAttempt<>(context, session, lane, shared, command, call);
    if (copies) {
      attempt.replicated = write;
      call.goesWith(new DurableBatch(context, lane.pool(), attempt.connection()));
    }
    return attempt;
  }

  private static long socketNanos(FailoverConfig config) {
    int millis = config.clientConfig().getSocketTimeoutMillis();
    return millis == 0 ? FOR_EVER_NANOS : millis * 1_000_000L;
  }

  private static boolean isLarge(Multiplexing sharing, CommandArguments command, long now) {
    return sharing.knowsLarge() && keys(command).anyMatch(key -> sharing.isLarge(key, now));
  }

  private static void noteLarge(Multiplexing sharing, CommandArguments command, long now) {
    keys(command).forEach(key -> sharing.noteLarge(key, now));
  }

  /** A raw command names none. */
  private static IntStream keys(CommandArguments command) {
    return command.getKeys().isEmpty() && command.size() > 1
        ? IntStream.of(KeyHashes.of(CommandNames.at(command, 1)))
        : command.getKeys().stream().mapToInt(KeyHashes::of);
  }

  /**
   * @param guard {@code null} unless it is a read that needs one
   * @param write {@code null} if its reply need not last
   */
  T run(ReadGuard.Call guard, DurableWrite write) {
    try {
      T reply;
      if (guard != null) {
        reply = guard.run(lane, this);
      } else {
        reply = write == null ? receive() : write.run(lane.pool(), arguments(), this::receive);
      }
      lane.answered();
      return reply;
    } catch (TooStaleException e) {
      lane.answered();
      throw e;
    } catch (JedisConnectionException e) {
      throw context.isLimited() ? Attempt.outOfTime(e) : e;
    } catch (Error e) {
      lane.released();
      throw e;
    }
  }

  /**
   * As {@link Attempt#run(Lane, CommandObject, Proofs.Standing)}; {@code null} if it needs no
   * proof.
   */
  T run(Proofs.Standing proof) {
    if (proof != null && !ReadGuard.speaksFor(proof, connection())) {
      lane.answered();
      throw new TooStaleException(lane.pool().address());
    }
    return run(null, null);
  }

  @Override
  public void submit(
      @Nullable CommandArguments before, int timeoutMillis, @Nullable CommandArguments after) {
    call.between(before, timeoutMillis, after);
  }

  @Override
  public @Nullable Object replyBefore() {
    return call.replyBefore();
  }

  @Override
  public @Nullable Object replyAfter() {
    return call.replyAfter();
  }

  private CommandArguments arguments() {
    return command.getArguments();
  }

  @Override
  public NodeConnection connection() {
    return (NodeConnection) shared.connection();
  }

  /** Sends it and waits; the reply is made in this thread, whoever has read it. */
  @Override
  public T receive() {
    State end = shared.run(call);
    if (call.wasLarge()) {
      noteLarge(lane.pool().sharing(), arguments(), context.clock().nanos());
    }
    RuntimeException failure = end == State.ANSWERED ? null : failure(end);
    boolean batched = replicated != null && (end == State.ANSWERED || end == State.CUT);
    if (batched && ((DurableBatch) call.batch()).outcome() != null) {
      replicated.wentWith(((DurableBatch) call.batch()).outcome(), failure);
    }
    if (failure != null && !(batched && call.hasReply())) {
      throw failure;
    }
    if (call.reply() instanceof JedisDataException error) {
      witness(null);
      error.fillInStackTrace(); // it shows the call of whoever was reading
      throw error;
    }
    witness(call.reply());
    try {
      return Resp3PairReplies.of(command).getBuilder().build(call.reply());
    } catch (RuntimeException e) {
      throw new ReplyBuilderException(e);
    }
  }

  private void witness(Object reply) {
    if (!lane.isReplica()) {
      context.following().ended(arguments(), reply);
    }
  }

  private RuntimeException failure(State end) {
    return switch (end) {
      case REFUSED -> full();
      case WITHDRAWN -> withdrawn();
      case LEFT -> left();
      case CUT -> cut();
      default -> new NotMultiplexedException();
    };
  }

  private RuntimeException full() {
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
    if (replicated != null) {
      return new NotMultiplexedException();
    }
    return call.isOverdue(context.clock().nanos())
        ? full()
        : timedOut(); // a read gave a silent server up
  }

  private RuntimeException interrupted() {
    return new JedisException(
        "Interrupted while waiting for " + lane.pool().address(), new InterruptedException());
  }

  private static RuntimeException timedOut() {
    return new JedisConnectionException(new SocketTimeoutException("Read timed out"));
  }

  /**
   * The connection lives on, so a write may yet be applied: until then no replica is sure to have
   * it.
   */
  private RuntimeException left() {
    if (!call.writes()) {
      return call.wasInterrupted() ? interrupted() : timedOut();
    }
    witness(null);
    call.whenSettled(() -> witness(null));
    if (session != null) {
      session.lend();
      call.whenSettled(session::takeBack);
    }
    return call.wasInterrupted()
        ? new CallDeadlineException(new JedisConnectionException(interrupted()))
        : timedOut();
  }

  private RuntimeException cut() {
    witness(null);
    RuntimeException why = shared.failure();
    Throwable cause = why.getCause() instanceof IOException system ? system : why;
    if (!(cause instanceof SocketTimeoutException)) {
      lane.pool().distrustConnectionsAsOldAs(connection());
    }
    JedisConnectionException own = new JedisConnectionException(why.getMessage(), cause);
    return shared.wasUnread(call) ? new UnreadRequestException(own) : own;
  }
}
