package io.github.jedisfailover.integration.spring;

import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * Registers the warning of {@link MisplacedSettings}. Without Spring Data no prefix would create a
 * client, so the properties can only be the application's own.
 */
@AutoConfiguration(before = JedisFailoverAutoConfiguration.class)
@ConditionalOnEnabled
@ConditionalOnClass(name = AotClientCheck.FACTORY)
@NullMarked
final class MisplacedSettingsAutoConfiguration {
  /** Runs before any bean is created, because a missing setting may be why one of them fails. */
  @Bean
  static BeanFactoryPostProcessor jedisFailoverMisplacedSettings(Environment environment) {
    return beans -> MisplacedSettings.warnOfThoseIn(environment, beans);
  }
}
