package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.JedisVersion;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheManager.RedisCacheManagerBuilder;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.util.ClassUtils;

/**
 * Makes Boot's cache manager read from the master unless {@code jedis-failover.read-from} is set.
 * LRU and LFU eviction count only the reads that the master serves, so reading from replicas would
 * make it evict the most used keys.
 */
@AutoConfiguration(after = JedisFailoverAutoConfiguration.class)
@ConditionalOnClass(value = RedisCacheManager.class, name = JedisVersion.MARKER)
@ConditionalOnBean(JedisFailoverProperties.class)
@NullMarked
public final class JedisFailoverCacheAutoConfiguration {
  private static final String NAME = "jedisFailoverCacheReads";

  /** The names of the customizer type in Boot 4 and Boot 3. */
  private static final String[] CUSTOMIZERS = {
    "org.springframework.boot.cache.autoconfigure.RedisCacheManagerBuilderCustomizer",
    "org.springframework.boot.autoconfigure.cache.RedisCacheManagerBuilderCustomizer"
  };

  /** Spring Boot calls this constructor. */
  JedisFailoverCacheAutoConfiguration() {}

  @Bean
  @ConditionalOnBooleanProperty(CacheableFallback.PROPERTY)
  static CacheableFallback jedisFailoverCacheableFallback(ConfigurableListableBeanFactory beans) {
    return new CacheableFallback(beans);
  }

  /** Registers a bean definition, because the type has different names in Boot 3 and Boot 4. */
  @Bean
  static BeanDefinitionRegistryPostProcessor jedisFailoverCache(
      ConfigurableListableBeanFactory beans) {
    return new BeanDefinitionRegistryPostProcessor() {
      @Override
      public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        ClassLoader loader = JedisFailoverCacheAutoConfiguration.class.getClassLoader();
        Stream.of(CUSTOMIZERS)
            .filter(name -> ClassUtils.isPresent(name, loader))
            .findFirst()
            .map(name -> ClassUtils.resolveClassName(name, loader))
            .ifPresent(type -> registry.registerBeanDefinition(NAME, customizer(type, beans)));
      }

      @Override
      public void postProcessBeanFactory(ConfigurableListableBeanFactory factory) {}
    };
  }

  /**
   * This customizer runs first, so that the application's customizers can choose another writer.
   */
  private static RootBeanDefinition customizer(Class<?> type, ListableBeanFactory beans) {
    InvocationHandler handler =
        (self, method, arguments) ->
            switch (method.getName()) {
              case "customize" -> {
                readFromMaster((RedisCacheManagerBuilder) arguments[0], beans);
                yield null;
              }
              case "getOrder" -> Ordered.HIGHEST_PRECEDENCE;
              case "equals" -> self == arguments[0];
              case "hashCode" -> System.identityHashCode(self);
              default -> NAME;
            };
    Class<?>[] types = {type, Ordered.class};
    RootBeanDefinition definition = new RootBeanDefinition();
    definition.setTargetType(type);
    definition.setInstanceSupplier(
        () -> Proxy.newProxyInstance(type.getClassLoader(), types, handler));
    return definition;
  }

  private static void readFromMaster(RedisCacheManagerBuilder builder, ListableBeanFactory beans) {
    JedisFailoverProperties properties = beans.getBean(JedisFailoverProperties.class);
    RedisConnectionFactory connections =
        beans.getBeanProvider(RedisConnectionFactory.class).getIfUnique();
    if (!properties.values().all().containsKey("readFrom")
        && connections instanceof FailoverConnectionFactory ours) {
      ours.forCache()
          .map(RedisCacheWriter::nonLockingRedisCacheWriter)
          .ifPresent(builder::cacheWriter);
    }
  }
}
