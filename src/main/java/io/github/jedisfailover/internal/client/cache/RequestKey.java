package io.github.jedisfailover.internal.client.cache;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.args.Rawable;

/** Identifies a read by the bytes of its command and arguments. Immutable. */
@NullMarked
final class RequestKey implements Comparable<RequestKey> {
  private static final int LENGTH_BYTES = Integer.BYTES;
  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /** The multiplier of Fibonacci hashing: 2^64 divided by the golden ratio. */
  private static final long SPREAD = 0x9E3779B97F4A7C15L;

  /** Each argument follows its length, so that different arguments never give the same bytes. */
  private final byte[] bytes;

  private final int hash;

  RequestKey(CommandArguments command) {
    int size = 0;
    for (Rawable argument : command) {
      size += LENGTH_BYTES + argument.getRaw().length;
    }
    bytes = new byte[size];
    int at = 0;
    for (Rawable argument : command) {
      byte[] raw = argument.getRaw();
      INTS.set(bytes, at, raw.length);
      System.arraycopy(raw, 0, bytes, at + LENGTH_BYTES, raw.length);
      at += LENGTH_BYTES + raw.length;
    }
    hash = hash(bytes);
  }

  /** Each hit computes a hash, so this reads eight bytes at a time. */
  private static int hash(byte[] bytes) {
    int last = bytes.length - Long.BYTES;
    if (last < 0) {
      return Arrays.hashCode(bytes);
    }
    long hash = 0;
    for (int at = 0; at < last; at += Long.BYTES) {
      hash = mix(hash, (long) LONGS.get(bytes, at));
    }
    return (int) mix(hash, (long) LONGS.get(bytes, last)); // It may overlap the previous word.
  }

  private static long mix(long hash, long word) {
    long product = (hash ^ word) * SPREAD;
    return product ^ product >>> Integer.SIZE;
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
