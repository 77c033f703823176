package io.github.jedisfailover.internal.base.runtime;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** At most one warning a minute about a trouble that lasts. Thread-safe. */
public final class WarnPace {
  private static final long PERIOD_MILLIS = 60_000;
  private static final long NEVER = Long.MIN_VALUE;

  private final AtomicLong lastMillis = new AtomicLong(NEVER);

  /** As {@link #due(long)}, by the system's clock. */
  public boolean due() {
    return due(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
  }

  /** Whether to warn now; if so, the next minute is silent. */
  public boolean due(long nowMillis) {
    long last = lastMillis.get();
    return (last == NEVER || nowMillis - last >= PERIOD_MILLIS)
        && lastMillis.compareAndSet(last, nowMillis);
  }

  /** Returns how long it takes until {@link #due(long)} allows a warning; 0 if it does now. */
  public long millisUntilDue(long nowMillis) {
    long last = lastMillis.get();
    return last == NEVER ? 0 : Math.max(0, PERIOD_MILLIS - (nowMillis - last));
  }
}
