package io.github.jedisfailover.internal.base.jedis;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Builder;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.util.KeyValue;

/**
 * Replies that Jedis leaves as they came, in the form that RESP2 gives them: Spring Data, and what
 * applications do with {@code execute(..)}, know no other. A reply of RESP2 stays as it is.
 */
@NullMarked
public final class Resp2Replies {
  /** Their pairs stand one after the other in RESP2. */
  private static final Set<String> FLAT_PAIRS =
      Set.of(
          "HRANDFIELD",
          "ZDIFF",
          "ZINTER",
          "ZPOPMAX",
          "ZPOPMIN",
          "ZRANDMEMBER",
          "ZRANGE",
          "ZRANGEBYSCORE",
          "ZREVRANGE",
          "ZREVRANGEBYSCORE",
          "ZUNION");

  /** Their maps are lists of pairs in RESP2; those of all others are flat. */
  private static final Set<String> MAPS_OF_PAIRS = Set.of("XREAD", "XREADGROUP");

  private static final double MOST_EXACT = 1L << 53;

  private Resp2Replies() {}

  /** The same command, if its reply is left as it comes; all others read it by its protocol. */
  @SuppressWarnings("unchecked") // the builder tells the type
  public static <T> CommandObject<T> of(CommandObject<T> command) {
    if (command.getBuilder() != BuilderFactory.RAW_OBJECT) {
      return command;
    }
    CommandArguments arguments = command.getArguments();
    Builder<Object> builder =
        new Builder<>() {
          @Override
          public Object build(Object reply) {
            return of(arguments.getCommand().getRaw(), reply);
          }
        };
    return (CommandObject<T>) new CommandObject<>(arguments, builder);
  }

  /**
   * @param command its name
   */
  public static Object of(byte[] command, Object reply) {
    if (!(reply instanceof List<?> list)) {
      return single(reply);
    }
    String name = new String(command, StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT);
    if (MAPS_OF_PAIRS.contains(name)) {
      return each(list, false);
    }
    return FLAT_PAIRS.contains(name) ? flat(list) : each(list, true);
  }

  private static List<Object> flat(List<?> pairs) {
    List<Object> all = new ArrayList<>(2 * pairs.size());
    for (Object pair : pairs) {
      if (pair instanceof List<?> both) {
        both.forEach(part -> all.add(any(part)));
      } else {
        all.add(any(pair));
      }
    }
    return all;
  }

  /**
   * @param flat whether keys and values of a map come in turn; those of maps within it always do
   */
  private static List<Object> each(List<?> list, boolean flat) {
    List<Object> all = new ArrayList<>(list.size());
    for (Object part : list) {
      if (!(part instanceof KeyValue<?, ?> entry)) {
        all.add(any(part));
      } else if (flat) {
        all.add(any(entry.getKey()));
        all.add(any(entry.getValue()));
      } else {
        all.add(Arrays.asList(any(entry.getKey()), any(entry.getValue())));
      }
    }
    return all;
  }

  private static Object any(Object reply) {
    return reply instanceof List<?> list ? each(list, true) : single(reply);
  }

  private static Object single(Object reply) {
    if (reply instanceof Double number) {
      return text(number).getBytes(StandardCharsets.ISO_8859_1);
    }
    if (reply instanceof BigInteger number) {
      return number.toString().getBytes(StandardCharsets.ISO_8859_1);
    }
    return reply instanceof Boolean truth ? (Object) (truth ? 1L : 0L) : reply;
  }

  /** As Redis writes it: without a fraction that is zero. */
  private static String text(double number) {
    if (Double.isInfinite(number)) {
      return number > 0 ? "inf" : "-inf";
    }
    boolean whole = number == Math.rint(number) && Math.abs(number) < MOST_EXACT;
    return whole ? Long.toString((long) number) : Double.toString(number).toLowerCase(Locale.ROOT);
  }
}
