package io.github.jedisfailover.integration.spring;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Left from before, or out of a guide: Spring Boot takes Lettuce by default. */
@NullMarked
final class LettuceSettings {
  private static final String PREFIX = "spring.data.redis.lettuce";
  private static final Logger log = LoggerFactory.getLogger(LettuceSettings.class);

  private LettuceSettings() {}

  /** They would be taken without a word, and do nothing. */
  static void warnOfThoseIn(Environment environment) {
    List<String> names = namesIn(environment);
    if (!names.isEmpty()) {
      log.warn(
          "The properties {} have no effect because this client uses Jedis, not Lettuce. Configure"
              + " its pool with spring.data.redis.jedis.pool or jedis-failover.pool.",
          names);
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
