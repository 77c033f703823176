package io.github.jedisfailover.internal.client.cache;

import io.github.jedisfailover.internal.client.pool.connection.Resp3PairReplies;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.util.KeyValue;

/**
 * A raw reply of the master. Each caller gets a copy of its own, except that a reply which is too
 * large for the cache belongs to the one caller that sent the read.
 */
@NullMarked
public final class CachedReply {
  /**
   * A larger value is kept in parts. The garbage collector gives a large array whole regions of the
   * heap, which can be twice its size.
   */
  private static final int PART_BYTES = 16 << 10;

  /** Upper estimates for a 64-bit JVM. */
  private static final int OBJECT_BYTES = 32;

  private static final int LIST_BYTES = 64;
  private static final int REFERENCE_BYTES = 8;

  private final @Nullable Object value;
  private final long bytes;
  private final boolean shared;
  private final long receivedAt;
  private volatile long expiresAt;

  private record Parts(List<byte[]> parts, int length) {}

  /**
   * @param raw as Jedis' parser returns it; the caller must not use it afterwards
   * @param maxBytes a larger reply is not shared
   */
  CachedReply(@Nullable Object raw, long maxBytes, long receivedAt, long expiresAt) {
    bytes = bytes(raw);
    shared = bytes <= maxBytes;
    value = shared ? split(raw) : raw;
    this.receivedAt = receivedAt;
    this.expiresAt = expiresAt;
  }

  /** Returns the result of the command, as its builder makes it from a copy of the reply. */
  public <T> T resultOf(CommandObject<T> command) {
    // The builder for strings is the most frequent one, and copies the bytes itself.
    boolean copies = command.getBuilder() == BuilderFactory.STRING && value instanceof byte[];
    return Resp3PairReplies.of(command).getBuilder().build(copies || !shared ? value : copy(value));
  }

  /** Returns the stored reply, which shows which values are null. It must not be changed. */
  public @Nullable Object outline() {
    return value;
  }

  /** The master ran the read before this time. */
  public long receivedAt() {
    return receivedAt;
  }

  /** Replaces the provisional lifetime once the TTLs of the hash fields are known. */
  void expireAt(long time) {
    expiresAt = time;
  }

  boolean hasExpired(long now) {
    return now - expiresAt >= 0;
  }

  /** Returns an upper estimate of the heap memory that the value uses. */
  long bytes() {
    return bytes;
  }

  boolean isShared() {
    return shared;
  }

  private static long bytes(@Nullable Object part) {
    if (part instanceof byte[] text) {
      return OBJECT_BYTES + text.length + text.length / PART_BYTES * 2L * LIST_BYTES;
    } else if (part instanceof KeyValue<?, ?> pair) {
      return OBJECT_BYTES + bytes(pair.getKey()) + bytes(pair.getValue());
    } else if (part instanceof List<?> list) {
      return LIST_BYTES + list.stream().mapToLong(each -> REFERENCE_BYTES + bytes(each)).sum();
    }
    return OBJECT_BYTES;
  }

  private static @Nullable Object split(@Nullable Object part) {
    if (!(part instanceof byte[] text) || text.length <= PART_BYTES) {
      return withChildren(part, CachedReply::split);
    }
    List<byte[]> parts = new ArrayList<>(text.length / PART_BYTES + 1);
    for (int from = 0; from < text.length; from += PART_BYTES) {
      parts.add(Arrays.copyOfRange(text, from, Math.min(text.length, from + PART_BYTES)));
    }
    return new Parts(parts, text.length);
  }

  private static @Nullable Object copy(@Nullable Object part) {
    if (part instanceof Parts large) {
      ByteBuffer joined = ByteBuffer.allocate(large.length());
      large.parts().forEach(joined::put);
      return joined.array();
    }
    return part instanceof byte[] text ? text.clone() : withChildren(part, CachedReply::copy);
  }

  /**
   * Rebuilds a list or a pair. Jedis' empty map is no {@code ArrayList}, and must keep its
   * identity.
   */
  private static @Nullable Object withChildren(
      @Nullable Object part, UnaryOperator<@Nullable Object> change) {
    if (part instanceof KeyValue<?, ?> pair) {
      return new KeyValue<>(change.apply(pair.getKey()), change.apply(pair.getValue()));
    }
    if (!(part instanceof ArrayList<?> list)) {
      return part;
    }
    List<@Nullable Object> changed = new ArrayList<>(list.size());
    for (Object child : list) {
      changed.add(change.apply(child));
    }
    return changed;
  }
}
