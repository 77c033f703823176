package io.github.jedisfailover.comparison.sentinel;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import redis.clients.jedis.exceptions.JedisException;

/** Bounded waits. A condition that throws a {@link JedisException} counts as false. */
final class Waiting {
  /**
   * The time after which a group is considered to need an operator. It covers a split vote, which
   * Sentinel retries after twice the failover timeout, and the resynchronization that follows.
   */
  static final Duration PATIENCE = Duration.ofSeconds(55);

  private static final Duration SHORTEST_POLL = Duration.ofMillis(5);
  private static final Duration LONGEST_POLL = Duration.ofMillis(100);

  private Waiting() {}

  /** Thrown if the monitors do not restore a group. This is a result, not an error of the test. */
  static final class NoRecoveryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NoRecoveryException(String message) {
      super(message);
    }
  }

  /** Waits for a condition that the monitors must bring about. */
  static void forRecovery(String expected, BooleanSupplier condition) {
    if (!atMost(PATIENCE, condition)) {
      throw new NoRecoveryException("gave up waiting for " + expected);
    }
  }

  /** Waits for a condition without which the scenario cannot be staged. */
  static void forStaging(String expected, BooleanSupplier condition) {
    if (!atMost(PATIENCE, condition)) {
      throw new IllegalStateException("Timed out waiting for " + expected);
    }
  }

  /** Returns whether the condition became true within the limit. */
  static boolean atMost(Duration limit, BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!holds(condition)) {
      long elapsed = System.nanoTime() - start;
      if (elapsed > limit.toNanos()) {
        return false;
      }
      // Short waits stay precise, and long waits use little CPU time.
      long poll = Math.max(SHORTEST_POLL.toNanos(), Math.min(LONGEST_POLL.toNanos(), elapsed / 20));
      pause(Duration.ofNanos(poll));
    }
    return true;
  }

  private static boolean holds(BooleanSupplier condition) {
    try {
      return condition.getAsBoolean();
    } catch (JedisException e) {
      return false;
    }
  }

  /** Lets time pass. Use this only where the duration is part of the scenario. */
  static void pause(Duration duration) {
    try {
      Thread.sleep(duration.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while waiting", e);
    }
  }
}
