package io.github.jedisfailover.testing;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Keeps a server busy with one DEBUG SLEEP after the other, as slow commands of others would: what
 * arrives meanwhile waits until the command is done.
 */
final class Slowness implements AutoCloseable {
  private static final long RETRY_MILLIS = 20;
  private static final int REPLY_TIMEOUT_MILLIS = 20_000;

  private final RedisNode node;
  private final String seconds;
  private final DaemonThreads threads;
  private final CountDownLatch started = new CountDownLatch(1);
  private volatile JedisException lastFailure;

  private Slowness(RedisNode node, Duration delay) {
    this.node = node;
    this.seconds = String.format(Locale.ROOT, "%.3f", delay.toMillis() / 1000.0);
    this.threads = new DaemonThreads("testkit-" + node.port());
  }

  static Slowness of(RedisNode node, Duration delay) {
    Slowness slowness = new Slowness(node, delay);
    slowness.threads.start("slow", slowness::run);
    return slowness;
  }

  /** Waits until the first sleep has been sent, or the node has failed to respond. */
  void awaitStart(Duration timeout) {
    String what = "delayed responses from " + node.address();
    try {
      if (!started.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new IllegalStateException(
            "Timed out after " + timeout.toSeconds() + " s waiting for " + what + ".", lastFailure);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for " + what, e);
    }
  }

  private void run() {
    while (!threads.isClosed()) {
      try (Connection connection = node.connect()) {
        sleepRepeatedly(connection);
      } catch (JedisException e) {
        lastFailure = e;
        if (e instanceof JedisConnectionException) {
          started.countDown();
        }
        // Killed, frozen or cut off for a while: slow again when it is back.
        DaemonThreads.pause(RETRY_MILLIS);
      }
    }
  }

  private void sleepRepeatedly(Connection connection) {
    // The reply shows that the server reads from this connection and allows the command.
    connection.executeCommand(RedisNode.request("DEBUG", "SLEEP", "0"));
    connection.setSoTimeout(REPLY_TIMEOUT_MILLIS);
    while (!threads.isClosed()) {
      connection.sendCommand(RedisNode.request("DEBUG", "SLEEP", seconds));
      connection.getMany(0); // This flushes the command. Connection.flush() is not public.
      started.countDown();
      connection.getOne();
    }
  }

  @Override
  public void close() {
    threads.close();
  }
}
