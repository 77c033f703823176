package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.internal.base.runtime.OptionalModules;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplicationRunListener;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Stops an application whose AOT artifacts were generated without the client that its properties
 * now ask for. This is no auto-configuration, because the artifacts could lack that too.
 */
@NullMarked
final class AotClientCheck implements SpringApplicationRunListener {
  static final String FACTORY = "org.springframework.data.redis.connection.RedisConnectionFactory";

  static {
    // The interface is one of Boot, because other parts of Spring may not be readable until now.
    OptionalModules.makeReadable();
  }

  /** Boot 2 requires these parameters, and later versions accept them. */
  @SuppressWarnings("PMD.UnusedFormalParameter")
  AotClientCheck(SpringApplication application, String... arguments) {}

  @Override
  public void contextPrepared(ConfigurableApplicationContext context) {
    if (usesAotArtifacts()) {
      context.addBeanFactoryPostProcessor(beans -> check(context.getEnvironment(), beans));
    }
  }

  private static boolean usesAotArtifacts() {
    try {
      return AotDetector.useGeneratedArtifacts();
    } catch (NoClassDefFoundError e) {
      return false; // Boot 2 has no AOT processing.
    }
  }

  static void check(Environment environment, ListableBeanFactory beans) {
    // A context without a connection factory, such as a test slice, writes nowhere.
    if (Reflective.type(FACTORY).filter(type -> has(beans, type)).isPresent()
        && isRequested(environment, beans)
        && !has(beans, RedisFailoverClient.class)
        && !has(beans, RedisFailover.class)
        && !isExcluded(environment, beans)) {
      throw new IllegalStateException(
          "Redis addresses are configured for Jedis Failover, but the application's AOT artifacts"
              + " contain no client, so Spring Data would bypass the failover and may write to"
              + " localhost. Repeat the AOT processing with the library enabled and"
              + " jedis-failover.nodes set to any address, or set jedis-failover.enabled to false"
              + " (see spring-checklist.md#aot in the manual).");
    }
  }

  private static boolean isRequested(Environment environment, ListableBeanFactory beans) {
    return ConditionalOnEnabled.Check.isEnabled(environment)
        && (OnFailoverSettings.OnAddresses.property(environment, beans).isPresent()
            || new BootSentinels(environment).areRequested());
  }

  private static boolean has(ListableBeanFactory beans, Class<?> type) {
    return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false).length > 0;
  }

  /** Boot's report of the exclusions is empty when it runs from AOT artifacts. */
  private static boolean isExcluded(Environment environment, ListableBeanFactory beans) {
    List<String> excluded = new ArrayList<>();
    Binder.get(environment)
        .bind("spring.autoconfigure.exclude", Bindable.listOf(String.class))
        .ifBound(excluded::addAll);
    for (String name : beans.getBeanDefinitionNames()) {
      EnableAutoConfiguration annotation =
          beans.findAnnotationOnBean(name, EnableAutoConfiguration.class, false);
      if (annotation != null) {
        excluded.addAll(List.of(annotation.excludeName()));
        Stream.of(annotation.exclude()).map(Class::getName).forEach(excluded::add);
      }
    }
    return excluded.contains(JedisFailoverAutoConfiguration.class.getName());
  }
}
