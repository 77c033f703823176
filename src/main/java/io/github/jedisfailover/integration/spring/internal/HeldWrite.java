package io.github.jedisfailover.integration.spring.internal;

import io.github.jedisfailover.internal.base.jedis.DriverWrites;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.lettuce.core.output.CommandOutput;
import io.lettuce.core.protocol.CommandWrapper;
import io.lettuce.core.protocol.RedisCommand;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.data.redis.RedisConnectionFailureException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * A write whose caller receives the reply only once it is released. Lettuce's timeout and a
 * cancellation still end the command itself. Only its channel's event loop uses it.
 */
@NullMarked
final class HeldWrite<K, V, T> extends CommandWrapper<K, V, T> {
  private long start = MonotonicClock.SYSTEM.nanos();
  private @Nullable RecordedReply<K, V, T> reply; // Null unless the reply is held.
  private Consumer<HeldWrite<?, ?, ?>> onReply = HeldWrite::release;

  private HeldWrite(RedisCommand<K, V, T> command) {
    super(command);
  }

  /** A write that Lettuce sends again after a reconnection is already wrapped. */
  static HeldWrite<?, ?, ?> of(RedisCommand<?, ?, ?> command) {
    HeldWrite<?, ?, ?> earlier = unwrap(command, HeldWrite.class);
    if (earlier == null) {
      return new HeldWrite<>(command);
    }
    earlier.restart();
    return earlier;
  }

  /** The time that the write was blocked at the former master does not count. */
  private void restart() {
    start = MonotonicClock.SYSTEM.nanos();
  }

  long waitedNanos() {
    return MonotonicClock.SYSTEM.nanos() - start;
  }

  DriverWrites.Command description() {
    return new LettuceCommand(command);
  }

  /** Prepares an attempt, and discards any part of a reply to an earlier one. */
  void hold(Consumer<HeldWrite<?, ?, ?>> listener) {
    reply = new RecordedReply<>();
    onReply = listener;
  }

  RecordedReply<K, V, T> reply() {
    return Objects.requireNonNull(reply);
  }

  @Override
  public CommandOutput<K, V, T> getOutput() {
    return reply == null ? super.getOutput() : reply;
  }

  /** Lettuce calls this method when it has read the reply. */
  @Override
  public void complete() {
    onReply.accept(this);
  }

  /** Passes the reply to the caller. */
  void release() {
    RecordedReply<K, V, T> held = reply();
    reply = null;
    try {
      if (!isDone()) {
        held.replayTo(getOutput());
      }
      super.complete();
    } catch (RuntimeException e) {
      completeExceptionally(e); // The reply does not have the type that the caller expects.
    }
  }

  /** Chooses Spring's exception as for a blocking call. */
  void fail(JedisException cause, DriverWrites rules) {
    String message = String.valueOf(cause.getMessage());
    completeExceptionally(
        rules.isLate(waitedNanos())
            ? new QueryTimeoutException(message, cause)
            : new RedisConnectionFailureException(message, cause));
  }
}
