package io.github.jedisfailover.integration.spring;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.springframework.data.redis.cache.RedisCacheWriter;

/** Classifies the methods of {@link RedisCacheWriter} in all supported versions of Spring Data. */
@NullMarked
enum CacheWriterMethod {
  SUPPORTS_ASYNC("supportsAsyncRetrieve"),
  ASYNC_LOOKUP("retrieve"),
  ASYNC_PUT("store"),
  /** The caller needs the reply, so the operation cannot be queued. */
  BLOCKING_LOOKUP("get", "putIfAbsent"),
  PUT("put"),
  EVICTION("remove", "evict", "evictIfPresent"),
  CLEAR("clean", "clear", "invalidate"),
  ANY_COMMAND("execute"),
  WITH_STATISTICS("withStatisticsCollector"),
  STATISTICS("getCacheStatistics", "clearStatistics"),
  /** A method of a newer version. */
  UNKNOWN;

  private static final List<CacheWriterMethod> ALL = List.of(values());

  private final Set<String> names;

  CacheWriterMethod(String... names) {
    this.names = Set.of(names);
  }

  static CacheWriterMethod of(Method method) {
    for (CacheWriterMethod kind : ALL) {
      if (kind.names.contains(method.getName())) {
        return kind;
      }
    }
    return UNKNOWN;
  }
}
