package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.internal.base.jedis.JedisVersion;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** The equivalent of {@link JedisFailoverHealthAutoConfiguration} for Spring Boot 3. */
@AutoConfiguration(after = JedisFailoverAutoConfiguration.class)
@ConditionalOnClass(name = {Boot3Health.INDICATOR, JedisVersion.MARKER})
@ConditionalOnMissingClass("org.springframework.boot.health.contributor.HealthContributor")
@ConditionalOnExpression(
    "${management.health.jedis-failover.enabled:${management.health.defaults.enabled:true}}")
@ConditionalOnBean(RedisFailoverClient.class)
@NullMarked
public final class JedisFailoverBoot3HealthAutoConfiguration {
  private static final String NAME = "jedisFailoverHealthContributor";

  /** Spring Boot calls this constructor. */
  JedisFailoverBoot3HealthAutoConfiguration() {}

  /** Registers a bean definition, because Boot looks for a type that this code cannot name. */
  @Bean
  static BeanDefinitionRegistryPostProcessor jedisFailoverBoot3Health(
      ConfigurableEnvironment environment, ConfigurableListableBeanFactory beans) {
    return new BeanDefinitionRegistryPostProcessor() {
      @Override
      public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        environment
            .getPropertySources()
            .addLast(
                new MapPropertySource(
                    "jedis-failover",
                    Map.of(HealthStatusDefaults.NAME, HealthStatusDefaults.ORDER)));
        if (!registry.containsBeanDefinition(NAME)) {
          RootBeanDefinition definition = new RootBeanDefinition();
          definition.setTargetType(Boot3Health.type("HealthContributor"));
          definition.setInstanceSupplier(
              () -> Boot3Health.contributor(beans.getBeansOfType(RedisFailoverClient.class)));
          registry.registerBeanDefinition(NAME, definition);
        }
      }

      @Override
      public void postProcessBeanFactory(ConfigurableListableBeanFactory factory) {}
    };
  }
}
