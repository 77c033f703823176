package io.github.jedisfailover.internal.base.startup;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import org.jspecify.annotations.NullMarked;

/**
 * A stopwatch that leaves out the time in which the JVM was throttled or paused. One thread waits
 * in short steps and calls {@link #step} after each.
 */
@NullMarked
public final class RunningTime {
  /** Longer steps would hide a CPU quota, which Linux renews every 100 ms. */
  public static final long STEP_MILLIS = 10;

  /** Timers on Windows have a resolution of 16 ms. */
  private static final long PUNCTUAL_MILLIS = 2 * STEP_MILLIS;

  private final MonotonicClock clock;
  private long steppedAt;
  private long millis;
  private long lostMillis;

  public RunningTime(MonotonicClock clock) {
    this.clock = clock;
    steppedAt = clock.millis();
  }

  /** Follows a wait of at most {@link #STEP_MILLIS}. */
  public void step() {
    advance(PUNCTUAL_MILLIS);
  }

  /** Follows a wait for a thread that needed CPU, which does not count. */
  public void skip() {
    advance(0);
  }

  /** Follows a wait of unknown length, such as I/O, which counts in full. */
  public void countInFull() {
    advance(Long.MAX_VALUE);
  }

  private void advance(long expectedMillis) {
    long passed = clock.millis() - steppedAt;
    long counted = Math.min(passed, expectedMillis);
    steppedAt += passed;
    millis += counted;
    lostMillis += passed - counted;
  }

  /** The time in which the JVM could run. */
  public long millis() {
    return millis;
  }

  /** The time in which it could not. */
  public long lostMillis() {
    return lostMillis;
  }

  public long elapsedMillis() {
    return millis + lostMillis;
  }
}
