package io.github.jedisfailover.internal.base.settings;

import io.github.jedisfailover.config.CacheLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.csc.CacheConfig;

/** The settings of the client-side cache, and the values that were given for them by name. */
@NullMarked
final class CacheSettings {
  private final List<UnaryOperator<CacheLimits>> limits = new ArrayList<>();
  private @Nullable Boolean enabled;
  private @Nullable Integer maxSize;

  static List<Setting> all() {
    return List.of(
        Setting.of("cache.enabled", Boolean.class, (d, t) -> d.cache.enabled = t.truth())
            .about("Whether replies are cached in this JVM. The cache needs Caffeine.", "false")
            .shown(c -> c.cacheConfig().isPresent()),
        Setting.of(
                "cache.maxSize",
                Integer.class,
                (d, t) -> d.cache.maxSize = t.number(1, Integer.MAX_VALUE))
            .about("Maximum number of cached replies.", "10000"),
        limit("cache.maxBytes", String.class, (l, t) -> l.withMaxBytes(t.bytes()))
            .about(
                "Heap memory for cached replies, such as 64MB. The default is a tenth of the heap."),
        limit("cache.maxStaleness", Duration.class, (l, t) -> l.withMaxStaleness(t.duration()))
            .about("Longest time for which a cached reply may lack a write.", "1s"),
        limit("cache.maxAge", Duration.class, (l, t) -> l.withMaxAge(t.duration()))
            .about("Age at which a cached reply is read again.", "10m"));
  }

  private static Setting limit(
      String name, Class<?> type, BiFunction<CacheLimits, Text, CacheLimits> change) {
    return Setting.of(
        name,
        type,
        (draft, text) -> {
          change.apply(CacheLimits.DEFAULT, text); // This checks the value at once.
          draft.cache.limits.add(before -> change.apply(before, text));
        });
  }

  /**
   * Applies the values on top of what the application has configured in code.
   *
   * @throws IllegalArgumentException if the cache has limits, but is neither enabled nor disabled
   */
  void applyTo(ClientDraft client) {
    boolean isUntouched =
        enabled == null
            && maxSize == null
            && limits.isEmpty()
            && client.cacheLimits == CacheLimits.DEFAULT;
    CacheConfig given = client.cacheConfig;
    if (isUntouched && given == null) {
      return; // A start without a cache need not load its classes.
    }
    CacheConfig before = given == null ? CacheConfig.builder().build() : given;
    int size = maxSize == null ? before.getMaxSize() : maxSize;
    CacheLimits changed = client.cacheLimits;
    for (UnaryOperator<CacheLimits> change : limits) {
      changed = change.apply(changed);
    }
    if (enabled == null ? given != null : enabled) {
      client
          .cacheConfig(CacheConfig.builder().maxSize(size).cacheable(before.getCacheable()).build())
          .cacheLimits(changed);
      return;
    }
    if (enabled == null && (size != before.getMaxSize() || !changed.equals(CacheLimits.DEFAULT))) {
      throw new IllegalArgumentException(
          "cache.enabled must be set, or cacheConfig(..) called, when a limit of the cache is set");
    }
    client.cacheConfig = null;
    client.cacheLimits = CacheLimits.DEFAULT;
  }
}
