package io.github.jedisfailover.internal.client.execution.route;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.topology.TopologySnapshot;
import io.github.jedisfailover.topology.TopologyView;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Measures the time that one call has left, and limits its waits for a new topology to that time.
 * Not thread-safe.
 */
@NullMarked
public final class Deadline {
  private final MonotonicClock clock;
  private final TopologyView topology;
  private final @Nullable Supplier<ResolvedConfig> settings; // Null if the limit is fixed.
  private final long fixedNanos;
  private long start;

  /**
   * Creates a deadline that follows {@code callTimeout}, also if that is changed during the call.
   *
   * @param start when the call began
   */
  public Deadline(
      MonotonicClock clock, TopologyView topology, Supplier<ResolvedConfig> settings, long start) {
    this.clock = clock;
    this.topology = topology;
    this.settings = settings;
    this.fixedNanos = 0;
    this.start = start;
  }

  /** Creates a deadline at a fixed time from now. */
  public Deadline(MonotonicClock clock, TopologyView topology, Duration limit) {
    this.clock = clock;
    this.topology = topology;
    this.settings = null;
    this.fixedNanos = TimeUnit.NANOSECONDS.convert(limit); // Saturates instead of overflowing.
    this.start = clock.nanos();
  }

  /** Returns when a call must have a connection and have sent its command. */
  public static long sendBy(ResolvedConfig config, long start) {
    return start + config.callTimeout().toNanos();
  }

  /** Returns when the call began, moved forward by the time that does not count. */
  public long start() {
    return start;
  }

  /** Grants the whole time again. */
  public void restart() {
    start = clock.nanos();
  }

  /** Excludes time from the call, such as the time that a blocking command waited at the server. */
  public void extend(long nanos) {
    start += nanos;
  }

  public long elapsedNanos() {
    return clock.nanos() - start;
  }

  public long elapsedMillis() {
    return elapsedNanos() / 1_000_000;
  }

  /** Returns the time that is left, which is negative after the deadline. */
  public long leftNanos() {
    long limit = settings == null ? fixedNanos : settings.get().callTimeout().toNanos();
    return limit - elapsedNanos();
  }

  public boolean hasPassed() {
    return leftNanos() <= 0;
  }

  /**
   * Waits until the topology is newer than {@code seen}, but not beyond the deadline.
   *
   * @param mostNanos a further limit, such as the backoff after a failed attempt
   * @throws redis.clients.jedis.exceptions.JedisException if the thread is interrupted
   */
  public void awaitTopology(TopologySnapshot.Version seen, long mostNanos) {
    topology.awaitNewerThan(seen, Duration.ofNanos(Math.max(0, Math.min(leftNanos(), mostNanos))));
  }
}
