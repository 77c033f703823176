package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.JedisVersion;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Stops the startup if {@code jedis-failover.*} properties are set but do not activate {@link
 * JedisFailoverAutoConfiguration}. Boot would otherwise connect its own client to localhost. Also
 * registers the warnings for an application that builds its client itself.
 */
@AutoConfiguration(after = JedisFailoverAutoConfiguration.class)
@ConditionalOnEnabled
@ConditionalOnClass(name = JedisVersion.MARKER)
@ConditionalOnMissingBean(JedisFailoverProperties.class)
@NullMarked
final class UnusedSettingsAutoConfiguration {
  private static final Logger log = LoggerFactory.getLogger(UnusedSettingsAutoConfiguration.class);

  /** Spring Boot calls this constructor. */
  UnusedSettingsAutoConfiguration() {}

  /** Runs before any bean is created, also with lazy initialization. */
  @Bean
  static BeanFactoryPostProcessor jedisFailoverUnusedSettings(Environment environment) {
    return beans -> check(environment, beans);
  }

  @Bean
  @ConditionalOnClass(name = "org.springframework.data.redis.connection.RedisConnectionFactory")
  @Conditional(OwnBeans.OnClient.class)
  static BypassWarnings jedisFailoverOwnClientWarnings(
      ListableBeanFactory beans, Environment environment) {
    return new BypassWarnings(beans, environment);
  }

  @Bean
  @ConditionalOnClass(name = "org.springframework.data.redis.connection.RedisConnectionFactory")
  @Conditional(OwnBeans.OnClient.class)
  static AddressOverrideCheck jedisFailoverOwnClientCheck(
      ConfigurableListableBeanFactory beans, Environment environment) {
    return new AddressOverrideCheck(beans, environment);
  }

  private static void check(Environment environment, ConfigurableListableBeanFactory beans) {
    MarkedProperties.refuseIn(environment);
    List<String> names = GivenProperty.in(environment).stream().map(GivenProperty::name).toList();
    List<String> excluded = ConditionEvaluationReport.get(beans).getExclusions();
    if (excluded.contains(JedisFailoverAutoConfiguration.class.getName())) {
      return;
    }
    BootSentinels boot = new BootSentinels(environment);
    if (names.isEmpty()) {
      boot.suggestAdoption();
    } else if (OwnBeans.hasClient(beans) || OwnBeans.hasConnectionDetails(beans)) {
      // The application may read variables of its own. Unknown properties are still rejected.
      new JedisFailoverProperties(Binder.get(environment)).values();
    } else if (!JedisFailoverProperties.of(environment).hasAddresses()) {
      throw new WrongSettingException(
          new IllegalArgumentException(
              "No Redis address is configured, although these properties are set: "
                  + String.join(", ", names)
                  + ". Set jedis-failover.nodes, jedis-failover.sentinels or jedis-failover.uri, or"
                  + " set jedis-failover.enabled to false."),
          boot.ignoredBeside(new SettingValues()));
    } else if (!ClassUtils.isPresent(AotClientCheck.FACTORY, beans.getBeanClassLoader())) {
      log.warn(
          "The jedis-failover properties create no client because Spring Data Redis is missing."
              + " Add spring-boot-starter-data-redis, or define a client bean");
    }
  }
}
