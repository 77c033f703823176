package io.github.jedisfailover.integration.spring;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.connection.convert.Converters;

/** Converts the raw RESP2 replies of server commands to Spring's result types. */
@NullMarked
final class ServerReplies {
  private ServerReplies() {}

  static String text(@Nullable Object reply) {
    return new String((byte[]) Objects.requireNonNull(reply), StandardCharsets.UTF_8);
  }

  static Properties info(@Nullable Object reply) {
    return Converters.toProperties(text(reply));
  }

  static Properties config(@Nullable Object reply) {
    return Converters.toProperties(texts(reply));
  }

  static long time(@Nullable Object reply, TimeUnit unit) {
    List<String> parts = texts(reply);
    long micros =
        TimeUnit.SECONDS.toMicros(Long.parseLong(parts.get(0))) + Long.parseLong(parts.get(1));
    return unit.convert(micros, TimeUnit.MICROSECONDS);
  }

  private static List<String> texts(@Nullable Object reply) {
    return ((List<?>) Objects.requireNonNull(reply)).stream().map(ServerReplies::text).toList();
  }
}
