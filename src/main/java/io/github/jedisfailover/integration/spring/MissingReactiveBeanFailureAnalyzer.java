package io.github.jedisfailover.integration.spring;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.Ordered;
import org.springframework.data.redis.connection.ReactiveRedisConnectionFactory;

/**
 * Precedes Boot's advice to define the missing bean, because an own Lettuce factory would follow no
 * failover.
 */
@NullMarked
final class MissingReactiveBeanFailureAnalyzer implements FailureAnalyzer, Ordered {
  private static final String NO_RATE_LIMITER = "GatewayFilterFactory with name RequestRateLimiter";
  private static final String ENABLE =
      "Set "
          + ReactiveSetting.PROPERTY
          + "=true, and keep io.lettuce:lettuce-core on the class path. With AOT processing, set the property at build time.";

  private final @Nullable BeanFactory beans;

  MissingReactiveBeanFailureAnalyzer(@Nullable BeanFactory beans) {
    this.beans = beans;
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public @Nullable FailureAnalysis analyze(Throwable failure) {
    if (!has(JedisFailoverProperties.class)) {
      return null;
    }
    String consumer = "The application";
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof BeanCreationException creation && creation.getBeanName() != null) {
        consumer = "The bean '" + creation.getBeanName() + "'";
      }
      String missing = missingIn(cause);
      String action = actionFor(missing);
      if (!action.isEmpty()) {
        return new FailureAnalysis(
            consumer
                + " requires "
                + missing
                + ", which does not exist because Jedis Failover has replaced Boot's Lettuce connection factory.",
            action
                + " Do not define a LettuceConnectionFactory with a fixed address, because it would not follow a failover.",
            cause);
      }
    }
    return null;
  }

  private static String missingIn(Throwable cause) {
    if (cause instanceof NoSuchBeanDefinitionException missing
        && missing.getNumberOfBeansFound() == 0) {
      Class<?> type = missing.getBeanType();
      return type == null ? String.valueOf(missing.getBeanName()) : type.getSimpleName();
    }
    return String.valueOf(cause.getMessage()).endsWith(NO_RATE_LIMITER) ? "RedisRateLimiter" : "";
  }

  private String actionFor(String missing) {
    if ("LettuceConnectionFactory".equals(missing)) {
      return "Inject RedisConnectionFactory instead. For reactive code, inject ReactiveRedisConnectionFactory and set "
          + ReactiveSetting.PROPERTY
          + "=true.";
    }
    boolean reactive =
        missing.matches(
            "[Rr]eactive(String)?Redis(ConnectionFactory|Template|Operations)|RedisRateLimiter");
    return reactive && !has(ReactiveRedisConnectionFactory.class) ? ENABLE : "";
  }

  private boolean has(Class<?> type) {
    return beans instanceof ListableBeanFactory all
        && all.getBeanNamesForType(type, true, false).length > 0;
  }
}
