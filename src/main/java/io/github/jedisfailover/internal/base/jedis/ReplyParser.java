package io.github.jedisfailover.internal.base.jedis;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.DoublePrecision;
import redis.clients.jedis.util.KeyValue;
import redis.clients.jedis.util.RedisInputStream;

/**
 * Reads a RESP reply to its end, and gives it the Java shape that Jedis' parser gives it.
 *
 * <p>Jedis' parser stops at an error inside a map, so the rest of that map becomes the replies to
 * later commands. It also fails on attributes, blob errors, malformed redirections and numbers, and
 * deep nesting. Scripts and modules can return these, and must not end a shared connection.
 */
@NullMarked
public final class ReplyParser {
  /** Jedis' builders recognize this list by its identity. */
  private static final Object EMPTY_MAP = Objects.requireNonNull(parseLine('%', new byte[] {'0'}));

  /** Stands for an attribute or a consumed push message, which are no part of a reply. */
  private static final Object SKIPPED = new Object();

  private ReplyParser() {}

  /** Receives the push messages that arrive before a reply or within it. */
  @FunctionalInterface
  public interface Pushes {
    /** Returns false if the message is to be read as a list, as subscribers expect. */
    boolean consume(List<@Nullable Object> message);
  }

  /** Works like {@link #read}, but throws an error reply. The stream stays usable after that. */
  public static @Nullable Object readOrThrow(RedisInputStream in, Pushes pushes) {
    Object reply = read(in, pushes);
    if (reply instanceof JedisDataException error) {
      throw error;
    }
    return reply;
  }

  /**
   * Reads the next reply. If this throws, the stream is unusable.
   *
   * @return the raw reply, with a {@link JedisDataException} for each error. As in Jedis, the first
   *     error among the keys and values of a map takes the place of that map.
   */
  public static @Nullable Object read(RedisInputStream in, Pushes pushes) {
    Aggregate open = null;
    while (true) {
      Object value;
      if (open != null && open.missing == 0) {
        value = open.finish(pushes);
        open = open.parent;
      } else {
        value = next(in, open);
      }
      if (value instanceof Aggregate begun) {
        open = begun;
      } else if (value != SKIPPED) {
        if (open == null) {
          return value;
        }
        open.add(value);
      }
    }
  }

  /** Reads a scalar, or the header of an aggregate. */
  private static @Nullable Object next(RedisInputStream in, @Nullable Aggregate open) {
    if (in.peek((byte) '$') || in.peek((byte) '=')) {
      return readWithJedis(in); // Its version decides whether a verbatim string keeps its format.
    }
    byte type = in.readByte();
    return switch (type) {
      case '+' -> in.readLineBytes();
      case ':' -> in.readLongCrLf();
      case '_' -> in.readNullCrLf();
      case '#' -> in.readBooleanCrLf();
      case ',', '(' -> number(type, in.readLineBytes());
      case '-' -> error(in.readLineBytes());
      case '!' -> error(blobAsLine(in));
      case '*', '~', '>', '%', '|' -> {
        int size = in.readIntCrLf();
        yield size == -1 ? null : new Aggregate(type, size, open);
      }
      default -> throw new JedisConnectionException("Unknown reply: " + (char) type);
    };
  }

  /** A script can declare any text to be a big number. It then stays text, as it does in RESP2. */
  private static Object number(byte type, byte[] line) {
    String text = new String(line, StandardCharsets.ISO_8859_1);
    try {
      return type == ',' ? DoublePrecision.parseFloatingPointNumber(text) : new BigInteger(text);
    } catch (NumberFormatException e) {
      return line;
    }
  }

  private static byte[] blobAsLine(RedisInputStream in) {
    byte[] line = new byte[in.readIntCrLf()];
    for (int i = 0; i < line.length; i++) {
      byte next = in.readByte();
      line[i] = next == '\r' || next == '\n' ? (byte) ' ' : next;
    }
    in.readNullCrLf();
    return line;
  }

  /** Jedis chooses the type of the exception, unless it cannot parse the line. */
  private static @Nullable Object error(byte[] line) {
    try {
      return parseLine('-', line);
    } catch (JedisDataException e) {
      return LoginEcho.removedFrom(e);
    } catch (RuntimeException e) {
      return new JedisDataException(new String(line, StandardCharsets.UTF_8));
    }
  }

  private static @Nullable Object parseLine(char type, byte[] line) {
    ByteBuffer frame = ByteBuffer.allocate(line.length + 3);
    frame.put((byte) type).put(line).put((byte) '\r').put((byte) '\n');
    return readWithJedis(
        new RedisInputStream(new ByteArrayInputStream(frame.array()), frame.capacity()));
  }

  @SuppressWarnings("deprecation") // Only this overload exists in all Jedis versions.
  private static @Nullable Object readWithJedis(RedisInputStream in) {
    return Protocol.read(in);
  }

  /** An array, set, push message, map or attribute whose elements are being read. */
  private static final class Aggregate {
    private final byte type;
    private final boolean paired;
    private final @Nullable Aggregate parent;
    private final List<@Nullable Object> elements;
    private long missing;
    private @Nullable Object key;
    private @Nullable JedisDataException firstError;

    Aggregate(byte type, int size, @Nullable Aggregate parent) {
      this.type = type;
      this.parent = parent;
      paired = type == '%' || type == '|';
      elements = new ArrayList<>(size);
      missing = paired ? 2L * size : size;
    }

    void add(@Nullable Object value) {
      missing--;
      if (!paired) {
        elements.add(value);
        return;
      }
      if (firstError == null && value instanceof JedisDataException error) {
        firstError = error;
      }
      if (missing % 2 == 0) {
        elements.add(new KeyValue<>(key, value));
      } else {
        key = value;
      }
    }

    Object finish(Pushes pushes) {
      return switch (type) {
        case '|' -> SKIPPED;
        case '>' -> pushes.consume(elements) ? SKIPPED : elements;
        case '%' -> elements.isEmpty() ? EMPTY_MAP : firstError == null ? elements : firstError;
        default -> elements;
      };
    }
  }
}
