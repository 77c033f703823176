package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.internal.base.jedis.JedisVersion;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/** The equivalent of {@link JedisFailoverHealthAutoConfiguration} for Spring Boot 3. */
@AutoConfiguration(after = JedisFailoverAutoConfiguration.class)
@ConditionalOnClass(name = {Boot3Health.INDICATOR, JedisVersion.MARKER})
@ConditionalOnMissingClass("org.springframework.boot.health.contributor.HealthContributor")
@ImportRuntimeHints(BootHealthTypes.Hints.class)
@ConditionalOnBean(RedisFailoverClient.class)
@NullMarked
public final class JedisFailoverBoot3HealthAutoConfiguration {
  private static final String NAME = "jedisFailoverHealthContributor";
  private static final String ENABLED =
      "${management.health.jedis-failover.enabled:${management.health.defaults.enabled:true}}";

  /** Spring Boot calls this constructor. */
  JedisFailoverBoot3HealthAutoConfiguration() {}

  @Bean
  static EarlyPostProcessor jedisFailoverOverallHealth(
      ConfigurableListableBeanFactory beans, Environment environment) {
    return new OverallHealth(beans, environment);
  }

  @Bean
  @ConditionalOnClass(name = AotClientCheck.FACTORY)
  static EarlyPostProcessor jedisFailoverRedisHealthLimit(ConfigurableListableBeanFactory beans) {
    return new RedisHealthLimit(beans, Boot3Health.PACKAGE);
  }

  @Bean
  @ConditionalOnExpression(ENABLED)
  static BeanFactoryPostProcessor jedisFailoverBoot3Health(ConfigurableEnvironment environment) {
    Map<String, Object> order = Map.of(StatusOrder.PROPERTY, StatusOrder.DEFAULT);
    return beans ->
        environment.getPropertySources().addLast(new MapPropertySource("jedis-failover", order));
  }

  @Bean(NAME)
  @ConditionalOnExpression(ENABLED)
  @ConditionalOnMissingBean(name = NAME)
  static Contributor<?> jedisFailoverHealthContributor(ListableBeanFactory beans) {
    return new Contributor<>(beans);
  }

  /**
   * Creates the contributor, whose type this code cannot name.
   *
   * @param <T> stays unresolved, so that Spring calls {@link #getObjectType}
   */
  record Contributor<T>(ListableBeanFactory beans) implements FactoryBean<T> {
    @Override
    public Class<?> getObjectType() {
      return Boot3Health.type("HealthContributor");
    }

    @Override
    @SuppressWarnings("unchecked") // T stands for the object type.
    public @Nullable T getObject() {
      return (T) Boot3Health.contributor(beans.getBeansOfType(RedisFailoverClient.class));
    }
  }
}
