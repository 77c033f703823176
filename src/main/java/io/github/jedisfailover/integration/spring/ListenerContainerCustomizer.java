package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.integration.spring.internal.Proxies;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;

/**
 * Gives a listener container on this library's factory {@link SubscriptionThreads}, unless it has a
 * subscription executor. Spring would otherwise run the blocking subscription on the task executor,
 * which may then have no thread left for the messages.
 */
@NullMarked
final class ListenerContainerCustomizer
    implements EarlyPostProcessor, DestructionAwareBeanPostProcessor {
  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof RedisMessageListenerContainer container
        && SpringMembers.SUBSCRIPTION_EXECUTOR.exists()
        && SpringMembers.TASK_EXECUTOR.exists()
        && SpringMembers.SUBSCRIPTION_EXECUTOR.of(container) == null
        && mayBeOurs(container.getConnectionFactory())) {
      container.setSubscriptionExecutor(
          new SubscriptionThreads(
              name,
              () -> (Executor) Objects.requireNonNull(SpringMembers.TASK_EXECUTOR.of(container)),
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
        && SpringMembers.SUBSCRIPTION_EXECUTOR.of(bean) instanceof SubscriptionThreads threads) {
      threads.interrupt();
    }
  }
}
