package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.UnsizedPoolConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.context.properties.bind.Binder;

/**
 * Decides what Boot's pool properties mean for the client. In an application that comes from
 * Lettuce, those of Jedis had no effect, and those of Lettuce show how many connections it needs.
 */
@NullMarked
final class BootPool {
  static final String LETTUCE_SIZE = "spring.data.redis.lettuce.pool.max-active";

  private static final String JEDIS = "spring.data.redis.jedis.pool.";
  private static final int PRESET_SIZE = 32;
  private static final int LARGEST_SIZE = 256;

  private final Binder properties;
  private final boolean fromLettuce;
  private final UnsizedPoolConfig config = new UnsizedPoolConfig(); // It has Boot's defaults.
  private final List<String> applied = new ArrayList<>();

  BootPool(Binder properties) {
    this.properties = properties;
    fromLettuce = CompatibilitySetting.in(properties) == Compatibility.LETTUCE;
    apply("max-active", Integer.class, config::setMaxTotal);
    apply("max-idle", Integer.class, config::setMaxIdle);
    apply("min-idle", Integer.class, config::setMinIdle);
    apply("max-wait", Duration.class, config::setMaxWait);
    apply("time-between-eviction-runs", Duration.class, config::setTimeBetweenEvictionRuns);
    if (fromLettuce) {
      // Only the builder knows whether a customizer has selected the preset.
      config.ignoreWithRecommended(lettuceSize());
    }
  }

  private <T> void apply(String name, Class<T> type, Consumer<T> setter) {
    properties.bind(JEDIS + name, type).ifBound(setter.andThen(any -> applied.add(JEDIS + name)));
  }

  UnsizedPoolConfig config() {
    return config;
  }

  /** Returns whether the application's Lettuce pool is larger than that of the preset. */
  boolean hasLargeLettucePool() {
    return fromLettuce && lettuceSize() > PRESET_SIZE;
  }

  private int lettuceSize() {
    int size = properties.bind(LETTUCE_SIZE, Integer.class).orElse(0);
    return size < 0 ? LARGEST_SIZE : Math.min(size, LARGEST_SIZE);
  }

  /** Returns the warnings for a client without the preset {@code recommended}. */
  List<String> warningsWithoutPreset() {
    List<String> warnings = new ArrayList<>();
    if (fromLettuce && !applied.isEmpty()) {
      warnings.add(
          "The properties %s had no effect with Lettuce, but now apply to this client's pool. Remove them, or set jedis-failover.preset to recommended, which ignores them."
              .formatted(applied));
    }
    if (hasLargeLettucePool()) {
      warnings.add(
          "The property %s has no effect unless jedis-failover.preset is recommended. Select that preset, or set jedis-failover.pool.max-total."
              .formatted(LETTUCE_SIZE));
    }
    return warnings;
  }
}
