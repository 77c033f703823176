package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.JedisVersion;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/** Adapts listener containers and templates, also on a factory that the application builds. */
@AutoConfiguration
@ConditionalOnEnabled
@ConditionalOnClass(name = {SpringDataBeansAutoConfiguration.CONTAINER, JedisVersion.MARKER})
@NullMarked
final class SpringDataBeansAutoConfiguration {
  static final String CONTAINER =
      "org.springframework.data.redis.listener.RedisMessageListenerContainer";

  @Bean
  static ListenerContainerCustomizer jedisFailoverListenerContainers() {
    return new ListenerContainerCustomizer();
  }

  @Bean
  static NumberScripts jedisFailoverNumberScripts() {
    return new NumberScripts();
  }
}
