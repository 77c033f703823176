package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.integration.spring.internal.Proxies;
import java.lang.reflect.Field;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.util.ReflectionUtils;

/**
 * Gives a listener container on this library's factory {@link SubscriptionThreads}, unless it has a
 * subscription executor. Spring would otherwise run the blocking subscription on the task executor,
 * which may then have no thread left for the messages.
 */
@NullMarked
final class ListenerContainerCustomizer implements DestructionAwareBeanPostProcessor {
  // The container has no getters for its executors.
  private final @Nullable Field subscriptions = field("subscriptionExecutor");
  private final @Nullable Field tasks = field("taskExecutor");

  private static @Nullable Field field(String name) {
    Field field =
        ReflectionUtils.findField(RedisMessageListenerContainer.class, name, Executor.class);
    if (field != null) {
      ReflectionUtils.makeAccessible(field);
    }
    return field;
  }

  private static @Nullable Executor executor(@Nullable Field field, Object container) {
    return field == null ? null : (Executor) ReflectionUtils.getField(field, container);
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof RedisMessageListenerContainer container
        && subscriptions != null
        && tasks != null
        && executor(subscriptions, container) == null
        && mayBeOurs(container.getConnectionFactory())) {
      container.setSubscriptionExecutor(
          new SubscriptionThreads(
              name,
              () -> Objects.requireNonNull(executor(tasks, container)),
              () ->
                  DerivedFactory.isOurs(Objects.requireNonNull(container.getConnectionFactory()))));
    }
    return bean;
  }

  /** A lazy factory must not be created yet, and a subclass may set its factory later. */
  private static boolean mayBeOurs(@Nullable RedisConnectionFactory factory) {
    return factory == null || Proxies.isDynamic(factory) || DerivedFactory.isOurs(factory);
  }

  @Override
  public boolean requiresDestruction(Object bean) {
    return bean instanceof RedisMessageListenerContainer;
  }

  @Override
  public void postProcessBeforeDestruction(Object bean, String name) {
    if (requiresDestruction(bean)
        && executor(subscriptions, bean) instanceof SubscriptionThreads threads) {
      threads.interrupt();
    }
  }
}
