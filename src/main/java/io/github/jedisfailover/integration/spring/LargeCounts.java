package io.github.jedisfailover.integration.spring;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.connection.RedisStreamCommands.XPendingOptions;
import org.springframework.data.redis.core.KeyScanOptions;
import org.springframework.data.redis.core.ScanOptions;

/**
 * Lowers a count to the range of Jedis' {@code int} parameters. Applications pass {@code
 * Long.MAX_VALUE} for "all", which Spring's Jedis driver rejects or turns into -1.
 */
@NullMarked
final class LargeCounts {
  private static final long MOST = Integer.MAX_VALUE;

  private LargeCounts() {}

  /** Returns an argument without such a count unchanged. */
  static Object limited(Object argument) {
    if (argument instanceof Long count && isLarge(count)) {
      return MOST;
    }
    if (argument instanceof ScanOptions options && isLarge(options.getCount())) {
      return limitedScan(options);
    }
    if (argument instanceof XPendingOptions options && isLarge(options.getCount())) {
      return limitedPending(options);
    }
    return argument;
  }

  private static boolean isLarge(@Nullable Long count) {
    return count != null && count > MOST;
  }

  private static ScanOptions limitedScan(ScanOptions options) {
    ScanOptions.ScanOptionsBuilder copy = ScanOptions.scanOptions().count(MOST);
    if (options.getBytePattern() != null) {
      copy.match(options.getBytePattern());
    }
    if (options instanceof KeyScanOptions keys && keys.getType() != null) {
      copy.type(keys.getType());
    }
    return copy.build();
  }

  private static XPendingOptions limitedPending(XPendingOptions options) {
    XPendingOptions copy = XPendingOptions.range(options.getRange(), MOST);
    if (options.getConsumerName() != null) {
      copy = copy.consumer(options.getConsumerName());
    }
    // Spring Data has this option since 4.0.
    return Reflective.get(XPendingOptions.class, options, "getMinIdleTime") instanceof Duration idle
        ? copy.minIdleTime(idle)
        : copy;
  }
}
