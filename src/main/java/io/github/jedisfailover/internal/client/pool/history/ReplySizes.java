package io.github.jedisfailover.internal.client.pool.history;

import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.resps.StreamEntry;
import redis.clients.jedis.resps.Tuple;

/** Estimates the size in RESP of a reply that Jedis has already converted. Pure. */
@NullMarked
public final class ReplySizes {
  /** RESP adds at least this many bytes to a string. */
  private static final int FRAME_BYTES = 6;

  private ReplySizes() {}

  /** Returns the size in bytes. A value of an unknown type counts as empty. */
  public static long of(@Nullable Object reply) {
    long bytes = FRAME_BYTES;
    if (reply instanceof byte[] raw) {
      bytes += raw.length;
    } else if (reply instanceof String text) {
      bytes += text.length();
    } else if (reply instanceof Collection<?> elements) {
      for (Object element : elements) {
        bytes += of(element);
      }
    } else if (reply instanceof Map<?, ?> map) {
      bytes = of(map.entrySet());
    } else if (reply instanceof Map.Entry<?, ?> entry) {
      bytes = of(entry.getKey()) + of(entry.getValue());
    } else if (reply instanceof Tuple member) {
      bytes += of(member.getBinaryElement());
    } else if (reply instanceof StreamEntry entry) {
      bytes += of(entry.getFields());
    }
    return bytes;
  }
}
