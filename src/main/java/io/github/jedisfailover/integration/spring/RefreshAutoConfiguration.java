package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.JedisVersion;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/** Supports clients in Spring Cloud's refresh scope, also those that the application builds. */
@AutoConfiguration
@ConditionalOnEnabled
@ConditionalOnClass(
    name = {"org.springframework.cloud.context.scope.refresh.RefreshScope", JedisVersion.MARKER})
@NullMarked
final class RefreshAutoConfiguration {
  @Bean
  static RefreshOrder jedisFailoverRefreshOrder() {
    return new RefreshOrder();
  }
}
