package io.github.jedisfailover.internal.client.pool.dial;

import io.github.jedisfailover.internal.base.connection.Dialer;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Applies the {@link DialRule} to the TCP connections of one node's pool. After a refusal, one
 * caller at a time connects, and the others fail with its exception. Any other result ends that
 * limit. A name that does not resolve counts as a refusal, because it fails as quickly. A missing
 * route does not, because the system can take seconds to report a lost host. Thread-safe.
 */
@NullMarked
public final class DialGate {
  private final MonotonicClock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition result = lock.newCondition();
  private volatile Optional<Refusal> latest = Optional.empty();
  private volatile Runnable onEnd = () -> {};
  private long dialledAt; // The lock guards it. It applies only after a refusal.

  private record Refusal(JedisConnectionException failure, long dialledAt, long arrivedAt) {
    long roundTrip() {
      return arrivedAt - dialledAt;
    }
  }

  public DialGate(MonotonicClock clock) {
    this.clock = clock;
  }

  /** Sets the action that runs when the refusals end. */
  void onEnd(Runnable action) {
    onEnd = action;
  }

  /** Returns whether the latest connection attempt with a result was refused. */
  public boolean isRefusing() {
    return latest.isPresent();
  }

  /** Returns whether the node has refused an attempt that began at this time or later. */
  boolean hasRefusedSince(long nanos) {
    Optional<Refusal> refusal = latest;
    return refusal.isPresent() && refusal.get().dialledAt() - nanos >= 0;
  }

  /** Works like {@link #hasRefusedSince}, but only an answer of the node's host counts. */
  boolean hadNoListenerSince(long nanos) {
    Optional<Refusal> refusal = latest;
    return refusal.isPresent()
        && refusal.get().dialledAt() - nanos >= 0
        && Dialer.hasCause(refusal.get().failure(), Dialer::isRefusal);
  }

  /**
   * Connects if the {@link DialRule} allows it.
   *
   * @throws JedisConnectionException the failure of this attempt, or of a recent one
   */
  public <S> S connect(Supplier<S> dial) {
    if (isRefusing()) {
      takeTurn();
    }
    long start = clock.nanos();
    boolean refused = false;
    try {
      return dial.get();
    } catch (JedisConnectionException e) {
      refused = isRefusal(e);
      if (refused) {
        record(new Refusal(e, start, clock.nanos()));
      }
      throw e;
    } finally {
      if (!refused && isRefusing()) {
        end();
      }
    }
  }

  /** Returns whether a failure or one of its causes is a refused connection attempt. */
  public static boolean isRefusal(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      for (Throwable atAddress : cause.getSuppressed()) {
        if (Dialer.isRefusal(atAddress) || atAddress instanceof UnknownHostException) {
          return true;
        }
      }
    }
    return false;
  }

  private void takeTurn() {
    lock.lock();
    try {
      while (latest.isPresent()) {
        Refusal refusal = latest.get();
        long now = clock.nanos();
        boolean inFlight = dialledAt - refusal.dialledAt() > 0;
        DialRule.Action action =
            DialRule.decide(
                inFlight, now - dialledAt, now - refusal.arrivedAt(), refusal.roundTrip());
        if (action == DialRule.Action.SHARE_REFUSAL) {
          throw refusal.failure();
        }
        if (action == DialRule.Action.DIAL) {
          dialledAt = now;
        }
        if (action != DialRule.Action.AWAIT_RESULT
            || !awaitResult(dialledAt + DialRule.patienceNanos(refusal.roundTrip()) - now)) {
          return;
        }
      }
    } finally {
      lock.unlock();
    }
  }

  /** Waits for the result of an attempt that began at this time or later. */
  void awaitResultSince(long nanos, long mostNanos) {
    long start = clock.nanos();
    lock.lock();
    try {
      boolean waits = true;
      while (waits && latest.isPresent() && !hasRefusedSince(nanos)) {
        long limit = DialRule.INTERVAL_NANOS + 2 * DialRule.patienceNanos(latest.get().roundTrip());
        long left = Math.min(mostNanos, limit) - (clock.nanos() - start);
        waits = left > 0 && awaitResult(left);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Returns false after an interrupt, whose flag stays set. */
  private boolean awaitResult(long nanos) {
    try {
      result.awaitNanos(nanos);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Returns the time until the next attempt is allowed, or 0 if it is allowed now. */
  long nanosUntilTurn() {
    lock.lock();
    try {
      return isRefusing() ? Math.max(0, dialledAt + DialRule.INTERVAL_NANOS - clock.nanos()) : 0;
    } finally {
      lock.unlock();
    }
  }

  private void record(Refusal refusal) {
    lock.lock();
    try {
      if (!hasRefusedSince(refusal.dialledAt() + 1)) {
        if (!isRefusing() || refusal.dialledAt() - dialledAt > 0) {
          dialledAt = refusal.dialledAt();
        }
        latest = Optional.of(refusal);
        result.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  private void end() {
    lock.lock();
    try {
      latest = Optional.empty();
      result.signalAll();
    } finally {
      lock.unlock();
    }
    onEnd.run();
  }
}
