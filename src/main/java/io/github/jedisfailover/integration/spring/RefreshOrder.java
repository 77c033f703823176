package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.EmbeddedMonitor;
import io.github.jedisfailover.RedisFailover;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.Scope;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.util.Pool;

/**
 * Makes the successor of a refreshed client start after that client has closed. Spring Cloud lets
 * them overlap, but they need the same ports, state directory, MBean name and meters. The old
 * client's calls first get their {@link RefreshGrace}.
 *
 * <p>Only a scope is called before each creation of a bean. Spring Cloud must find its own scope
 * under its name, so the clients move to a second scope that delegates to it.
 */
@NullMarked
final class RefreshOrder
    implements ApplicationContextAware,
        ApplicationListener<ContextClosedEvent>,
        BeanFactoryPostProcessor,
        SmartInitializingSingleton {
  private static final String REFRESH = "refresh";
  private static final String ORDERED = "jedis-failover-refresh";

  private final List<Runnable> eagerStarts = new ArrayList<>();
  private final Map<String, RefreshGrace> graces = new ConcurrentHashMap<>();
  private @Nullable ApplicationContext context;
  private volatile boolean shuttingDown;

  @Override
  public void setApplicationContext(ApplicationContext context) {
    this.context = context;
  }

  /** A child context's event arrives here too. */
  @Override
  public void onApplicationEvent(ContextClosedEvent event) {
    if (event.getApplicationContext().equals(context)) {
      shuttingDown = true;
    }
  }

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    Scope refresh = beans.getRegisteredScope(REFRESH);
    if (refresh == null) {
      return;
    }
    beans.registerScope(
        ORDERED,
        new OrderedScope(
            refresh, name -> Objects.requireNonNull(graces.get(name)), new ConcurrentHashMap<>()));
    for (String name : beans.getBeanDefinitionNames()) {
      BeanDefinition definition = beans.getBeanDefinition(name);
      if (REFRESH.equals(definition.getScope()) && mayBeClient(beans.getType(name, false))) {
        definition.setScope(ORDERED);
        graces.put(name, new RefreshGrace(beans, () -> shuttingDown, name));
        if (!definition.isLazyInit()) {
          eagerStarts.add(() -> beans.getBean(name));
        }
      }
    }
  }

  private static boolean mayBeClient(@Nullable Class<?> type) {
    return type != null
        && Stream.of(RedisFailover.class, UnifiedJedis.class, Pool.class, EmbeddedMonitor.class)
            .anyMatch(client -> client.isAssignableFrom(type));
  }

  /** Spring Cloud does this only for the beans of its own scope. */
  @Override
  public void afterSingletonsInstantiated() {
    eagerStarts.forEach(Runnable::run);
  }

  /**
   * @param closings has the latest destruction of each bean, which runs only once
   */
  private record OrderedScope(
      Scope refresh, Function<String, RefreshGrace> graces, Map<String, FutureTask<?>> closings)
      implements Scope {
    /**
     * Spring Cloud cannot close a bean while it creates the next one, so waiting would not help.
     */
    @Override
    public Object get(String name, ObjectFactory<?> factory) {
      return refresh.get(
          name,
          () -> {
            FutureTask<?> previous = closings.remove(name);
            if (previous != null) {
              complete(previous, name);
            }
            Object bean = factory.getObject();
            graces.apply(name).created(bean);
            return bean;
          });
    }

    @Override
    public void registerDestructionCallback(String name, Runnable callback) {
      FutureTask<?> closing =
          new FutureTask<>(
              () -> {
                graces.apply(name).await();
                callback.run();
              },
              name);
      closings.put(name, closing);
      refresh.registerDestructionCallback(name, () -> complete(closing, name));
    }

    private static void complete(FutureTask<?> closing, String name) {
      closing.run();
      try {
        closing.get();
      } catch (ExecutionException e) {
        throw new IllegalStateException("Cannot close the bean '" + name + "'", e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    /** The caller closes the bean, without the callback. */
    @Override
    public @Nullable Object remove(String name) {
      closings.remove(name);
      return refresh.remove(name);
    }

    @Override
    public @Nullable Object resolveContextualObject(String key) {
      return refresh.resolveContextualObject(key);
    }

    @Override
    public @Nullable String getConversationId() {
      return refresh.getConversationId();
    }
  }
}
