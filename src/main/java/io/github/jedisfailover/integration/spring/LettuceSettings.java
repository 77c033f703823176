package io.github.jedisfailover.integration.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Warns about Lettuce properties. They often remain from an earlier setup or come from a guide,
 * because Lettuce is the default client of Spring Boot.
 */
@NullMarked
final class LettuceSettings {
  private static final String PREFIX = "spring.data.redis.lettuce";
  private static final Logger log = LoggerFactory.getLogger(LettuceSettings.class);

  private LettuceSettings() {}

  /** Boot would accept these properties silently, although they have no effect. */
  static void warnOfThoseIn(Environment environment) {
    Binder binder = Binder.get(environment);
    List<String> names = new ArrayList<>(namesIn(environment));
    if (new BootPool(binder).hasLargeLettucePool()) {
      names.removeIf(name -> name.matches("(?i).*lettuce.pool.max.?active"));
    }
    String pool =
        CompatibilitySetting.in(binder) == Compatibility.LETTUCE
            ? "jedis-failover.pool"
            : "spring.data.redis.jedis.pool or jedis-failover.pool";
    if (ReactiveSetting.isEnabled(environment) && !names.isEmpty()) {
      log.warn(
          "The properties {} have no effect. Reactive commands share one connection to the master, and blocking calls use the pool of {}.",
          names,
          pool);
    } else if (!names.isEmpty()) {
      log.warn(
          "The properties {} have no effect because this client uses Jedis, not Lettuce. Configure its pool with {}.",
          names,
          pool);
    }
  }

  static List<String> namesIn(Environment environment) {
    return Binder.get(environment)
        .bind(PREFIX, Bindable.mapOf(String.class, String.class))
        .map(Map::keySet)
        .map(keys -> keys.stream().sorted().map(key -> PREFIX + "." + key).toList())
        .orElse(List.of());
  }
}
