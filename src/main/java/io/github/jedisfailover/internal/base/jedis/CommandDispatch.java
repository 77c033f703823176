package io.github.jedisfailover.internal.base.jedis;

import io.github.jedisfailover.internal.base.jedis.ClientCalls.Loan;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Decides whether the client runs a command, a batch or a transaction, or whether it needs a bound
 * connection. That connection is released as soon as its state ends. Not thread-safe, except for
 * {@link #stream()}.
 */
@NullMarked
final class CommandDispatch {
  private final ClientCalls calls;
  private final CallAbort abort;
  private volatile @Nullable BoundCommands bound;
  private @Nullable BoundTransaction begun; // Null unless a transaction has exceeded the budget.

  CommandDispatch(ClientCalls calls, CallAbort abort) {
    this.calls = calls;
    this.abort = abort;
  }

  /** Runs a command that has no {@link ConnectionEffect}. */
  <T> @Nullable T command(CommandObject<T> command) {
    BoundCommands own = bound;
    if (own == null) {
      return calls.command(command, abort);
    }
    BoundConnection connection = own.connection();
    if (command.getArguments().isBlocking()
        && connection.hasNoStateExceptInfinite()
        && !connection.holdsConnection()) {
      return calls.command(command, abort);
    }
    awaitSwitchover(List.of(command.getArguments()));
    return connection.use(loan -> loan.command(command));
  }

  /**
   * Runs the buffered commands as a batch.
   *
   * @param continues see {@link ClientCalls#batch}
   */
  List<@Nullable Object> batch(
      List<CommandArguments> commands, boolean hasEffects, boolean continues) {
    if (bound == null && !hasEffects) {
      return calls.batch(commands, continues, abort);
    }
    if (bound == null && commands.stream().allMatch(this::needsNoState)) {
      return withoutSettings(commands, continues);
    }
    awaitSwitchover(commands);
    try {
      return bind().batch(commands);
    } finally {
      releaseIfFree();
    }
  }

  /** An open transaction must instead finish before the switchover. */
  private void awaitSwitchover(List<CommandArguments> commands) {
    if (!isWatching() && !isQueueing()) {
      calls.awaitSwitchover(commands);
    }
  }

  private boolean needsNoState(CommandArguments command) {
    return hasNoEffect(command) || ConnectionEffect.changesNothing(command, calls.config());
  }

  private static boolean hasNoEffect(CommandArguments command) {
    return ConnectionEffect.of(command) == ConnectionEffect.NONE;
  }

  private List<@Nullable Object> withoutSettings(
      List<CommandArguments> commands, boolean continues) {
    List<CommandArguments> others = commands.stream().filter(CommandDispatch::hasNoEffect).toList();
    List<@Nullable Object> received =
        others.isEmpty() ? new ArrayList<>() : calls.batch(others, continues, abort);
    Iterator<@Nullable Object> next = received.iterator();
    List<@Nullable Object> replies = new ArrayList<>(commands.size());
    for (CommandArguments command : commands) {
      replies.add(hasNoEffect(command) ? next.next() : SafeEncoder.encode("OK"));
    }
    return replies;
  }

  /** Returns null if the transaction will run on the bound connection. */
  ClientCalls.@Nullable Commit beginTransaction() {
    return bound == null ? calls.beginTransaction() : null;
  }

  /** Returns the reply to {@code EXEC}, which may be an error. */
  @Nullable Object transaction(
      ClientCalls.@Nullable Commit commit, List<CommandArguments> commands, boolean hasEffects) {
    BoundTransaction open = begun;
    begun = null;
    try {
      if (open != null) {
        return open.exec(commands);
      }
      if (commit != null && bound == null && !hasEffects) {
        return commit.run(commands);
      }
      awaitSwitchover(commands);
      return new BoundTransaction(bind()).exec(commands);
    } catch (JedisDataException e) {
      return e;
    } finally {
      releaseIfFree();
    }
  }

  /** Sends a part of a transaction, which then needs its connection until it ends. */
  void queueAtServer(List<CommandArguments> commands) {
    if (begun == null) {
      begun = new BoundTransaction(bind());
    }
    begun.queue(commands);
  }

  /** Discards the commands that {@link #queueAtServer} has sent. */
  void discardQueued() {
    BoundTransaction open = begun;
    if (open != null) {
      begun = null;
      open.end();
      releaseIfFree();
    }
  }

  void beginStream(CommandArguments command, ConnectionEffect effect) {
    bind().connection().beginStream(command, effect);
  }

  /** Returns null unless the application reads a connection itself, as for a subscription. */
  @Nullable Loan stream() {
    BoundCommands own = bound;
    return own == null ? null : own.connection().stream();
  }

  private BoundCommands bind() {
    BoundCommands own = bound;
    if (own == null) {
      own = new BoundCommands(calls, abort);
      bound = own;
    }
    return own;
  }

  private void releaseIfFree() {
    BoundCommands own = bound;
    if (own != null
        && begun == null
        && own.connection().hasNoStateExceptInfinite()
        && !own.connection().isInfinite()) {
      release();
    }
  }

  /** Ends all state, and returns whether there was any. */
  boolean release() {
    BoundCommands own = bound;
    if (own != null) {
      begun = null;
      bound = null;
      own.connection().release();
    }
    return own != null;
  }

  /** Closes a connection on which the commands of a failed pipeline or listener could continue. */
  void abandon() {
    discardQueued();
    BoundCommands own = bound;
    if (own != null && (isQueueing() || own.connection().stream() != null)) {
      own.connection().drop();
    }
    releaseIfFree();
  }

  /** Closes the bound connection, so that ending its state needs no I/O. */
  void dropConnection() {
    BoundCommands own = bound;
    if (own != null) {
      own.connection().drop();
    }
  }

  int timeoutMillis() {
    BoundCommands own = bound;
    return own == null ? calls.config().getSocketTimeoutMillis() : own.connection().timeoutMillis();
  }

  void timeoutMillis(int millis) {
    try {
      bind().connection().timeoutMillis(millis);
    } finally {
      releaseIfFree();
    }
  }

  void infinite(boolean on) {
    bind().connection().infinite(on);
    releaseIfFree();
  }

  boolean isInfinite() {
    BoundCommands own = bound;
    return own != null && own.connection().isInfinite();
  }

  boolean isListening() {
    BoundCommands own = bound;
    return own != null && own.connection().isListening();
  }

  /** Returns whether the server queues the commands, because a raw {@code MULTI} was sent. */
  boolean isQueueing() {
    BoundCommands own = bound;
    return own != null && own.connection().state().isQueueing();
  }

  boolean isWatching() {
    BoundCommands own = bound;
    return own != null && own.connection().state().isWatching();
  }

  boolean affectsSubscriptions() {
    BoundCommands own = bound;
    return own != null && own.connection().state().affectsSubscriptions();
  }

  boolean isBroken() {
    BoundCommands own = bound;
    return own != null && own.connection().isBroken();
  }

  int database() {
    BoundCommands own = bound;
    OptionalInt selected = own == null ? OptionalInt.empty() : own.connection().state().database();
    return selected.orElse(calls.config().getDatabase());
  }
}
