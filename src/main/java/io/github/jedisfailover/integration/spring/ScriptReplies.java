package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.Resp2Replies;
import io.github.jedisfailover.internal.base.jedis.SpringCalls;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.RedisSystemException;
import org.springframework.data.redis.connection.ReturnType;
import org.springframework.data.redis.connection.jedis.JedisScriptReturnConverter;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Converts a script's reply to its declared type. Lettuce's rules apply where the Jedis driver's
 * would throw, and everywhere with {@link Compatibility#LETTUCE}.
 */
@NullMarked
record ScriptReplies(ReturnType declared, Compatibility compatibility) {
  private static final byte[] EVAL = "EVAL".getBytes(StandardCharsets.US_ASCII);

  /**
   * A caller that has declared a number fails when it casts text that no serializer has converted.
   */
  @Nullable Object alone(@Nullable Object reply) {
    if (declared == ReturnType.INTEGER && reply instanceof byte[] text) {
      Long number = parse(text);
      if (number != null
          && (compatibility == Compatibility.LETTUCE || !SpringCalls.isTemplateScript())) {
        return number;
      }
    }
    return inBatch(reply);
  }

  /** The results of a pipeline or transaction have the type {@code Object}. */
  @Nullable Object inBatch(@Nullable Object reply) {
    if (compatibility == Compatibility.LETTUCE) {
      return asLettuce(reply);
    }
    try {
      return new JedisScriptReturnConverter(declared).convert(reply);
    } catch (RuntimeException unexpectedReply) {
      return asLettuce(reply);
    }
  }

  /** Lettuce stores each value of a list in turn, so a single result is the last of them. */
  private @Nullable Object asLettuce(@Nullable Object raw) {
    Object reply = Resp2Replies.of(EVAL, raw);
    List<@Nullable Object> values = new ArrayList<>();
    collect(reply, values);
    if (declared == ReturnType.MULTI) {
      return reply instanceof List ? reply : values;
    }
    Object result = null;
    for (Object value : values) {
      result = single(value);
    }
    return result;
  }

  private static void collect(@Nullable Object reply, List<@Nullable Object> values) {
    if (reply instanceof JedisDataException error) {
      throw new RedisSystemException(String.valueOf(error.getMessage()), error);
    }
    if (reply instanceof List<?> list) {
      list.forEach(element -> collect(element, values));
    } else {
      values.add(reply);
    }
  }

  private @Nullable Object single(@Nullable Object value) {
    if (declared == ReturnType.BOOLEAN) {
      return value instanceof byte[]
          ? Boolean.parseBoolean(ServerReplies.text(value))
          : Long.valueOf(1).equals(value);
    }
    if (value instanceof byte[] text) {
      Object converted =
          declared == ReturnType.INTEGER
              ? parse(text)
              : declared == ReturnType.STATUS ? ServerReplies.text(text) : text;
      if (converted == null) {
        throw mismatch("a text that is not an integer");
      }
      return converted;
    }
    if (value != null && declared != ReturnType.INTEGER) {
      throw mismatch("an integer");
    }
    return value;
  }

  static @Nullable Long parse(byte[] text) {
    try {
      return Long.valueOf(ServerReplies.text(text));
    } catch (NumberFormatException e) {
      return null;
    }
  }

  private RedisSystemException mismatch(String reply) {
    return new RedisSystemException(
        "The script has run, but returned %s, which does not match its result type %s"
            .formatted(reply, declared),
        null);
  }
}
