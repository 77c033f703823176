package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** What happens when a borrower reconnects, as retry loops for a {@code JedisPool} do. */
class ReconnectingBorrowerIT {
  private final RedisServers servers = RedisServers.open();
  private final RedisNode server = servers.start();

  @AfterEach
  void stopServer() {
    servers.close();
  }

  @Test
  void aJedisOfAPoolReconnects() {
    try (JedisFailoverPool pool =
        JedisFailoverPool.builder().nodes(server.address()).staticNodes().build()) {
      try (Jedis jedis = pool.getResource()) {
        server.command("CLIENT", "KILL", "ID", Long.toString(jedis.clientId()));
        assertThatThrownBy(jedis::ping).isInstanceOf(JedisConnectionException.class);

        jedis.disconnect();
        jedis.connect();

        assertThat(jedis.ping()).isEqualTo("PONG");
        assertThat(pool.getNumActive()).isOne();
      }
    }
  }

  @Test
  void aBorrowedConnectionStaysClosed() {
    try (RedisFailover failover =
            RedisFailover.builder().nodes(server.address()).staticNodes().build();
        Connection connection = failover.redisClient().getPool().getResource()) {
      connection.disconnect();

      assertThatThrownBy(connection::connect).hasMessageEndingWith("cannot be reopened");
    }
  }
}
