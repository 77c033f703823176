package io.github.jedisfailover.config;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Protocol;

/** Records what has set the socket timeout. */
@NullMarked
enum TimeoutOrigin {
  DEFAULT,
  /** A {@code JedisClientConfig}, which does not show where its own value came from. */
  CLIENT_CONFIG,
  COMMAND_TIMEOUT,
  PRESET,
  /**
   * The setting {@code socketTimeout}. It remains the origin if a later call replaces the value.
   */
  SETTING;

  /** Returns the origin after a further change of the value. */
  TimeoutOrigin then(TimeoutOrigin change) {
    return this == SETTING ? this : change;
  }

  /**
   * Returns the origin in a finished configuration. The value of a {@code JedisClientConfig} counts
   * as unset if it is Jedis' default, and as a copy if it equals the command timeout.
   */
  TimeoutOrigin resolved(int millis, @Nullable Duration commandTimeout) {
    if (this != DEFAULT && this != CLIENT_CONFIG) {
      return this;
    }
    boolean unset = millis == Protocol.DEFAULT_TIMEOUT;
    if (commandTimeout != null && (unset || millis == commandTimeout.toMillis())) {
      return COMMAND_TIMEOUT;
    }
    return unset ? DEFAULT : CLIENT_CONFIG;
  }
}
