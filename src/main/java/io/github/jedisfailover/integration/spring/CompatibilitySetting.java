package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.text.Shown;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.context.properties.bind.Binder;

/** The property that selects a {@link Compatibility}. No bean's condition depends on it. */
@NullMarked
final class CompatibilitySetting {
  static final String PROPERTY = "jedis-failover.compatibility";

  private CompatibilitySetting() {}

  /**
   * @throws WrongSettingException if the value names no driver
   */
  static Compatibility in(Binder properties) {
    String value = properties.bind(PROPERTY, String.class).orElse("");
    return switch (value.strip().toLowerCase(Locale.ROOT)) {
      case "", "jedis" -> Compatibility.JEDIS;
      case "lettuce" -> Compatibility.LETTUCE;
      default ->
          throw new WrongSettingException(
              new IllegalArgumentException(
                  PROPERTY + " must be jedis or lettuce" + Shown.was(value)));
    };
  }

  /** Returns the values with their descriptions, for editors. */
  static Map<String, String> choices() {
    Map<String, String> choices = new LinkedHashMap<>();
    choices.put("jedis", "Behaves like Spring's Jedis driver.");
    choices.put("lettuce", "Behaves like Spring's Lettuce driver, which is Boot's default.");
    return choices;
  }
}
