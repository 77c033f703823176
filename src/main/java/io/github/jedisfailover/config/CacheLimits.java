package io.github.jedisfailover.config;

import io.github.jedisfailover.internal.base.text.Checks;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * The limits of the client-side cache that Jedis' {@code CacheConfig} cannot express.
 *
 * @param maxBytes the heap memory that the entries may use, at least 64 KiB. A reply that needs
 *     more than an eighth of it is not cached
 * @param maxStaleness 10 ms to 1 h. A cached reply reflects every write that the master ran at
 *     least this long ago
 * @param maxAge 10 ms to 365 days. An older entry is read again, which limits the effect of changes
 *     that Redis does not report, such as {@code SWAPDB}
 */
@NullMarked
public record CacheLimits(long maxBytes, Duration maxStaleness, Duration maxAge) {
  private static final long MIN_BYTES = 64 << 10;

  /** A tenth of the JVM's maximum heap, a staleness of 1 s and an age of 10 minutes. */
  public static final CacheLimits DEFAULT =
      new CacheLimits(
          Runtime.getRuntime().maxMemory() / 10, Duration.ofSeconds(1), Duration.ofMinutes(10));

  /**
   * Checks the values.
   *
   * @param maxBytes the heap memory that the entries may use
   * @param maxStaleness how long a cached reply may lack a write
   * @param maxAge how long an entry is used
   * @throws IllegalArgumentException if a value is out of range
   */
  public CacheLimits {
    if (maxBytes < MIN_BYTES) {
      throw new IllegalArgumentException(
          "maxBytes must be at least " + MIN_BYTES + ", was " + maxBytes);
    }
    Checks.between("maxStaleness", maxStaleness, Duration.ofMillis(10), Duration.ofHours(1));
    Checks.between("maxAge", maxAge, Duration.ofMillis(10), Duration.ofDays(365));
  }

  /**
   * Changes {@link #maxBytes()}.
   *
   * @param bytes at least 64 KiB
   * @return the changed limits
   */
  public CacheLimits withMaxBytes(long bytes) {
    return new CacheLimits(bytes, maxStaleness, maxAge);
  }

  /**
   * Changes {@link #maxStaleness()}.
   *
   * @param staleness 10 ms to 1 h
   * @return the changed limits
   */
  public CacheLimits withMaxStaleness(Duration staleness) {
    return new CacheLimits(maxBytes, staleness, maxAge);
  }

  /**
   * Changes {@link #maxAge()}.
   *
   * @param age 10 ms to 365 days
   * @return the changed limits
   */
  public CacheLimits withMaxAge(Duration age) {
    return new CacheLimits(maxBytes, maxStaleness, age);
  }
}
