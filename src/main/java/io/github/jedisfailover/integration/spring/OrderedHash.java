package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.Resp2Replies;
import java.io.Serial;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Builder;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Protocol.Command;

/**
 * The reply to {@code HGETALL} in the server's order. It finds a field by its content, like Jedis'
 * own map, which has another order in each reply before Jedis 7.4. Not thread-safe.
 */
@NullMarked
final class OrderedHash extends AbstractMap<byte[], byte[]> implements Serializable {
  /** Whether the map of this Jedis version loses the order. */
  static final boolean IS_NEEDED = !jedisKeepsOrder();

  @Serial private static final long serialVersionUID = 1;

  private static final Builder<Map<byte[], byte[]>> BUILDER =
      new Builder<>() {
        @Override
        public Map<byte[], byte[]> build(@Nullable Object reply) {
          return of(reply);
        }
      };

  private final Map<String, Entry<byte[], byte[]>> fields = new LinkedHashMap<>();

  private static boolean jedisKeepsOrder() {
    List<byte[]> reply = IntStream.range(0, 64).mapToObj(i -> new byte[] {(byte) -i}).toList();
    List<Integer> order =
        BuilderFactory.BINARY_MAP.build(reply).entrySet().stream()
            .map(entry -> -entry.getKey()[0])
            .toList();
    return order.equals(order.stream().sorted().toList());
  }

  /** Converts a raw reply in either protocol. */
  static Map<byte[], byte[]> of(@Nullable Object reply) {
    OrderedHash hash = new OrderedHash();
    if (Resp2Replies.of(Command.HGETALL.getRaw(), reply) instanceof List<?> flat) {
      for (int i = 0; i + 1 < flat.size(); i += 2) {
        hash.put((byte[]) flat.get(i), (byte[]) flat.get(i + 1));
      }
    }
    return hash;
  }

  @SuppressWarnings("unchecked") // Spring's driver sends the binary form of HGETALL.
  static <T> CommandObject<T> asReplyOf(CommandObject<T> read) {
    return new CommandObject<>(read.getArguments(), (Builder<T>) BUILDER);
  }

  private static @Nullable String content(@Nullable Object field) {
    return field instanceof byte[] bytes ? new String(bytes, StandardCharsets.ISO_8859_1) : null;
  }

  private static byte @Nullable [] valueOf(@Nullable Entry<byte[], byte[]> entry) {
    return entry == null ? null : entry.getValue();
  }

  @Override
  public boolean containsKey(@Nullable Object field) {
    return fields.containsKey(content(field));
  }

  @Override
  public byte @Nullable [] get(@Nullable Object field) {
    return valueOf(fields.get(content(field)));
  }

  @Override
  public byte @Nullable [] put(byte[] field, byte[] value) {
    return valueOf(fields.put(content(field), new SimpleEntry<>(field, value)));
  }

  @Override
  public byte @Nullable [] remove(@Nullable Object field) {
    return valueOf(fields.remove(content(field)));
  }

  @Override
  public Set<Entry<byte[], byte[]>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public Iterator<Entry<byte[], byte[]>> iterator() {
        return fields.values().iterator();
      }

      @Override
      public int size() {
        return fields.size();
      }
    };
  }
}
