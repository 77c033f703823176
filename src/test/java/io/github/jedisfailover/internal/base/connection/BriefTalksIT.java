package io.github.jedisfailover.internal.base.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** The command line must not report a node as down because a role change closed a connection. */
class BriefTalksIT {
  private final RedisServers servers = RedisServers.open();
  private final RedisNode node = servers.start();
  private final BriefTalks talks = new BriefTalks(DefaultJedisClientConfig.builder().build());
  private final AtomicInteger attempts = new AtomicInteger();

  @AfterEach
  void close() {
    talks.close();
    servers.close();
  }

  @Test
  void asksAgainAfterTheNodeClosedTheConnection() {
    String reply = talks.askAgainIfDropped(node.address(), c -> pingAfterKills(c, 3));

    assertThat(reply).isEqualTo("PONG");
  }

  @Test
  void givesUpIfTheNodeClosesEveryConnection() {
    assertThatThrownBy(() -> talks.askAgainIfDropped(node.address(), c -> pingAfterKills(c, 99)))
        .isInstanceOf(JedisConnectionException.class);
    assertThat(attempts).hasValue(4);
  }

  @Test
  void doesNotAskAgainAfterATimeout() {
    assertThatThrownBy(() -> talks.askAgainIfDropped(node.address(), this::timeOut))
        .isInstanceOf(JedisConnectionException.class);
    assertThat(attempts).hasValue(1);
  }

  private String pingAfterKills(Connection connection, int kills) {
    if (attempts.incrementAndGet() <= kills) {
      node.command("CLIENT", "KILL", "TYPE", "normal");
    }
    return Connections.ask(connection, Command.PING);
  }

  private String timeOut(Connection connection) {
    attempts.incrementAndGet();
    connection.setSoTimeout(50);
    return Connections.ask(connection, Command.BLPOP, "absent", "0");
  }
}
