package io.github.jedisfailover.integration.spring;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStaticMasterReplicaConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import redis.clients.jedis.HostAndPort;

/** Finds the addresses to which another Redis client stays connected after a failover. */
@NullMarked
final class FixedAddresses {
  static final String REDISSON = "org.redisson.api.RedissonClient";
  static final String REDISSON_FACTORY =
      "org.redisson.spring.data.connection.RedissonConnectionFactory";

  private static final @Nullable Class<?> REDISSON_TYPE = Reflective.type(REDISSON).orElse(null);

  private FixedAddresses() {}

  /** Returns no address for a client that looks up the master, and for any other kind of bean. */
  static List<HostAndPort> of(@Nullable Object bean) {
    if (REDISSON_TYPE != null && REDISSON_TYPE.isInstance(bean)) {
      return ofRedisson(SpringMembers.REDISSON_CONFIG.of(bean));
    }
    if (!(bean instanceof RedisConnectionFactory) || bean instanceof FailoverConnectionFactory) {
      return List.of();
    }
    if (bean instanceof JedisConnectionFactory jedis) {
      return jedis.isRedisSentinelAware() || jedis.isRedisClusterAware()
          ? List.of()
          : List.of(new HostAndPort(jedis.getHostName(), jedis.getPort()));
    }
    if (bean instanceof LettuceConnectionFactory lettuce) {
      return ofLettuce(lettuce);
    }
    return REDISSON_FACTORY.equals(bean.getClass().getName())
        ? of(SpringMembers.REDISSON_OF_FACTORY.of(bean))
        : List.of();
  }

  private static List<HostAndPort> ofLettuce(LettuceConnectionFactory factory) {
    // This configuration has no getter, and Lettuce checks the roles of its nodes only once.
    if (SpringMembers.LETTUCE_CONFIGURATION.of(factory)
        instanceof RedisStaticMasterReplicaConfiguration fixed) {
      return fixed.getNodes().stream()
          .map(node -> new HostAndPort(node.getHostName(), node.getPort()))
          .toList();
    }
    return factory.isRedisSentinelAware()
            || factory.isClusterAware()
            || factory.getSocketConfiguration() != null
        ? List.of()
        : List.of(new HostAndPort(factory.getHostName(), factory.getPort()));
  }

  private static List<HostAndPort> ofRedisson(@Nullable Object config) {
    return Stream.of(
            SpringMembers.SINGLE_ADDRESS.of(SpringMembers.SINGLE_SERVER.of(config)),
            SpringMembers.MASTER_ADDRESS.of(SpringMembers.FIXED_SERVERS.of(config)))
        .filter(Objects::nonNull)
        // java.net.URI rejects host names with underscores, which Docker Compose allows.
        .map(uri -> String.valueOf(uri).replaceFirst("^.*(@|://)", "").replaceFirst("[/?].*", ""))
        .map(HostAndPort::from)
        .toList();
  }
}
