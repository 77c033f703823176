package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.JedisVersion;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;

/**
 * Adds an observation for each call. The property is not a condition, because AOT would fix its
 * value at build time.
 */
@NullMarked
@AutoConfiguration
@ConditionalOnEnabled
@ConditionalOnClass(name = {"io.micrometer.observation.ObservationRegistry", JedisVersion.MARKER})
@Conditional(OnFailoverSettings.class)
final class CallObservationAutoConfiguration {
  @Bean
  ObservationCustomizer jedisFailoverObservations(ApplicationContext context) {
    return new ObservationCustomizer(context);
  }
}
