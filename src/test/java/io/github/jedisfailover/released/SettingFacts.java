package io.github.jedisfailover.released;

import io.github.jedisfailover.RedisFailoverClient;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the values that a setting accepts, as {@code name=value}. The range or the choices are
 * taken from the error messages for invalid values.
 */
final class SettingFacts {
  private static final Pattern RANGE = Pattern.compile("(-?\\d+)( ms)?\\.\\.(\\d+)( ms)?");
  private static final Pattern WORDS = Pattern.compile("one of \\[?([\\w, ]+)");
  private static final String NO_WORD = "?";
  private static final String TOO_LONG = "9999h";

  private SettingFacts() {}

  /** Returns no values if the setting accepts any text or names an external resource. */
  static Stream<String> values(String setting) {
    return Stream.of(NO_WORD, TOO_LONG)
        .map(wrong -> refusal(setting, wrong))
        .flatMap(SettingFacts::named)
        .distinct()
        .map(value -> setting + "=" + value)
        .filter(SettingFacts::isTaken);
  }

  private static Stream<String> named(String refusal) {
    Matcher range = RANGE.matcher(refusal);
    Matcher words = WORDS.matcher(refusal);
    if (range.find()) {
      String unit = range.group(2) == null ? "" : "ms";
      return Stream.of(range.group(1) + unit, range.group(3) + unit);
    }
    if (words.find()) {
      return Stream.of(words.group(1).split(", "));
    }
    return refusal.contains("true or false") ? Stream.of("true", "false") : Stream.of();
  }

  /**
   * @param line {@code name=value}
   */
  static boolean isTaken(String line) {
    String[] parts = line.split("=", 2);
    return parts.length == 2 && refusal(parts[0], parts[1]).isEmpty();
  }

  private static String refusal(String setting, String value) {
    try {
      RedisFailoverClient.builder().settings(Map.of(setting, value));
      return "";
    } catch (IllegalArgumentException e) {
      return e.getMessage();
    }
  }
}
