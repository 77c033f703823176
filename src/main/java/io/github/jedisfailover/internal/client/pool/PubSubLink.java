package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import java.util.concurrent.locks.ReentrantLock;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * A connection for a subscription, which may be silent for hours: whoever reads is told of each
 * silence and can ask whether the other end is still there. One thread reads; senders take turns.
 */
public final class PubSubLink implements AutoCloseable {
  private final NodeConnection connection;
  private final Runnable onClose;
  private final ReentrantLock sending = new ReentrantLock();
  private JedisConnectionException givenUp; // only touched by the reader

  PubSubLink(NodeConnection connection, Runnable onClose) {
    this.connection = connection;
    this.onClose = onClose;
  }

  public RedisProtocol protocol() {
    return connection.getRedisProtocol();
  }

  /**
   * @param action runs in the reading thread after so long without a byte, and again; throws to
   *     give up
   */
  public void onSilence(int millis, Runnable action) {
    connection.setSoTimeout(millis);
    connection.onSilence(
        () -> {
          try {
            action.run();
          } catch (JedisConnectionException e) {
            givenUp = e;
            throw e;
          }
        });
  }

  public void send(CommandArguments command) {
    sending.lock();
    try {
      connection.send(command);
    } finally {
      sending.unlock();
    }
  }

  /** The next reply or message. */
  public Object read() {
    try {
      return connection.getUnflushedObject();
    } catch (JedisConnectionException e) {
      throw givenUp == null ? e : givenUp;
    }
  }

  /** From any thread: the reader finds it broken. */
  public void cut() {
    connection.cut();
  }

  /** Once. Not to be lent again: messages may be under way to it. */
  @Override
  public void close() {
    onClose.run();
    connection.setBroken();
    connection.close();
  }
}
