package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.integration.spring.internal.Proxies;
import io.github.jedisfailover.integration.spring.internal.ReactiveConnectionFactory;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cache.Cache;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.ReactiveRedisConnectionFactory;

/**
 * Adds the reactive connection factory, for which Boot creates its reactive templates and health
 * check.
 */
@AutoConfiguration(
    after = JedisFailoverAutoConfiguration.class,
    beforeName = {
      "org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration",
      "org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration" // Boot 3
    })
@ConditionalOnBean(JedisFailoverProperties.class)
@ConditionalOnBooleanProperty(ReactiveSetting.PROPERTY)
@ConditionalOnMissingBean(ReactiveRedisConnectionFactory.class)
@ImportRuntimeHints(ReactiveAutoConfiguration.Hints.class)
@NullMarked
final class ReactiveAutoConfiguration {
  @Bean
  ReactiveRedisConnectionFactory reactiveRedisConnectionFactory(
      RedisFailoverClient client, Environment environment, BeanFactory beans) {
    ReactiveSetting.checkRequirements((RedisFailoverClient) Proxies.target(client));
    return new ReactiveConnectionFactory(
        client,
        ReactiveSetting::checkRequirements,
        ReactiveSetting.commandTimeout(environment),
        beans);
  }

  /** The dependency keeps the client open until the deferred writes have run. */
  @Bean
  @DependsOn("reactiveRedisConnectionFactory")
  @ConditionalOnClass(name = "reactor.core.publisher.Mono")
  CacheWorkers jedisFailoverCacheWorkers(Environment environment) {
    return new CacheWorkers(ReactiveSetting.commandTimeout(environment));
  }

  @Bean
  static CacheInterceptorReplacement jedisFailoverReactiveInterceptor(BeanFactory beans) {
    return new CacheInterceptorReplacement(beans);
  }

  @Bean
  @ConditionalOnClass(name = ReactiveSessionDatabase.REPOSITORY)
  static ReactiveSessionDatabase jedisFailoverSessionDatabase() {
    return new ReactiveSessionDatabase();
  }

  /**
   * Registers the class lookup and the proxies of {@code LettuceConnections} and {@link CachedCall}
   * for a native image.
   */
  static final class Hints implements RuntimeHintsRegistrar {
    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
      hints.reflection().registerType(TypeReference.of("io.lettuce.core.RedisClient"));
      hints.proxies().registerJdkProxy(Cache.class);
      hints.reflection().registerType(Cache.class, MemberCategory.INVOKE_PUBLIC_METHODS);
      for (String name : List.of("StatefulRedisConnection", "reactive.RedisReactiveCommands")) {
        TypeReference type = TypeReference.of("io.lettuce.core.api." + name);
        hints.proxies().registerJdkProxy(type);
        hints.reflection().registerType(type, MemberCategory.INVOKE_PUBLIC_METHODS);
      }
    }
  }
}
