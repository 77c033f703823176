package io.github.jedisfailover.testsupport;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.util.KeyValue;
import redis.clients.jedis.util.RedisInputStream;

/** Generates nested RESP replies, each with a description of what its caller must get. */
public final class RandomReplies {
  @SuppressWarnings("deprecation") // Only this overload exists in all Jedis versions.
  private static final Object EMPTY_MAP =
      Protocol.read(new RedisInputStream(new ByteArrayInputStream("%0\r\n".getBytes(ISO_8859_1))));

  private static final List<Sample> VALUES =
      List.of(
          line("+OK", "'OK'"),
          line("+", "''"),
          line("$0\r\n", "''"),
          line("$6\r\n\r\n-a\r\n", "'\r\n-a\r\n'"),
          line("$-1", "null"),
          line("*-1", "null"),
          line("%-1", "null"),
          line("_", "null"),
          line("#t", "Boolean true"),
          line("#f", "Boolean false"),
          line(":" + Long.MIN_VALUE, "Long " + Long.MIN_VALUE),
          line(",1.5e3", "Double 1500.0"),
          line(",inf", "Double Infinity"),
          line(",-inf", "Double -Infinity"),
          line(",nan", "Double NaN"),
          line(",-nan", "Double NaN"),
          line("(-12345678901234567890123", "BigInteger -12345678901234567890123"),
          line("=6\r\ntxt:ab", "'ab'"));

  private static final List<Sample> ERRORS =
      List.of(
          error("ERR no", "Data"),
          error("ASK", "Data"),
          error("MOVED 1 127.0.0.1:1", "MovedData"),
          error("ASK 1 127.0.0.1:1", "AskData"),
          error("CLUSTERDOWN now", "Cluster"),
          error("BUSY now", "Busy"),
          error("NOSCRIPT here", "NoScript"),
          error("NOPERM here", "AccessControl"));

  private static final List<Sample> UNREADABLE_BY_JEDIS =
      List.of(
          error("MOVED away", "Data"),
          error("ASK me later", "Data"),
          error("", "Data"),
          line("!9\r\nBUSY a\r\nb", "JedisBusyException BUSY a  b"),
          line("!0\r\n", "JedisDataException "),
          line("(many", "'many'"),
          line("(", "''"),
          line(",nan(1)", "'nan(1)'"));

  private final SplittableRandom random;
  private final boolean allTypes;
  private int pushes;

  /** A reply's bytes in ISO 8859-1, and what {@link #describe} must return for the parsed reply. */
  public record Sample(String wire, String expected) {
    boolean isError() {
      return expected.startsWith("Jedis");
    }
  }

  private RandomReplies(long seed, boolean allTypes) {
    random = new SplittableRandom(seed);
    this.allTypes = allTypes;
  }

  public static RandomReplies ofAllTypes(long seed) {
    return new RandomReplies(seed, true);
  }

  /** Generates only replies that Jedis' own parser reads to their end. */
  public static RandomReplies readableByJedis(long seed) {
    return new RandomReplies(seed, false);
  }

  private static Sample line(String text, String expected) {
    return new Sample(text + "\r\n", expected);
  }

  private static Sample error(String text, String type) {
    return line("-" + text, "Jedis" + type + "Exception " + text);
  }

  public Sample next() {
    return value(4);
  }

  /** Returns how many push messages the samples have contained. */
  public int pushes() {
    return pushes;
  }

  private Sample value(int depth) {
    return switch (random.nextInt(depth == 0 ? 4 : allTypes ? 10 : 8)) {
      case 0, 1 -> oneOf(VALUES);
      case 2 -> oneOf(ERRORS);
      case 3 -> oneOf(allTypes ? UNREADABLE_BY_JEDIS : VALUES);
      case 4 -> list('*', depth);
      case 5 -> list('~', depth);
      case 6, 7 -> map('%', depth);
      case 8 -> after(map('|', depth).wire(), depth);
      default -> {
        pushes++;
        yield after(">2\r\n$10\r\ninvalidate\r\n" + value(depth - 1).wire(), depth);
      }
    };
  }

  private Sample oneOf(List<Sample> samples) {
    return samples.get(random.nextInt(samples.size()));
  }

  private Sample after(String prefix, int depth) {
    Sample value = value(depth - 1);
    return new Sample(prefix + value.wire(), value.expected());
  }

  private Sample list(char type, int depth) {
    int size = random.nextInt(4);
    StringBuilder wire = new StringBuilder().append(type).append(size).append("\r\n");
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      Sample element = value(depth - 1);
      wire.append(element.wire());
      expected.add(element.expected());
    }
    return new Sample(wire.toString(), expected.toString());
  }

  private Sample map(char type, int depth) {
    int size = random.nextInt(4);
    StringBuilder wire = new StringBuilder().append(type).append(size).append("\r\n");
    List<Sample> parts = new ArrayList<>();
    while (parts.size() < 2 * size) {
      Sample part = value(depth - 1);
      if (allTypes || !part.isError() || parts.size() == 2 * size - 1) {
        parts.add(part);
        wire.append(part.wire());
      }
    }
    List<String> pairs = new ArrayList<>();
    for (int i = 0; i < parts.size(); i += 2) {
      pairs.add(parts.get(i).expected() + "=" + parts.get(i + 1).expected());
    }
    return new Sample(
        wire.toString(),
        parts.stream()
            .filter(Sample::isError)
            .map(Sample::expected)
            .findFirst()
            .orElse(size == 0 ? "{}" : pairs.toString()));
  }

  /** Describes a raw reply with its Java types. */
  public static String describe(Object reply) {
    if (reply == null) {
      return "null";
    } else if (reply == EMPTY_MAP) {
      return "{}";
    } else if (reply instanceof ArrayList<?> list) {
      return list.stream().map(RandomReplies::describe).toList().toString();
    } else if (reply instanceof KeyValue<?, ?> pair) {
      return describe(pair.getKey()) + "=" + describe(pair.getValue());
    } else if (reply instanceof byte[] text) {
      // Older versions of Jedis keep the format of a verbatim string.
      return "'" + new String(text, ISO_8859_1).replace("txt:", "") + "'";
    }
    return reply.getClass().getSimpleName()
        + " "
        + (reply instanceof Exception error ? error.getMessage() : reply);
  }
}
