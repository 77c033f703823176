package io.github.jedisfailover.model;

import java.util.Optional;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.UnifiedJedis;

/** A session on a thread-safe client, which manages its connections itself. */
record UnifiedSession(UnifiedJedis commands) implements Session {

  @Override
  public AbstractPipeline pipeline() {
    return commands.pipelined();
  }

  @Override
  public AbstractTransaction transaction(Optional<String> watchedKey) {
    if (watchedKey.isEmpty()) {
      return commands.multi();
    }
    AbstractTransaction transaction = commands.transaction(false);
    try {
      transaction.watch(watchedKey.get());
      transaction.multi();
      return transaction;
    } catch (RuntimeException e) {
      try (transaction) {
        throw e;
      }
    }
  }

  @Override
  public void subscribe(JedisPubSub listener, String... channels) {
    commands.subscribe(listener, channels);
  }

  @Override
  public void endStep(boolean keepsConnection) {
    // The client has already released the connection.
  }
}
