package io.github.jedisfailover.internal.base.settings;

import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Names and values out of what configuration files are read into. */
public final class SettingMap {
  private static final Set<String> PAIRS = Set.of("addressMap", "zones", "renameCommand");

  /** Its parts have commas of their own. */
  private static final String LINES = "listener.users";

  private SettingMap() {}

  /**
   * Maps inside of the map give names with dots: {@code retry: {maxAttempts: 3}} is {@code
   * retry.maxAttempts}. Lists and arrays become texts with commas.
   *
   * @throws IllegalArgumentException if a value is null or a name stands there twice
   */
  public static Map<String, String> flat(Map<?, ?> map) {
    Map<String, String> flat = new LinkedHashMap<>();
    flatten("", map, flat);
    return flat;
  }

  private static void flatten(String prefix, Map<?, ?> map, Map<String, String> flat) {
    map.forEach(
        (key, value) -> {
          String name = NamedSettings.canonical(ByteOrderMark.strip(prefix + key));
          if (value instanceof Map<?, ?> inner && !PAIRS.contains(name)) {
            flatten(name + ".", inner, flat);
          } else if (flat.putIfAbsent(name, text(name, value)) != null) {
            throw new IllegalArgumentException(
                NamedSettings.shownName(name) + " is given twice. Remove one of the values");
          }
        });
  }

  private static String text(String name, Object value) {
    if (value == null) {
      throw new IllegalArgumentException(
          NamedSettings.shownName(name) + " must have a value, was null");
    }
    if (value instanceof Map<?, ?> pairs) {
      return pairs.entrySet().stream()
          .map(e -> e.getKey() + "=" + e.getValue())
          .collect(Collectors.joining(","));
    }
    if (value instanceof Object[] array) {
      return text(name, Arrays.asList(array));
    }
    return value instanceof Collection<?> parts
        ? parts.stream()
            .map(String::valueOf)
            .collect(Collectors.joining(name.equals(LINES) ? "\n" : ","))
        : value.toString();
  }

  /**
   * Those whose names begin with the prefix, without it; defaults of the properties included.
   *
   * @throws IllegalArgumentException if the file's encoding has made a setting unreadable
   */
  public static Map<String, String> of(Properties properties, String prefix) {
    Map<String, Object> all = new TreeMap<>();
    properties.stringPropertyNames().forEach(key -> all.put(key, properties.getProperty(key)));
    properties.forEach((key, value) -> all.put(key.toString(), value)); // also numbers and lists
    Map<String, Object> named = new LinkedHashMap<>();
    all.forEach(
        (key, value) -> {
          String name = ByteOrderMark.strip(key);
          rejectUnreadable(key, name, value, prefix);
          // The mark hides a comment in the first line, and a later line overrides the first.
          boolean skipped =
              !name.equals(key) && (name.matches("([#!].*)?") || properties.containsKey(name));
          if (!skipped && name.startsWith(prefix)) {
            named.put(name.substring(prefix.length()), value);
          }
        });
    return flat(named);
  }

  private static void rejectUnreadable(String key, String name, Object value, String prefix) {
    if (key.contains("\0") && key.replace("\0", "").contains(prefix)) {
      throw new IllegalArgumentException(
          "The properties cannot be read because their file is saved as UTF-16. Save it as UTF-8");
    }
    // After the mark and a space, Properties takes the whole first line for the mark's value.
    if (name.isEmpty()
        && !key.isEmpty()
        && value.toString().matches("(?![#!])" + Pattern.quote(prefix) + ".+")) {
      throw new IllegalArgumentException(
          "The first property cannot be read because its line starts with a byte-order mark and a"
              + " space. Save the file as UTF-8 without a byte-order mark");
    }
  }
}
