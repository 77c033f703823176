package io.github.jedisfailover.comparison.sentinel;

import io.github.jedisfailover.testing.RedisServers;
import java.util.Arrays;
import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.util.SafeEncoder;

/** Sends an operator's commands to a local server or monitor, each on a new connection. */
final class Commands {
  private static final JedisClientConfig CONFIG =
      DefaultJedisClientConfig.builder()
          .protocol(RedisProtocol.RESP2)
          .timeoutMillis(5_000)
          .clientSetInfoConfig(ClientSetInfoConfig.DISABLED)
          .build();

  private Commands() {}

  /** Returns the reply as a string, a number or a list. */
  static Object send(int port, String name, String... arguments) {
    CommandArguments request = new CommandArguments(() -> SafeEncoder.encode(name));
    Arrays.stream(arguments).forEach(request::add);
    try (Connection connection =
        new Connection(new HostAndPort(RedisServers.LOOPBACK, port), CONFIG)) {
      if ("SENTINEL".equals(name)) { // A monitor's lookup does not wait.
        new Jedis(connection).clientSetname("sentinel-00000000-test");
      }
      return SafeEncoder.encodeObject(connection.executeCommand(request));
    }
  }
}
