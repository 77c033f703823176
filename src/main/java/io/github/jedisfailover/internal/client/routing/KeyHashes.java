package io.github.jedisfailover.internal.client.routing;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.args.Rawable;

/** Numbers that stand for keys: the same for a key as text and as bytes. */
@NullMarked
public final class KeyHashes {
  private static final int FACTOR = 31; // as String.hashCode

  private KeyHashes() {}

  /**
   * @param key as Jedis keeps it: text or bytes
   */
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
