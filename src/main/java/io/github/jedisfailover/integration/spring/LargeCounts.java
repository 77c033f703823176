package io.github.jedisfailover.integration.spring;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.connection.RedisStreamCommands.XPendingOptions;
import org.springframework.data.redis.connection.stream.StreamReadOptions;
import org.springframework.data.redis.core.KeyScanOptions;
import org.springframework.data.redis.core.ScanOptions;
import org.springframework.util.ClassUtils;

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
    if (argument instanceof StreamReadOptions options && isLarge(options.getCount())) {
      return options.count(MOST);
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
    if (!ClassUtils.hasMethod(XPendingOptions.class, "minIdleTime", Duration.class)) {
      return copy; // Spring Data has this option since 4.0.
    }
    if (!SpringMembers.MIN_IDLE_TIME.exists()) {
      return options;
    }
    return SpringMembers.MIN_IDLE_TIME.of(options) instanceof Duration idle
        ? copy.minIdleTime(idle)
        : copy;
  }
}
