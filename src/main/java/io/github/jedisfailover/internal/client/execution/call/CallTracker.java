package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.base.jedis.CallAbort;
import io.github.jedisfailover.internal.client.execution.call.Attempt.Lender;
import io.github.jedisfailover.internal.client.pool.NodePool;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Builder;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Gives one call of a {@code Jedis} object without a socket what a socket would provide: the caller
 * knows which node has run it, and another thread can end its wait. Not thread-safe.
 */
@NullMarked
public final class CallTracker {
  /** A call that has no node looks for an abort at this interval. */
  static final long ABORT_CHECK_NANOS = 200_000_000;

  private final @Nullable CallAbort abort;
  private @Nullable NodePool last;
  private @Nullable NodePool firstWriter;

  /**
   * @param abort null unless the call may block at the server
   */
  public CallTracker(@Nullable CallAbort abort) {
    this.abort = abort;
  }

  /** Returns null if the command has no tracker. */
  static @Nullable CallTracker of(CommandObject<?> command) {
    return command.getBuilder() instanceof TrackedBuilder<?> carrier ? carrier.tracker : null;
  }

  /**
   * Returns the command with a builder that carries the tracker, and converts the raw reply first.
   * The builder passes through the application's own executor, and stays with a retried command.
   */
  public static <T> CommandObject<T> carry(
      CommandObject<T> command,
      @Nullable CallTracker tracker,
      @Nullable UnaryOperator<@Nullable Object> form) {
    return new CommandObject<>(
        command.getArguments(), new TrackedBuilder<>(command.getBuilder(), tracker, form));
  }

  public void attemptAt(NodePool node) {
    last = node;
  }

  /** Records that the node of the last attempt has run a write, although the batch continues. */
  public void wrote() {
    firstWriter = writer();
  }

  /** Returns the node of the last attempt; null if there was none. */
  public @Nullable NodePool last() {
    return last;
  }

  /** Returns the node that has run the call's first write, if the call contains one. */
  public @Nullable NodePool writer() {
    return firstWriter == null ? last : firstWriter;
  }

  boolean isAbortable() {
    return abort != null;
  }

  /** Returns a lender whose connections an abort closes. */
  public Lender abortable(Lender lender) {
    CallAbort own = abort;
    if (own == null) {
      return lender;
    }
    Lender impatient =
        (pool, maxWait, worth) -> {
          BooleanSupplier wanted =
              () -> !own.isRequested() && (worth == null || worth.getAsBoolean());
          return lender.borrow(pool, maxWait, wanted);
        };
    return impatient.andThen(
        (pool, connection) -> {
          connection.onReturn(() -> own.attach(null));
          own.attach(connection::abort);
        });
  }

  public boolean isAborted() {
    return abort != null && abort.isRequested();
  }

  /** Returns the exception of an aborted call, whose type is that of Jedis. */
  public static JedisConnectionException aborted(@Nullable RuntimeException cause) {
    return new JedisConnectionException("Another thread has closed the connection", cause);
  }

  private static final class TrackedBuilder<T> extends Builder<T> {
    private final Builder<T> builder;
    private final @Nullable CallTracker tracker;
    private final @Nullable UnaryOperator<@Nullable Object> form;

    TrackedBuilder(
        Builder<T> builder,
        @Nullable CallTracker tracker,
        @Nullable UnaryOperator<@Nullable Object> form) {
      this.builder = builder;
      this.tracker = tracker;
      this.form = form;
    }

    @Override
    public T build(@Nullable Object reply) {
      return builder.build(form == null ? reply : form.apply(reply));
    }
  }
}
