package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.base.jedis.ReplyParser;
import io.github.jedisfailover.internal.base.runtime.InterruptFlag;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.socket.RetainedInput;
import java.io.IOException;
import java.util.concurrent.locks.ReentrantLock;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.util.RedisInputStream;
import redis.clients.jedis.util.RedisOutputStream;

/**
 * A connection for a subscription, which may be silent for hours: whoever reads is told of each
 * silence and can ask whether the other end is still there. One thread reads; senders take turns.
 *
 * <p>Received messages stay readable after a cut and after {@link #close}. The link has its own
 * streams, because Jedis does not read from a broken connection, and consumes input if a write
 * fails.
 */
public final class PubSubLink implements AutoCloseable {
  private final NodeConnection connection;
  private final ReentrantLock sending = new ReentrantLock();
  private RetainedInput retained;
  private RedisInputStream input;
  private RedisOutputStream output;
  private JedisConnectionException givenUp; // only touched by the reader

  PubSubLink(NodeConnection connection) {
    this.connection = connection;
  }

  public RedisProtocol protocol() {
    return connection.getRedisProtocol();
  }

  /**
   * Prepares the link. Call it once, before sending or reading.
   *
   * @param action runs in the reading thread after so long without a byte, and again; throws to
   *     give up
   */
  public void open(int millis, Runnable action) {
    try {
      retained = connection.socket().retainInput();
      input = new RedisInputStream(connection.socket().outer().getInputStream());
      output = new RedisOutputStream(connection.socket().outer().getOutputStream());
    } catch (IOException e) {
      throw new JedisConnectionException(e);
    }
    connection.setSoTimeout(connection.timeouts().forCheck(millis));
    connection.onSilence(
        () -> {
          try {
            action.run();
          } catch (JedisConnectionException e) {
            givenUp = e;
            cut(); // Input may have arrived during the action.
          }
        });
  }

  public void send(CommandArguments command) {
    sending.lock();
    boolean interrupted = InterruptFlag.putAside();
    try {
      Protocol.sendCommand(output, command);
      output.flush();
    } catch (IOException e) {
      cut();
      throw new JedisConnectionException(e);
    } catch (RuntimeException | Error e) {
      cut(); // The next command would follow an incomplete one.
      throw e;
    } finally {
      InterruptFlag.restore(interrupted);
      sending.unlock();
    }
  }

  /** The next reply or message. */
  public Object read() {
    boolean interrupted = InterruptFlag.putAside();
    try {
      return ReplyParser.readOrThrow(input, push -> false);
    } catch (JedisConnectionException e) {
      throw givenUp == null ? e : givenUp;
    } finally {
      InterruptFlag.restore(interrupted);
    }
  }

  /** Returns whether the reader has consumed all received input. */
  public boolean isDrained() {
    try {
      return input.available() == 0 && unreadBytes() == 0;
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns the size of the received input, without the buffers of the streams. */
  public int unreadBytes() {
    return retained.available();
  }

  /** Returns whether nothing more will arrive, so that {@link #read} no longer blocks. */
  public boolean isCut() {
    return retained.isClosed();
  }

  /** From any thread: the reader finds it broken. */
  public void cut() {
    connection.cut();
  }

  /** Once. Not to be lent again: messages may be under way to it. */
  @Override
  public void close() {
    connection.setBroken();
    connection.close();
  }
}
