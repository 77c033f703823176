package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ReadFrom;
import org.springframework.util.ClassUtils;
import redis.clients.jedis.UnifiedJedis;

/** The types of client that a connection factory accepts. */
enum ClientType {
  CLIENT,
  VIEW,
  SESSION,
  JEDIS_OWN;

  UnifiedJedis of(RedisFailoverClient client) {
    return switch (this) {
      case CLIENT -> client;
      case VIEW -> client.reading(ReadFrom.REPLICA_PREFERRED);
      case SESSION -> client.session();
      case JEDIS_OWN -> client.as(jedisType());
    };
  }

  private static Class<? extends UnifiedJedis> jedisType() {
    String current = "redis.clients.jedis.RedisClient";
    String name = ClassUtils.isPresent(current, null) ? current : "redis.clients.jedis.JedisPooled";
    return ClassUtils.resolveClassName(name, null).asSubclass(UnifiedJedis.class);
  }
}
