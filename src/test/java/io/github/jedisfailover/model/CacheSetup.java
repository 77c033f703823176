package io.github.jedisfailover.model;

import io.github.jedisfailover.config.CacheLimits;
import java.time.Duration;
import redis.clients.jedis.csc.CacheConfig;

/** The limits of the client-side cache in a scenario that has one. */
record CacheSetup(int maxSize, Duration maxStaleness) {

  /** The small size causes evictions, and the short staleness causes barriers. */
  static CacheSetup draw(Draw draw) {
    return new CacheSetup(
        draw.oneOf(16, 10_000, 10_000), Duration.ofMillis(draw.oneOf(20, 200, 1000, 1000)));
  }

  CacheConfig config() {
    return CacheConfig.builder().maxSize(maxSize).build();
  }

  CacheLimits limits() {
    return CacheLimits.DEFAULT.withMaxStaleness(maxStaleness);
  }
}
