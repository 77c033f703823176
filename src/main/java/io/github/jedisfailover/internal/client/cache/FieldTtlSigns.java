package io.github.jedisfailover.internal.client.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.util.SafeEncoder;

/** Recognizes the replies that show that no field of a hash has a TTL. Unknown replies never do. */
@NullMarked
final class FieldTtlSigns {
  /** Redis and Valkey have different names for the number of hashes with field TTLs. */
  private static final Pattern NONE = Pattern.compile(",(subexpiry|keys_with_volatile_items)=0\\b");

  /**
   * These servers change a listpack's encoding at its first TTL. Later versions of Valkey keep TTLs
   * in the listpack (valkey-io/valkey#3212), and can present themselves as Redis 7.2.
   */
  private static final Pattern CONVERTING =
      Pattern.compile("(redis (7\\.4|8)|valkey 9\\.[01])\\..*");

  private FieldTtlSigns() {}

  /** Returns whether {@code INFO keyspace} counts no hash with field TTLs in any database. */
  static boolean noneInServer(@Nullable Object keyspace) {
    List<String> databases = text(keyspace).lines().filter(line -> line.startsWith("db")).toList();
    return !databases.isEmpty() && databases.stream().allMatch(NONE.asPredicate());
  }

  /** Takes the replies to {@code HELLO} and {@code OBJECT ENCODING}. */
  static boolean noneInHash(@Nullable Object hello, @Nullable Object encoding) {
    return text(encoding).equals("listpack")
        && CONVERTING.matcher(value(hello, "server") + " " + value(hello, "version")).matches();
  }

  private static String value(@Nullable Object map, String name) {
    List<String> words = new ArrayList<>();
    for (Object item : map instanceof List<?> items ? items : List.of()) {
      if (item instanceof Map.Entry<?, ?> pair) {
        words.add(text(pair.getKey()));
        words.add(text(pair.getValue()));
      } else {
        words.add(text(item));
      }
    }
    int at = words.indexOf(name) + 1;
    return at > 0 && at < words.size() ? words.get(at) : "";
  }

  private static String text(@Nullable Object reply) {
    return reply instanceof byte[] bytes ? SafeEncoder.encode(bytes) : "";
  }
}
