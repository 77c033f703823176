package io.github.jedisfailover.testsupport;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.RedisNode;
import java.time.Duration;
import java.util.Objects;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Repeats a test's command until a running node replies. A node stalls while it loads or saves, and
 * the monitors close its connections when they change its role.
 */
public final class RetriedCommands {
  private RetriedCommands() {}

  /** Returns the reply to a command that is idempotent and never replies with nil. */
  public static Object send(RedisNode node, String name, String... arguments) {
    return await("a reply of " + node + " to " + name)
        .pollDelay(Duration.ZERO)
        .pollInSameThread()
        .ignoreExceptionsMatching(e -> e instanceof JedisConnectionException && node.isAlive())
        .until(() -> node.command(name, arguments), Objects::nonNull);
  }
}
