package io.github.jedisfailover.integration.spring;

import org.jspecify.annotations.NullMarked;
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
  @Bean
  static MisplacedSettings jedisFailoverMisplacedSettings(Environment environment) {
    return new MisplacedSettings(environment);
  }
}
