package io.github.jedisfailover.internal.base.runtime;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Keeps the latest announcement of a switchover that a client has received. Thread-safe. */
@NullMarked
public final class SwitchoverNotice {
  /** Belongs to the sources whose monitors announce nothing. */
  public static final SwitchoverNotice NONE = new SwitchoverNotice(MonotonicClock.SYSTEM);

  /** Covers the notice and the longest pause of writes. An aborted switchover is not announced. */
  private static final long PENDING_NANOS = 2_000_000_000L;

  /** Also covers the time in which the former master keeps its clients. */
  private static final long RECENT_NANOS = 5_000_000_000L;

  private final MonotonicClock clock;
  private final AtomicReference<@Nullable Announcement> latest = new AtomicReference<>();

  /**
   * An announcement, which the monitors may repeat.
   *
   * @param configEpoch the epoch of the master that will be replaced
   * @param since when it arrived first
   * @param until when the switchover has certainly ended
   */
  public record Announcement(long configEpoch, long since, long until) {}

  public SwitchoverNotice(MonotonicClock clock) {
    this.clock = clock;
  }

  public void announce(long configEpoch) {
    long now = clock.nanos();
    latest.updateAndGet(
        known -> {
          if (known == null || now - known.until() >= 0 || known.configEpoch() < configEpoch) {
            return new Announcement(configEpoch, now, now + PENDING_NANOS);
          }
          return known.configEpoch() == configEpoch
              ? new Announcement(configEpoch, known.since(), now + PENDING_NANOS)
              : known;
        });
  }

  /** Returns null unless a switchover was announced in the last few seconds. */
  public @Nullable Announcement recent() {
    Announcement known = latest.get();
    if (known != null && clock.nanos() - known.until() > RECENT_NANOS - PENDING_NANOS) {
      latest.compareAndSet(known, null); // Later calls need not read the clock.
      return null;
    }
    return known;
  }
}
