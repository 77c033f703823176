package io.github.jedisfailover.internal.base.settings;

import io.github.jedisfailover.config.CacheLimits;
import io.github.jedisfailover.config.FailoverConfig;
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
  private String firstGiven = "";

  static List<Setting> all() {
    return List.of(
        Setting.of("cache.enabled", Boolean.class, (d, t) -> d.cache.enabled = t.truth())
            .about("Whether replies are cached in this JVM. The cache needs Caffeine.", "false")
            .shown(c -> c.cacheConfig().isPresent()),
        Setting.of(
                "cache.maxSize",
                Integer.class,
                (d, t) -> d.cache.given(t).maxSize = t.number(1, Integer.MAX_VALUE))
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
          draft.cache.given(text).limits.add(before -> change.apply(before, text));
        });
  }

  private CacheSettings given(Text text) {
    firstGiven = firstGiven.isEmpty() ? text.name() : firstGiven;
    return this;
  }

  /**
   * Applies the values on top of what the application has configured in code.
   *
   * @throws IllegalArgumentException if the cache has settings, but is neither enabled nor disabled
   */
  FailoverConfig.Builder applyTo(FailoverConfig given) {
    FailoverConfig.Builder result = given.toBuilder();
    if (Boolean.FALSE.equals(enabled)) {
      return result.withoutCache();
    }
    if (enabled == null && given.cacheConfig().isEmpty()) {
      Needs.check("cache.enabled", null, firstGiven, firstGiven.isEmpty() ? null : firstGiven);
      boolean limited = !given.cacheLimits().equals(CacheLimits.DEFAULT);
      Needs.check("cacheConfig", null, "cacheLimits", limited ? given.cacheLimits() : null);
      return result;
    }
    CacheConfig before = given.cacheConfig().orElseGet(() -> CacheConfig.builder().build());
    CacheLimits changed = given.cacheLimits();
    for (UnaryOperator<CacheLimits> change : limits) {
      changed = change.apply(changed);
    }
    return result
        .cacheLimits(changed)
        .cacheConfig(
            CacheConfig.builder()
                .maxSize(maxSize == null ? before.getMaxSize() : maxSize)
                .cacheable(before.getCacheable())
                .build());
  }
}
