package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.JedisVersion;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;

/**
 * Ends the start with a message that tells what to write when the Jedis on the class path is older
 * than the library needs: Boot's dependency management pins it. Warns if the application starts
 * with versions that do not work together. Names no class of Jedis.
 */
@AutoConfiguration
@ConditionalOnEnabled
public final class JedisVersionAutoConfiguration {
  /** Made by Spring Boot. */
  JedisVersionAutoConfiguration() {}

  /** Before any other bean, so that nothing fails to link first. */
  @Bean
  @ConditionalOnMissingClass(JedisVersion.MARKER)
  @Conditional(OnFailoverSettings.class)
  static BeanFactoryPostProcessor jedisVersionCheck() {
    JedisVersion.check();
    return beans -> {};
  }

  /** Runs after the beans are created, when the class of each connection factory is known. */
  @Bean
  @ConditionalOnClass(name = {AotClientCheck.FACTORY, JedisVersion.MARKER})
  static SmartInitializingSingleton jedisFailoverVersionWarning(
      ListableBeanFactory beans, Environment environment) {
    return () -> VersionWarning.logFor(beans, environment);
  }
}
