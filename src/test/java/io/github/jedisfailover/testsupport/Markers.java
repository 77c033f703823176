package io.github.jedisfailover.testsupport;

import io.github.jedisfailover.testing.RedisNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.SafeEncoder;

/** Finds the marker keys of {@code retryWrites} on a node without a password. */
@NullMarked
public final class Markers {
  public static final String PATTERN = "jedis-failover-sent-*";

  /** The database of the marker keys with the default settings of Redis. */
  public static final int DATABASE = 15;

  private Markers() {}

  /** Returns the keys in {@link #DATABASE}. */
  public static List<String> at(RedisNode node) {
    return in(DATABASE, node, PATTERN);
  }

  public static List<String> in(int database, RedisNode node, String pattern) {
    return ((List<?>) command(database, node, "KEYS", pattern))
        .stream().map(Object::toString).toList();
  }

  /** Returns {@code INFO keyspace} without {@link #DATABASE}. The node may have a password. */
  public static Map<String, String> otherDatabases(RedisNode node) {
    Map<String, String> keyspace = new HashMap<>(node.info("keyspace"));
    keyspace.remove("db" + DATABASE);
    return keyspace;
  }

  /** Runs a command in a database. */
  public static Object command(int database, RedisNode node, String name, String... arguments) {
    try (Jedis jedis = new Jedis(node.address().host(), node.address().port())) {
      if (database != 0) {
        jedis.select(database);
      }
      return SafeEncoder.encodeObject(jedis.sendCommand(() -> SafeEncoder.encode(name), arguments));
    }
  }
}
