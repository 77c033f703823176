package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.client.execution.route.Deadline;
import io.github.jedisfailover.internal.client.execution.stats.Parking;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The attempts, the backoff and the deadline of one call. From its first wait until it is closed,
 * the call counts as blocked. Not thread-safe.
 */
@NullMarked
public final class RetryState implements AutoCloseable {
  private final CallContext context;
  private final CallRetry retry;
  private final Deadline deadline;
  private final Supplier<String> name;
  private CallRetry.@Nullable Attempts attempts; // Null until one has failed.
  private Parking.@Nullable Visit parked;
  private @Nullable RuntimeException last;
  private long backoffMillis;
  private boolean exhausted;

  public RetryState(
      CallContext context, CallRetry retry, Deadline deadline, Supplier<String> name) {
    this.context = context;
    this.retry = retry;
    this.deadline = deadline;
    this.name = name;
  }

  /** Counts a failed attempt. */
  public void failed(RuntimeException cause) {
    last = cause;
    attempts = attempts == null ? retry.newCall() : attempts;
    backoffMillis = attempts.failed(cause);
    exhausted |= backoffMillis < 0;
  }

  /** Allows no further attempt. */
  void giveUp() {
    exhausted = true;
  }

  boolean isExhausted() {
    return exhausted;
  }

  /** Returns whether the attempts or the time have run out, or the client was closed. */
  public boolean isOver() {
    return exhausted || deadline.hasPassed() || context.closed().getAsBoolean();
  }

  public long backoffNanos() {
    return TimeUnit.MILLISECONDS.toNanos(backoffMillis);
  }

  /**
   * Waits for a topology that is newer than {@code seen}, but not beyond the deadline.
   *
   * @throws JedisException if the thread is interrupted
   */
  public void awaitNext(TopologySnapshot.Version seen, long mostNanos) {
    if (parked == null) {
      parked = context.watch().parking().visit(name.get(), deadline.start());
      parked.waits();
    }
    deadline.awaitTopology(seen, mostNanos);
  }

  public int attempts() {
    return attempts == null ? 0 : attempts.made();
  }

  /** Returns the failure of the last attempt that was counted. */
  public @Nullable RuntimeException last() {
    return last;
  }

  /** Describes the time and the attempts that the call has used. */
  public String spent() {
    return deadline.elapsedMillis()
        + " ms ("
        + attempts()
        + (attempts() == 1 ? " attempt)" : " attempts)");
  }

  @Override
  public void close() {
    if (parked != null) {
      parked.close();
      parked = null;
    }
  }
}
