package io.github.jedisfailover.internal.client.execution.route;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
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
  /** An attempt that begins within this time counts as the start of its call. */
  private static final long START_MILLIS = 50;

  /**
   * An attempt near its deadline gets this long, because an aborted write has an unknown outcome.
   */
  private static final int SHORTEST_ATTEMPT_MILLIS = 200;

  private final MonotonicClock clock;
  private final TopologyView topology;
  private final @Nullable Supplier<FailoverConfig> settings; // Null if the limit is fixed.
  private final long fixedNanos;
  private long start;

  /**
   * Creates a deadline that follows {@code callTimeout}, also if that is changed during the call.
   *
   * @param start when the call began
   */
  public Deadline(
      MonotonicClock clock, TopologyView topology, Supplier<FailoverConfig> settings, long start) {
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
  public static long sendBy(FailoverConfig config, long start) {
    return start + config.callTimeout().toNanos();
  }

  /**
   * Returns how long an attempt may wait for its reply, or 0 for the socket timeout. An attempt at
   * the start of a call has its whole socket timeout, as in Jedis, also if that is longer than
   * {@code callTimeout}. A later attempt has only the time that is left. That time is rounded up,
   * because an attempt that times out before the deadline would be followed by another one.
   *
   * @param limited whether a view's {@code within} ends the attempt in any case
   */
  public static int replyMillis(FailoverConfig config, boolean limited, long elapsedNanos) {
    if (limited) {
      long leftNanos = config.callTimeout().toNanos() - elapsedNanos;
      return (int) Math.max(1, 1 + (leftNanos - 1) / 1_000_000);
    }
    long elapsed = TimeUnit.NANOSECONDS.toMillis(elapsedNanos);
    int socketTimeout = config.clientConfig().getSocketTimeoutMillis();
    if (elapsed < START_MILLIS || socketTimeout == 0) {
      return 0;
    }
    long left = Math.max(config.callTimeout().toMillis(), socketTimeout) - elapsed;
    return (int) Math.max(SHORTEST_ATTEMPT_MILLIS, left);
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
