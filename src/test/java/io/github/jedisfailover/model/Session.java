package io.github.jedisfailover.model;

import java.util.Optional;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.commands.JedisCommands;

/** Gives one thread the same operations on every type of client. Not thread-safe. */
interface Session extends AutoCloseable {

  /** Returns the object for single commands. A pool lends a connection here if none is held. */
  JedisCommands commands();

  AbstractPipeline pipeline();

  /** Begins a transaction, with {@code WATCH} on a key if one is given. */
  AbstractTransaction transaction(Optional<String> watchedKey);

  void subscribe(JedisPubSub listener, String... channels);

  /** Returns a borrowed connection to its pool if it is broken, or if it is not to be kept. */
  void endStep(boolean keepsConnection);

  @Override
  default void close() {
    endStep(false);
  }

  /** Publishes a message. Jedis has no common interface for this method. */
  static long publish(JedisCommands commands, String channel, String message) {
    return commands instanceof Jedis jedis
        ? jedis.publish(channel, message)
        : ((UnifiedJedis) commands).publish(channel, message);
  }
}
