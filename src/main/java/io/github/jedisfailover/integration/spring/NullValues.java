package io.github.jedisfailover.integration.spring;

import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.stream.MapRecord;
import org.springframework.data.redis.connection.stream.StreamRecords;

/**
 * Replaces null values with empty strings, as Lettuce's codec does.
 *
 * <p>Spring's two drivers assert the same arguments, and reject some null values themselves. Values
 * are therefore replaced only after those assertions have passed, and Jedis has failed to build the
 * command. Such a command was not sent.
 */
@NullMarked
final class NullValues {
  private static final byte[] EMPTY = {};

  private NullValues() {}

  /** Spring's driver translates the failures of Jedis, but not its own assertions. */
  static boolean mayHaveCaused(DataAccessException failure) {
    Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
    return cause instanceof IllegalArgumentException || cause instanceof NullPointerException;
  }

  /** Replaces arguments in the array, but changes none of them. Returns whether it found any. */
  static boolean replaceIn(@Nullable Object[] arguments, Method method) {
    boolean replaced = false;
    Class<?>[] types = method.getParameterTypes();
    for (int i = 0; i < arguments.length; i++) {
      Object copy = arguments[i] == null && types[i] == byte[].class ? EMPTY : copy(arguments[i]);
      if (copy != null) {
        arguments[i] = copy;
        replaced = true;
      }
    }
    return replaced;
  }

  static byte[] orEmpty(byte @Nullable [] value) {
    return value == null ? EMPTY : value;
  }

  static byte[][] orEmpty(byte[]... values) {
    return Stream.of(values).map(NullValues::orEmpty).toArray(byte[][]::new);
  }

  /** Returns null if the argument contains no null value. */
  private static @Nullable Object copy(@Nullable Object argument) {
    if (argument instanceof byte[][] values && Stream.of(values).anyMatch(Objects::isNull)) {
      return orEmpty(values);
    }
    if (argument instanceof Map<?, ?> map && hasNull(map)) {
      return copyOfMap(map);
    }
    return argument instanceof MapRecord<?, ?, ?> entry
            && entry.getStream() instanceof byte[] key
            && hasNull(entry.getValue())
        ? StreamRecords.rawBytes(copyOfMap(entry.getValue()))
            .withStreamKey(key)
            .withId(entry.getId())
        : null;
  }

  private static boolean hasNull(Map<?, ?> map) {
    return map.entrySet().stream().anyMatch(e -> e.getKey() == null || e.getValue() == null);
  }

  @SuppressWarnings("unchecked") // The result replaces a map of the same type.
  private static Map<byte[], byte[]> copyOfMap(Map<?, ?> map) {
    Map<Object, Object> copy = new LinkedHashMap<>();
    map.forEach((key, value) -> copy.put(key == null ? EMPTY : key, value == null ? EMPTY : value));
    return (Map<byte[], byte[]>) (Map<?, ?>) copy;
  }
}
