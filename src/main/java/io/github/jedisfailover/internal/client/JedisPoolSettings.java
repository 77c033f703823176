package io.github.jedisfailover.internal.client;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.internal.base.jedis.JedisFeatures;
import io.github.jedisfailover.internal.discovery.LateLogin;
import java.time.Duration;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;

/** What a pool of {@code Jedis} objects makes of the settings it is given. */
public final class JedisPoolSettings {
  /** The evictor's thread is shared by the whole JVM: closing never waits for it for long. */
  private static final Duration EVICTOR_PATIENCE = Duration.ofMillis(100);

  private JedisPoolSettings() {}

  /** A {@code Jedis} object speaks RESP2 unless RESP3 is asked for; Jedis does the same. */
  public static JedisClientConfig negotiated(JedisClientConfig config) {
    if (config.getRedisProtocol() != null || !JedisFeatures.asksForProtocol(config)) {
      return config;
    }
    DefaultJedisClientConfig.Builder copy = DefaultJedisClientConfig.builder().from(config);
    JedisFeatures.withoutHandshake(copy);
    return copy.build();
  }

  /** Its users may log in on what they borrow. */
  public static FailoverConfig withLateLogin(FailoverConfig group) {
    JedisClientConfig connections = LateLogin.allowed(group.clientConfig());
    return connections == group.clientConfig()
        ? group
        : group.toBuilder().clientConfig(connections).build();
  }

  /** Replaces the preset's values for multiplexing clients, which the dump would otherwise show. */
  public static FailoverConfig withoutMultiplexing(
      FailoverConfig group, GenericObjectPoolConfig<Jedis> pool) {
    GenericObjectPoolConfig<?> sizes = group.poolConfig().clone();
    sizes.setMaxTotal(pool.getMaxTotal());
    sizes.setMaxIdle(pool.getMaxIdle());
    return group.toBuilder().sharedConnections(SharedConnections.OFF).poolConfig(sizes).build();
  }

  @SuppressWarnings("unchecked") // the type stands for the objects of an eviction policy only
  public static GenericObjectPoolConfig<Jedis> copyOf(GenericObjectPoolConfig<?> config) {
    GenericObjectPoolConfig<Jedis> copy = (GenericObjectPoolConfig<Jedis>) config.clone();
    copy.setEvictorShutdownTimeout(EVICTOR_PATIENCE);
    return copy;
  }
}
