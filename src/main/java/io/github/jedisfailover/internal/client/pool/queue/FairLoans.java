package io.github.jedisfailover.internal.client.pool.queue;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.apache.commons.pool2.impl.GenericObjectPool;

/**
 * Lends the objects of a Commons pool to those that have a place in the line before it: as many as
 * the pool may have objects. Whoever waits, waits in the line, where the order is kept and each
 * object that comes back wakes one. Thread-safe.
 *
 * @param <T> what the pool holds
 */
public final class FairLoans<T> {
  /** How long one that has a place can be forgotten inside of Commons Pool. */
  private static final Duration LONGEST_NAP = Duration.ofMillis(50);

  /** The callers that a hold has kept back get at least this long to take their turns. */
  private static final long BACKLOG_NANOS = 500_000_000;

  private final GenericObjectPool<T> pool;
  private final IntSupplier places;
  private final Borrowing<T> borrowing;
  private final MonotonicClock clock;
  private final WaitingLine line;
  private volatile Duration callTimeout = Duration.ZERO; // Only used during a hold.

  /**
   * Commons Pool's own {@code borrowObject}.
   *
   * @param <T> what the pool holds
   */
  @FunctionalInterface
  public interface Borrowing<T> {
    T within(Duration maxWait) throws Exception;
  }

  /**
   * @param pool asked for its limits only; they may change
   * @param borrowing one attempt
   */
  public FairLoans(GenericObjectPool<T> pool, Borrowing<T> borrowing, MonotonicClock clock) {
    this(pool, pool::getMaxTotal, borrowing, clock);
  }

  /**
   * @param places how many callers are admitted at once; negative for no limit
   */
  public FairLoans(
      GenericObjectPool<T> pool, IntSupplier places, Borrowing<T> borrowing, MonotonicClock clock) {
    this.pool = pool;
    this.places = places;
    this.borrowing = borrowing;
    this.clock = clock;
    line = new WaitingLine(places.getAsInt(), clock);
  }

  /** As the other one, for those whom nothing keeps from waiting. */
  public Duration enter(Duration maxWait) throws InterruptedException {
    return enter(maxWait, null);
  }

  /**
   * Waits for a place, or only looks if the pool is not to block. {@link #leave} gives it back, as
   * soon as there is no object to be had or the object is back in the pool.
   *
   * @param maxWait negative for ever
   * @param worth whether to go on waiting, asked now and then; {@code null} for yes
   * @return how much of it is left
   * @throws NoSuchElementException if there was none in time
   */
  public Duration enter(Duration maxWait, BooleanSupplier worth) throws InterruptedException {
    line.resize(places.getAsInt());
    return line.enter(pool.getBlockWhenExhausted() ? maxWait : Duration.ZERO, worth);
  }

  /**
   * Works like {@link #enter(Duration, BooleanSupplier)}, except during a {@link #hold}. The pool
   * is not exhausted then, so its settings for exhaustion apply only when the hold has ended and
   * its backlog has had time to drain.
   *
   * @param timeLeft until the caller's deadline; {@code null} if it has none
   * @throws HeldBackException if the wait ends before the hold does
   */
  public Duration enter(Duration maxWait, Duration timeLeft, BooleanSupplier worth)
      throws InterruptedException {
    if (!line.isHeld()) {
      return enter(maxWait, worth);
    }
    long deadline = clock.nanos() + (timeLeft == null ? callTimeout : timeLeft).toNanos();
    Duration own = pool.getBlockWhenExhausted() ? maxWait : Duration.ZERO;
    for (boolean held = true; ; held = line.isHeld()) {
      Duration backlog = Duration.ofNanos(Math.min(BACKLOG_NANOS, deadline - clock.nanos()));
      try {
        return line.enter(own.isNegative() || own.compareTo(backlog) > 0 ? own : backlog, worth);
      } catch (NoSuchElementException e) {
        if (!held || deadline - clock.nanos() <= 0 || worth != null && !worth.getAsBoolean()) {
          throw line.isHeld() ? new HeldBackException() : e;
        }
        own = Duration.ZERO; // It has expired.
      }
    }
  }

  /**
   * Takes an object, for whoever has a place. So there is nothing to wait for, unless the pool's
   * evictor is just looking at the object, or another thread makes one for stock. Commons Pool can
   * forget a waiter then: one that was woken for an object which somebody else took is not there to
   * be interrupted by {@code close()}. So nobody waits in it for long.
   *
   * @param maxWait negative for ever
   * @param refuse throws if there is nothing to wait for any more
   * @throws Exception what Commons Pool throws
   */
  public T take(Duration maxWait, Runnable refuse) throws Exception {
    long start = 0; // not read unless needed: the clock takes longer than an idle object
    Duration left = maxWait;
    while (true) {
      refuse.run();
      boolean last = !left.isNegative() && left.compareTo(LONGEST_NAP) <= 0;
      try {
        return borrowing.within(last ? left : LONGEST_NAP);
      } catch (NoSuchElementException e) {
        if (last || !isExhausted(e) || !pool.getBlockWhenExhausted()) {
          throw e;
        }
      }
      if (!maxWait.isNegative()) {
        long now = clock.nanos();
        start = start == 0 ? now - LONGEST_NAP.toNanos() : start;
        left = maxWait.minusNanos(now - start);
        left = left.isNegative() ? Duration.ZERO : left;
      }
    }
  }

  /**
   * Whether there was no object in time. Otherwise a new one did not pass its first check, which
   * Commons Pool reports as the same type.
   */
  public static boolean isExhausted(Exception e) {
    return e instanceof NoSuchElementException
        && e.getCause() == null
        && !String.valueOf(e.getMessage()).startsWith("Unable");
  }

  /** Gives a place back. Never blocks. */
  public void leave() {
    line.leave();
  }

  /** Lets everybody in, one after the other, to be refused. */
  public void dissolve() {
    line.dissolve();
  }

  /**
   * Nobody is let in from here on. Before anybody has entered.
   *
   * @param callTimeout how long the hold may extend the wait of a caller without a deadline
   * @return the number of places, all of which {@link #letIn} must give back
   */
  public int hold(Duration callTimeout) {
    this.callTimeout = callTimeout;
    return line.hold();
  }

  /** Gives places back that {@link #hold} took. */
  public void letIn(int number) {
    line.release(number);
  }

  /** Returns whether {@link #hold} still keeps places back. */
  public boolean isHeld() {
    return line.isHeld();
  }

  /** Returns how long the first queued caller has waited; 0 if there is none. */
  public long longestWaitNanos() {
    return line.longestWaitNanos();
  }

  /** Returns whether a caller queues, in constant time. */
  public boolean hasWaiters() {
    return !line.isEmpty();
  }

  /** How many wait for a place. */
  public int waiting() {
    return line.length();
  }
}
