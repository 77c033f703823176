package io.github.jedisfailover.internal.client.pool.marker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.NullMarked;

/**
 * The writes that were acknowledged behind the markers of one key. A master whose key holds less
 * than the highest of their stamps lacks at least the call with that stamp.
 *
 * <p>A write only updates two counters. Periodic samples of both give the number and the period of
 * lost writes. Any thread may call {@link #add}, and one at a time the other methods. Reads no
 * clock.
 */
@NullMarked
public final class AcknowledgedWrites {
  private final long base;
  private final AtomicLong highest;
  private final LongAdder total = new LongAdder();
  private final List<Period> periods = new ArrayList<>();
  private long sampledAt;
  private long sampledStamp;
  private long sampledTotal;

  /** An estimate of lost writes, and the monotonic times between which they were acknowledged. */
  public record Loss(long writes, long from, long until) {
    public Loss plus(Loss other) {
      return new Loss(
          writes + other.writes,
          from - other.from < 0 ? from : other.from,
          until - other.until > 0 ? until : other.until);
    }
  }

  /** Writes that were not reported yet. Their stamps exceed {@code after}, up to {@code last}. */
  private record Period(long after, long last, Loss all) {
    /** Assumes that the stamps have equal numbers of writes. */
    long writesAbove(long stamp) {
      return stamp <= after
          ? all.writes
          : Math.round((double) all.writes * (last - stamp) / (last - after));
    }
  }

  AcknowledgedWrites(long base, long now) {
    this.base = base;
    highest = new AtomicLong(base);
    sampledStamp = base;
    sampledAt = now;
  }

  void add(long stamp, int writes) {
    total.add(writes);
    if (stamp > highest.get()) {
      highest.accumulateAndGet(stamp, Math::max);
    }
  }

  /** Takes a sample, and returns the highest stamp of an acknowledged write, or 0 for none. */
  public long sample(long now) {
    long stamp = highest.get();
    if (stamp > sampledStamp) {
      long writes = total.sum();
      periods.add(new Period(sampledStamp, stamp, new Loss(writes - sampledTotal, sampledAt, now)));
      sampledStamp = stamp;
      sampledTotal = writes;
    }
    sampledAt = now;
    return stamp == base ? 0 : stamp;
  }

  /** Whether this reply to {@code PEXPIRETIME} is a value that the key's markers can have left. */
  public boolean isCounter(long expiry) {
    return expiry >= base;
  }

  /** Returns the sampled writes with a higher stamp, which no later call returns again. */
  public Optional<Loss> takeAbove(long stamp) {
    Optional<Loss> loss = Optional.empty();
    while (!periods.isEmpty() && periods.get(periods.size() - 1).last > stamp) {
      Period period = periods.remove(periods.size() - 1);
      Loss all = period.all;
      Loss lost = new Loss(Math.max(1, period.writesAbove(stamp)), all.from, all.until);
      loss = Optional.of(loss.map(lost::plus).orElse(lost));
      if (stamp > period.after) {
        Loss rest = new Loss(Math.max(0, all.writes - lost.writes), all.from, all.until);
        periods.add(new Period(period.after, stamp, rest));
      }
    }
    return loss;
  }
}
