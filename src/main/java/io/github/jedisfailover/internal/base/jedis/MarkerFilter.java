package io.github.jedisfailover.internal.base.jedis;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides which keys and keyspace events the application does not receive. It recognizes the marker
 * keys of {@code retryWrites} by the end of their names, because other clients of the same servers
 * write them too. A listener that writes would loop, because each write causes an event of its
 * marker. Pure.
 */
@NullMarked
public final class MarkerFilter {
  /** The channel of the client's own messages. */
  public static final String CHANNEL = "jedis-failover";

  /** Begins the message at which a subscription changes to the new master. */
  public static final String SPLICE = "subscription-moves-";

  private static final byte[] OWN_CHANNEL = bytes(CHANNEL);
  private static final byte[] SPLICE_STEM = bytes(SPLICE);
  private static final byte[] STEM = bytes("jedis-failover-sent-");
  private static final int DIGITS = 16;
  private static final byte[] KEYSPACE = bytes("__keyspace@");
  private static final byte[] KEYEVENT = bytes("__keyevent@");
  private static final byte[] MESSAGE = bytes("message");
  private static final byte[] PATTERN_MESSAGE = bytes("pmessage");

  private MarkerFilter() {}

  public static boolean isMarker(@Nullable Object key) {
    if (!(key instanceof byte[] name) || !hasAt(name, name.length - DIGITS - STEM.length, STEM)) {
      return false;
    }
    for (int i = name.length - DIGITS; i < name.length; i++) {
      if (!HexFormat.isHexDigit(name[i])) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether a pattern asks for the markers by name, so that they are not hidden. */
  public static boolean isLiftedBy(byte @Nullable [] pattern) {
    String text = pattern == null ? "" : new String(pattern, StandardCharsets.ISO_8859_1);
    return text.contains("jedis-failover") || text.contains("failover-sent");
  }

  /** Returns a raw reply to {@code KEYS} or {@code SCAN} without the markers. */
  public static @Nullable Object omitFrom(@Nullable Object reply) {
    if (!(reply instanceof List<?> list)) {
      return reply;
    }
    List<@Nullable Object> kept = new ArrayList<>(list.size());
    for (Object element : list) {
      if (!isMarker(element)) {
        kept.add(omitFrom(element));
      }
    }
    return kept;
  }

  /** Applies {@link #hidesEvent} to anything that a subscriber reads. */
  public static boolean hidesMessage(List<?> parts) {
    int size = parts.size();
    if (size < 3
        || !(parts.get(0) instanceof byte[] type)
        || !(parts.get(size - 2) instanceof byte[] channel)
        || !(parts.get(size - 1) instanceof byte[] body)) {
      return false;
    }
    return Arrays.equals(type, PATTERN_MESSAGE) && parts.get(1) instanceof byte[] pattern
        ? hidesEvent(channel, body, pattern)
        : Arrays.equals(type, MESSAGE) && hidesEvent(channel, body, null);
  }

  /**
   * Returns whether a message is a marker's event that the subscription has not asked for by name,
   * or belongs to the move of a subscription.
   *
   * @param pattern is null if the subscription names the channel itself
   */
  public static boolean hidesEvent(byte[] channel, byte[] body, byte @Nullable [] pattern) {
    if (hasAt(channel, 0, KEYEVENT)) {
      return isMarker(body);
    }
    if (Arrays.equals(channel, OWN_CHANNEL)) {
      return hasAt(body, 0, SPLICE_STEM);
    }
    return pattern != null
        && hasAt(channel, 0, KEYSPACE)
        && isMarker(channel)
        && !isLiftedBy(pattern);
  }

  private static boolean hasAt(byte[] text, int from, byte[] part) {
    int to = from + part.length;
    return from >= 0 && to <= text.length && Arrays.equals(text, from, to, part, 0, part.length);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
