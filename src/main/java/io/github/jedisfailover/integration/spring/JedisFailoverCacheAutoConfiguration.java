package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.JedisVersion;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheManager.RedisCacheManagerBuilder;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.ReactiveRedisConnectionFactory;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/**
 * Makes Boot's cache manager read from the master unless {@code jedis-failover.read-from} is set.
 * LRU and LFU eviction then count every read, even without {@code TOUCH}. With {@code
 * jedis-failover.reactive}, it also supports asynchronous methods.
 */
@AutoConfiguration(after = {JedisFailoverAutoConfiguration.class, ReactiveAutoConfiguration.class})
@ConditionalOnClass(value = RedisCacheManager.class, name = JedisVersion.MARKER)
@ConditionalOnBean(JedisFailoverProperties.class)
@ImportRuntimeHints(CacheManagerCustomizer.Hints.class)
@NullMarked
public final class JedisFailoverCacheAutoConfiguration {
  /** Spring Boot calls this constructor. */
  JedisFailoverCacheAutoConfiguration() {}

  @Bean
  @ConditionalOnBooleanProperty(CacheableFallback.PROPERTY)
  static CacheableFallback jedisFailoverCacheableFallback(ConfigurableListableBeanFactory beans) {
    return new CacheableFallback(beans);
  }

  @Bean
  @ConditionalOnBooleanProperty(CacheableFallback.PROPERTY)
  @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
  static CacheInterceptorReplacement jedisFailoverFallbackInterceptor(BeanFactory beans) {
    return new CacheInterceptorReplacement(beans);
  }

  @Bean
  static CacheManagerCustomizer<?> jedisFailoverCacheReads(ListableBeanFactory beans) {
    return new CacheManagerCustomizer<>(builder -> chooseWriter(builder, beans));
  }

  private static void chooseWriter(RedisCacheManagerBuilder builder, ListableBeanFactory beans) {
    JedisFailoverProperties properties = beans.getBean(JedisFailoverProperties.class);
    RedisConnectionFactory ours = beans.getBeanProvider(RedisConnectionFactory.class).getIfUnique();
    if (ours != null && DerivedFactory.isOurs(ours)) {
      RedisConnectionFactory blocking =
          properties.values().all().containsKey("readFrom")
              ? ours
              : DerivedFactory.preferringMaster(ours);
      CacheWorkers workers = beans.getBeanProvider(CacheWorkers.class).getIfAvailable();
      builder.cacheWriter(
          workers == null
              ? CacheWriters.blockingOnly(
                  RedisCacheWriter.nonLockingRedisCacheWriter(blocking),
                  beans.getBeanNamesForType(ReactiveRedisConnectionFactory.class, true, false)
                          .length
                      > 0)
              : CacheWriters.combining(
                  blocking,
                  // Spring stops the factory bean before the last queued writes are sent.
                  DerivedFactory.atMaster(ours),
                  beans.getBean(ReactiveRedisConnectionFactory.class),
                  workers));
    }
  }
}
