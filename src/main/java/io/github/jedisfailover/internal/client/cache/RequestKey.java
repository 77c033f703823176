package io.github.jedisfailover.internal.client.cache;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.args.Rawable;

/** Identifies a read by the bytes of its command and arguments. Immutable. */
@NullMarked
final class RequestKey implements Comparable<RequestKey> {
  private static final int LENGTH_BYTES = Integer.BYTES;

  /** Each argument follows its length, so that different arguments never give the same bytes. */
  private final byte[] bytes;

  private final int hash;

  RequestKey(CommandArguments command) {
    int size = 0;
    for (Rawable argument : command) {
      size += LENGTH_BYTES + argument.getRaw().length;
    }
    ByteBuffer joined = ByteBuffer.allocate(size);
    for (Rawable argument : command) {
      byte[] raw = argument.getRaw();
      joined.putInt(raw.length).put(raw);
    }
    bytes = joined.array();
    hash = Arrays.hashCode(bytes);
  }

  int length() {
    return bytes.length;
  }

  /** Hash maps use the order to stay fast if many keys have the same hash. */
  @Override
  public int compareTo(RequestKey other) {
    return Arrays.compare(bytes, other.bytes);
  }

  @Override
  public int hashCode() {
    return hash;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof RequestKey key && Arrays.equals(bytes, key.bytes);
  }
}
