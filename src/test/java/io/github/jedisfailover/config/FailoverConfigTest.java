package io.github.jedisfailover.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.topology.NodeAddress;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.csc.CacheConfig;

class FailoverConfigTest {
  private static List<Method> getters() {
    return Arrays.stream(FailoverConfig.class.getDeclaredMethods())
        .filter(m -> Modifier.isPublic(m.getModifiers()) && !Modifier.isStatic(m.getModifiers()))
        .filter(m -> m.getParameterCount() == 0)
        .filter(m -> !m.getName().equals("toBuilder") && !m.getName().equals("toString"))
        .toList();
  }

  @Test
  void aCopyHasEverySetting() throws ReflectiveOperationException {
    GenericObjectPoolConfig<Connection> pool = new GenericObjectPoolConfig<>();
    pool.setMaxTotal(77);
    FailoverConfig plain =
        FailoverConfig.builder().nodes(new NodeAddress("127.0.0.1", 6379)).build();
    FailoverConfig all =
        FailoverConfig.builder()
            .clientName("one")
            .masterName("orders")
            .nodes(new NodeAddress("127.0.0.2", 6380))
            .clientConfig(DefaultJedisClientConfig.builder().database(3).build())
            .poolConfig(pool)
            .readFrom(ReadFrom.ANY)
            .consistency(Consistency.EVENTUAL)
            .durability(Durability.REPLICATED)
            .sharedConnections(SharedConnections.AUTO)
            .sharedWriteLimit(9)
            .copyTimeout(Duration.ofSeconds(9))
            .subscribeByReadFrom(true)
            .touchKeys(false)
            .retryWrites(true)
            .retryWritesKeyPrefix("app-sent-")
            .retry(RetryPolicy.DEFAULT.withMaxAttempts(7))
            .callTimeout(Duration.ofSeconds(7))
            .startTimeout(Duration.ofSeconds(8))
            .warmConnections(5)
            .cacheConfig(CacheConfig.builder().build())
            .cacheLimits(CacheLimits.DEFAULT.withMaxBytes(70_000))
            .warmTimeout(Duration.ofSeconds(6))
            .build();
    // checkTimeoutMillis() and writesOutlastSocketTimeout() cannot both differ from their defaults.
    FailoverConfig patient = all.toBuilder().commandTimeout(Duration.ofSeconds(60)).build();
    for (Method getter : getters()) {
      FailoverConfig changed =
          switch (getter.getName()) {
            case "checkTimeoutMillis" -> patient;
            case "continuesSpringPops" -> all.toBuilder().preset(Preset.RECOMMENDED).build();
            default -> all;
          };
      FailoverConfig copy = changed.toBuilder().build();
      assertThat(getter.invoke(changed))
          .as("%s is set to another value than its default", getter.getName())
          .isNotEqualTo(getter.invoke(plain));
      assertThat(getter.invoke(copy).toString())
          .as(getter.getName())
          .isEqualTo(getter.invoke(changed).toString());
    }
  }
}
