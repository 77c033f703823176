package io.github.jedisfailover.internal.client.pool.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.socket.TimeoutWatch;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.lang.reflect.Field;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.PushConsumerChainImpl;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.util.SafeEncoder;

/**
 * The push consumers of Jedis 8.1 drop Pub/Sub messages, unless a listener runs on their own
 * connection. Our listeners run on a connection without a socket.
 */
class SubscriberPushesIT {
  @AutoClose private final RedisServers servers = RedisServers.open();

  @Test
  void aSubscribedConnectionReturnsMessagesThatNoConsumerPassesOn() throws Exception {
    RedisNode node = servers.start();
    try (NodeConnection connection = connect(node)) {
      Field consumers = Connection.class.getDeclaredField("pushConsumers");
      consumers.setAccessible(true);
      consumers.set(connection, PushConsumerChainImpl.of());

      connection.send(new CommandArguments(Command.SUBSCRIBE).add("news"));
      connection.send(new CommandArguments(Command.PING));
      assertThat(next(connection)).isEqualTo(List.of("subscribe", "news", 1L));
      assertThat(next(connection)).isEqualTo("PONG");
      node.command("PUBLISH", "news", "hello");
      connection.send(new CommandArguments(Command.PING));

      assertThat(next(connection)).isEqualTo(List.of("message", "news", "hello"));
    }
  }

  private static Object next(NodeConnection connection) {
    return SafeEncoder.encodeObject(connection.getUnflushedObject());
  }

  private static NodeConnection connect(RedisNode node) {
    JedisClientConfig config =
        DefaultJedisClientConfig.builder().protocol(RedisProtocol.RESP3).build();
    LiveConnections live = new LiveConnections(null, new TimeoutWatch(), MonotonicClock.SYSTEM);
    NodeSocket socket = new NodeSocket(HostAndPort.from(node.address().toString()), config, live);
    NodeConnection connection = NodeConnection.of(socket, 0, 0);
    connection.open(config);
    return connection;
  }
}
