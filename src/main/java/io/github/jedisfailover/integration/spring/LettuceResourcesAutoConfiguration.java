package io.github.jedisfailover.integration.spring;

import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;

/**
 * Makes Boot create Lettuce's {@code ClientResources} only on demand, because they start a thread
 * even if nothing uses them.
 */
@AutoConfiguration(after = JedisFailoverAutoConfiguration.class)
@ConditionalOnBean(JedisFailoverProperties.class)
@NullMarked
final class LettuceResourcesAutoConfiguration {
  private static final String BEAN = "lettuceClientResources";

  /** Spring Boot calls this constructor. */
  LettuceResourcesAutoConfiguration() {}

  @Bean
  static BeanFactoryPostProcessor jedisFailoverLazyLettuceResources() {
    return beans -> {
      if (beans.containsBeanDefinition(BEAN)) {
        beans.getBeanDefinition(BEAN).setLazyInit(true);
      }
    };
  }
}
