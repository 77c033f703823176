package io.github.jedisfailover.internal.client.routing;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.args.Rawable;

/** Hashes Redis keys. A key has the same hash as a string and as UTF-8 bytes. */
@NullMarked
public final class KeyHashes {
  private static final int FACTOR = 31; // as String.hashCode

  private KeyHashes() {}

  /** Hashes a key in the form that Jedis keeps it in: a string or a byte array. */
  public static int of(Object key) {
    return key instanceof byte[] bytes ? of(bytes) : key.hashCode();
  }

  public static int of(Rawable argument) {
    return of(argument.getRaw());
  }

  private static int of(byte[] key) {
    int hash = 0;
    for (byte b : key) {
      if (b < 0) {
        return new String(key, StandardCharsets.UTF_8).hashCode();
      }
      hash = FACTOR * hash + b;
    }
    return hash;
  }
}
