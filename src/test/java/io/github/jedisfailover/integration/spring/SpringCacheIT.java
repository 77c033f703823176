package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.RedisCacheManagerBuilderCustomizer;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.cache.RedisCacheManager.RedisCacheManagerBuilder;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/**
 * Spring Boot's cache reads from the master by default, so that the master sees which keys are in
 * use.
 */
class SpringCacheIT {
  private static final int READS = 20;

  private static ReplicatedRedis redis;

  @Configuration(proxyBeanMethods = false)
  @EnableCaching
  static class Caching {}

  @BeforeAll
  static void start() {
    redis = ReplicatedRedis.builder().replicas(1).monitors(1).start();
  }

  @AfterAll
  static void end() {
    redis.close();
  }

  private static ApplicationContextRunner application() {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                JedisVersionAutoConfiguration.class,
                JedisFailoverAutoConfiguration.class,
                JedisFailoverCacheAutoConfiguration.class,
                DataRedisAutoConfiguration.class,
                CacheAutoConfiguration.class))
        .withUserConfiguration(Caching.class)
        .withPropertyValues(
            "spring.cache.type=redis",
            "jedis-failover.nodes=" + list(redis.nodes()),
            "jedis-failover.monitors=" + list(redis.monitorAddresses()));
  }

  private static String list(List<?> addresses) {
    return addresses.stream().map(Object::toString).collect(Collectors.joining(","));
  }

  /** Reads a cached value repeatedly, and returns how many of the reads the replica served. */
  private static long replicaReads(CacheManager manager) {
    Cache cache = manager.getCache("prices");
    cache.put("apple", "1");
    redis.group().awaitReplicated();
    cache.get("apple"); // The client learns the master's replication offset.
    RedisNode replica = redis.replicas().get(0);
    long before = replica.calls("get");
    for (int i = 0; i < READS; i++) {
      assertThat(cache.get("apple", String.class)).isEqualTo("1");
    }
    return replica.calls("get") - before;
  }

  @Test
  void theCacheReadsFromTheMasterAndTemplatesFromReplicas() {
    application()
        .run(
            context -> {
              assertThat(replicaReads(context.getBean(CacheManager.class))).isZero();
              StringRedisTemplate template = context.getBean(StringRedisTemplate.class);
              long before = redis.replicas().get(0).calls("get");
              await()
                  .until(
                      () -> {
                        template.opsForValue().get("none");
                        return redis.replicas().get(0).calls("get") > before;
                      });
            });
  }

  @Test
  void theClientSideCacheServesTemplatesAndBootsCacheManager() {
    application()
        .withPropertyValues(
            "jedis-failover.cache.enabled=true",
            "jedis-failover.cache.max-size=50",
            "jedis-failover.cache.max-bytes=1MB",
            "jedis-failover.cache.max-staleness=5s")
        .run(
            context -> {
              RedisFailoverClient client = context.getBean(RedisFailoverClient.class);
              StringRedisTemplate template = context.getBean(StringRedisTemplate.class);
              Cache prices = context.getBean(CacheManager.class).getCache("prices");
              assertThat(client.dump()).contains("of 50 entries", "of 1048576 bytes", "5000 ms");
              for (String value : List.of("1", "2")) {
                template.opsForValue().set("k", value);
                prices.put("pear", value);
                await()
                    .pollInSameThread()
                    .untilAsserted(
                        () -> {
                          client.getCache().getAndResetStats();
                          assertThat(template.opsForValue().get("k")).isEqualTo(value);
                          assertThat(prices.get("pear", String.class)).isEqualTo(value);
                          assertThat(client.getCache().getStats().getHitCount()).isEqualTo(2);
                        });
              }
            });
  }

  @Test
  void anExplicitReadPolicyOrCacheWriterTakesPrecedence() {
    application()
        .withPropertyValues("jedis-failover.read-from=replica-preferred")
        .run(context -> assertThat(replicaReads(context.getBean(CacheManager.class))).isPositive());
    application()
        .withBean(
            JedisFailoverBuilderCustomizer.class, () -> builder -> builder.readFrom(ReadFrom.ANY))
        .run(context -> assertThat(replicaReads(context.getBean(CacheManager.class))).isPositive());
    application()
        .withBean(OwnWriter.class)
        .run(context -> assertThat(replicaReads(context.getBean(CacheManager.class))).isPositive());
  }

  /** A customizer with which the application sets its own cache writer. */
  static final class OwnWriter implements RedisCacheManagerBuilderCustomizer {
    private final RedisConnectionFactory connections;

    OwnWriter(RedisConnectionFactory connections) {
      this.connections = connections;
    }

    @Override
    public void customize(RedisCacheManagerBuilder builder) {
      builder.cacheWriter(RedisCacheWriter.lockingRedisCacheWriter(connections));
    }
  }
}
