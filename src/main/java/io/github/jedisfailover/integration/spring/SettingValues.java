package io.github.jedisfailover.integration.spring;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Settings by the library's names; what is not set is not there. Not thread-safe. */
final class SettingValues {
  private final Map<String, Object> values = new LinkedHashMap<>();

  /**
   * Keeps it if it says something.
   *
   * @param value {@code null}, an empty list or an empty text, as of {@code ${REDIS_PASSWORD:}}:
   *     not set
   */
  void put(String name, Object value) {
    if (value != null && !value.equals("") && !value.equals(List.of())) {
      values.put(name, value);
    }
  }

  void putIfAbsent(String name, Object value) {
    if (!values.containsKey(name)) {
      put(name, value);
    }
  }

  void remove(String... names) {
    for (String name : names) {
      values.remove(name);
    }
  }

  Map<String, Object> all() {
    return Collections.unmodifiableMap(values);
  }
}
