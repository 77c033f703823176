package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.integration.spring.internal.Proxies;
import io.github.jedisfailover.integration.spring.internal.ReactiveConnectionFactory;
import io.github.jedisfailover.internal.base.jedis.ExpectedMember;
import io.github.jedisfailover.internal.base.settings.ClientDraft;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.data.redis.connection.ReactiveRedisConnectionFactory;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/**
 * Applies {@link HealthWait} to Boot's own {@code redis} indicators of this library's connection
 * factories. Their {@code INFO} waits for a master, and would block the whole health endpoint.
 */
@NullMarked
final class RedisHealthLimit implements EarlyPostProcessor {
  private static final String BEAN = "redisHealthContributor";
  private static final List<String> CLIENT_TYPES =
      List.of(
          "io.github.jedisfailover.RedisFailover",
          "redis.clients.jedis.UnifiedJedis",
          AotClientCheck.FACTORY);

  private final ConfigurableListableBeanFactory beans;
  private final String healthPackage;

  RedisHealthLimit(ConfigurableListableBeanFactory beans, String healthPackage) {
    this.beans = beans;
    this.healthPackage = healthPackage;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (!BEAN.equals(name) || !isDefinedByBoot() || needsWebRequest()) {
      return bean;
    }
    BootHealthTypes types = BootHealthTypes.of(healthPackage, bean);
    if (!types.members().stream().allMatch(ExpectedMember::exists)) {
      return bean;
    }
    List<String> factories =
        namesOf(
            types.reactive() ? ReactiveRedisConnectionFactory.class : RedisConnectionFactory.class);
    if (types.isIndicator(bean)) {
      return factories.stream()
              .filter(factory -> !ScopedProxyUtils.isScopedTarget(factory))
              .allMatch(factory -> isOurs(types, factory))
          ? limited(types, bean)
          : bean;
    }
    Map<String, Object> members = new LinkedHashMap<>();
    for (String factory : factories) {
      Object member = types.member(bean, factory);
      if (member != null) {
        members.put(factory, isOurs(types, factory) ? limited(types, member) : member);
      }
    }
    return types.composite(members);
  }

  private boolean isDefinedByBoot() {
    Method method =
        beans.containsBeanDefinition(BEAN)
                && beans.getMergedBeanDefinition(BEAN) instanceof RootBeanDefinition definition
            ? definition.getResolvedFactoryMethod()
            : null;
    return method != null
        && method.getDeclaringClass().getName().startsWith("org.springframework.boot.");
  }

  /** Another thread could not reach a client or factory that belongs to a request or session. */
  private boolean needsWebRequest() {
    return CLIENT_TYPES.stream()
        .flatMap(type -> Reflective.type(type).stream())
        .flatMap(type -> Stream.of(beans.getBeanNamesForType(type, true, false)))
        .filter(beans::containsBeanDefinition)
        .map(name -> String.valueOf(beans.getBeanDefinition(name).getScope()))
        .anyMatch(scope -> scope.matches("request|session"));
  }

  private List<String> namesOf(Class<?> type) {
    return List.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type));
  }

  private boolean isOurs(BootHealthTypes types, String name) {
    return Proxies.availableTarget(beans.getBean(name))
        .filter(
            factory ->
                types.reactive()
                    ? factory instanceof ReactiveConnectionFactory
                    : factory instanceof FailoverConnectionFactory)
        .isPresent();
  }

  private boolean startsWithoutMaster() {
    JedisFailoverProperties properties =
        beans.getBeanProvider(JedisFailoverProperties.class).getIfUnique();
    return properties != null
        && ServiceSettings.parse(properties.values().all(), "startTimeout", new ClientDraft())
            .startTimeout()
            .isZero();
  }

  /**
   * Until a check has ended, the status is {@code UNKNOWN}, which fails no probe. If the start has
   * not waited for a master, it is {@code DOWN}, so that the application does not appear ready.
   */
  private Object limited(BootHealthTypes types, Object indicator) {
    HealthCheckInFlight inFlight =
        new HealthCheckInFlight(types.withStatus(startsWithoutMaster() ? "down" : "unknown"));
    Supplier<Object> check = () -> types.health(indicator);
    return types.indicator(
        types.reactive()
            ? HealthWait.Reactive.of(check, inFlight)
            : HealthWait.blocking(check, inFlight));
  }
}
