package io.github.jedisfailover.internal.base.jedis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** A command that bypasses Java agents fails as it does in Jedis. */
class UntracedSendIT {
  @Test
  void aRejectedRequestReportsTheServersReason() throws IOException {
    try (RedisServers servers = RedisServers.open()) {
      RedisNode node = servers.start();
      node.command("CONFIG", "SET", "proto-max-bulk-len", "1mb");
      CommandArguments tooLarge =
          new CommandArguments(Protocol.Command.SET).key("k").add(new byte[20 << 20]);
      try (Socket socket = new Socket(node.address().host(), node.port())) {
        Connection connection = new Connection(() -> socket);
        assertThatThrownBy(() -> ConnectionFields.sendUntraced(connection, tooLarge))
            .isInstanceOf(JedisConnectionException.class)
            .hasMessageContaining("invalid bulk length");
        assertThat(connection.isBroken()).isTrue();
      }
    }
  }
}
