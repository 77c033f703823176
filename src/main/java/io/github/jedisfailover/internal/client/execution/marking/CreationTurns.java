package io.github.jedisfailover.internal.client.execution.marking;

import io.github.jedisfailover.internal.base.runtime.InterruptFlag;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.connection.LeaseFailedException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Lets one writer create a marker key while the others wait for it. Another writer takes over after
 * a short time, because the first one's connection may be dead. Thread-safe.
 */
@NullMarked
final class CreationTurns {
  private static final long LONGEST_TURN_NANOS = 500_000_000;

  /** A writer waits for one turn for at most this fraction of its time. */
  private static final int PARTS = 4;

  private record Turn(long start, CountDownLatch ended) {}

  private final MonotonicClock clock;
  private final AtomicReference<@Nullable Turn> current = new AtomicReference<>();

  CreationTurns(MonotonicClock clock) {
    this.clock = clock;
  }

  /**
   * Runs the creation, or returns false if it is another writer's turn.
   *
   * @param callNanos how much time the writer had when it first needed the key
   */
  boolean tryRun(long callNanos, Runnable creation) {
    Turn other = current.get();
    Turn own = new Turn(clock.nanos(), new CountDownLatch(1));
    if (other != null && leftNanos(other, callNanos) > 0 || !current.compareAndSet(other, own)) {
      return false;
    }
    try {
      creation.run();
      return true;
    } finally {
      current.compareAndSet(own, null);
      own.ended().countDown();
    }
  }

  /**
   * Waits until the current turn has ended, or may be taken over.
   *
   * @throws LeaseFailedException if the deadline has passed
   */
  void await(long callNanos, long deadline) {
    long left = deadline - clock.nanos();
    if (left <= 0) {
      throw new LeaseFailedException(
          LeaseFailedException.Reason.LATE,
          "the master did not reply before the write was sent",
          null);
    }
    Turn other = current.get();
    boolean interrupted = InterruptFlag.putAside();
    try {
      if (other != null) {
        other.ended().await(Math.min(left, leftNanos(other, callNanos)), TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new JedisException("Interrupted while waiting for the master", e);
    } finally {
      InterruptFlag.restore(interrupted);
    }
  }

  private long leftNanos(Turn turn, long callNanos) {
    return turn.start() + Math.min(LONGEST_TURN_NANOS, callNanos / PARTS) - clock.nanos();
  }
}
