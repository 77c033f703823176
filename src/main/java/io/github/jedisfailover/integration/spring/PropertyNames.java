package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.settings.NamedSettings;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The library's names and those of the properties: {@code callTimeout}, {@code call-timeout}. */
final class PropertyNames {
  private PropertyNames() {}

  static String property(String setting) {
    StringBuilder property = new StringBuilder(JedisFailoverProperties.PREFIX).append('.');
    for (char c : setting.toCharArray()) {
      if (Character.isUpperCase(c)) {
        property.append('-');
      }
      property.append(Character.toLowerCase(c));
    }
    return property.toString();
  }

  /** Returns what all spellings of a property have in common, without the index of a list. */
  static String letters(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
  }

  /** Messages of the library begin with the setting that they are about. */
  static Optional<String> settingIn(String message) {
    return NamedSettings.names().stream()
        .filter(n -> message.matches("(?s)" + Pattern.quote(n) + "[ :,].*"))
        .max(Comparator.comparingInt(String::length));
  }
}
