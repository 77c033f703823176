package io.github.jedisfailover.integration.spring.equivalence;

import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.ReflectionUtils;

/**
 * What an application observes of a call.
 *
 * @param result the returned value with its types, or the type of the exception
 * @param data the server's data after the call
 * @param message explains an exception, and is not compared
 */
record Outcome(String result, String data, String message) {
  static Outcome thrown(RuntimeException failure, String data) {
    return new Outcome(
        "throws " + text(failure),
        data,
        String.valueOf(NestedExceptionUtils.getMostSpecificCause(failure)));
  }

  boolean throwsException() {
    return result.startsWith("throws ");
  }

  boolean matches(Outcome other) {
    return result.equals(other.result) && data.equals(other.data);
  }

  /** Describes a value by its content, without the times that differ between two runs. */
  static String text(Object value) {
    if (value instanceof byte[] bytes) {
      return "bytes " + new String(bytes, StandardCharsets.ISO_8859_1);
    }
    if (value instanceof Throwable || value instanceof Instant || value instanceof Date) {
      return value.getClass().getSimpleName();
    }
    if (value instanceof Collection<?> values) {
      return values.stream().map(Outcome::text).toList().toString();
    }
    if (value instanceof Map<?, ?> entries) {
      return entries instanceof Properties
          ? text(new TreeMap<>(entries))
          : text(List.copyOf(entries.entrySet()));
    }
    if (value instanceof Map.Entry<?, ?> entry) {
      boolean time = text(entry.getKey()).matches("idle|inactive|elapsedTimeSinceLastDelivery");
      return text(entry.getKey()) + (time ? "" : "=" + text(entry.getValue()));
    }
    if (value instanceof Number) {
      return value + value.getClass().getSimpleName().substring(0, 1);
    }
    if (value != null && value.getClass().isArray()) {
      return text(
          IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i)).toList());
    }
    if (value == null || value instanceof Enum || value.getClass().getModule().isNamed()) {
      return String.valueOf(value).replaceAll("^\\d{13}-\\d+$", "new ID");
    }
    return fields(value);
  }

  private static String fields(Object value) {
    Map<String, Object> fields = new TreeMap<>();
    ReflectionUtils.doWithFields(
        value.getClass(),
        field -> {
          ReflectionUtils.makeAccessible(field);
          fields.put(field.getName(), field.get(value));
        },
        field -> !Modifier.isStatic(field.getModifiers()));
    return text(fields);
  }
}
