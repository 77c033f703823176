package io.github.jedisfailover.internal.base.settings;

import io.github.jedisfailover.internal.base.text.Checks;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.csc.CacheConfig;

/** Rejects the options of Jedis' {@link CacheConfig} that this library's cache cannot honor. */
@NullMarked
final class CacheConfigCheck {
  private CacheConfigCheck() {}

  static CacheConfig supported(CacheConfig config) {
    Checks.between("cacheConfig.maxSize", config.getMaxSize(), 1, Integer.MAX_VALUE);
    if (config.getCacheable() == null) {
      throw new IllegalArgumentException("cacheConfig.cacheable must not be null");
    }
    if (config.getEvictionPolicy() != null) {
      throw new IllegalArgumentException(
          "cacheConfig.evictionPolicy is not supported, because the cache also evicts by size in bytes, with Caffeine's policy. Remove the option");
    }
    if (config.getCacheClass() != null) {
      throw new IllegalArgumentException(
          "cacheConfig.cacheClass is not supported, because Jedis' entries cannot record how current they are. Remove the option");
    }
    return config;
  }
}
