package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.integration.spring.internal.Proxies;
import io.github.jedisfailover.internal.base.jedis.ClientAccess;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.util.IOUtils;

/**
 * Stops the start if an {@link AddressOverride} names a server outside the group, so that a test
 * does not write to the real group. It checks the client before any other bean receives it.
 */
@NullMarked
final class AddressOverrideCheck implements EarlyPostProcessor, SmartInitializingSingleton {
  private static final Logger log = LoggerFactory.getLogger(AddressOverrideCheck.class);
  private static final List<Class<?>> TYPES =
      List.of(RedisFailover.class, RedisFailoverClient.class, RedisConnectionFactory.class);

  private final ConfigurableListableBeanFactory beans;
  private final Environment environment;
  private final Set<HostAndPort> members = ConcurrentHashMap.newKeySet();
  private volatile boolean started; // A refresh must not stop a running application.

  AddressOverrideCheck(ConfigurableListableBeanFactory beans, Environment environment) {
    this.beans = beans;
    this.environment = environment;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (started
        || TYPES.stream().noneMatch(type -> type.isInstance(bean))
        || Proxies.isDynamic(bean)) {
      return bean;
    }
    Object target = Proxies.target(bean);
    String visible =
        ScopedProxyUtils.isScopedTarget(name) ? ScopedProxyUtils.getOriginalBeanName(name) : name;
    try {
      if (mainBeans().anyMatch(visible::equals)) {
        check(target);
      }
    } catch (WrongSettingException e) {
      if (target instanceof AutoCloseable client) {
        IOUtils.closeQuietly(client); // Spring does not destroy a bean whose creation fails.
      }
      throw e;
    }
    return bean;
  }

  /** Creates a lazy client only if there is an override to check. */
  @Override
  public void afterSingletonsInstantiated() {
    if (!overrides().isEmpty()) {
      mainBeans()
          .flatMap(name -> Proxies.availableTarget(beans.getBean(name)).stream())
          .forEach(this::check);
    }
    started = true;
  }

  /** A test often cannot connect or log in to the real group, and the override is the cause. */
  RuntimeException explain(RuntimeException failedStart, JedisFailoverProperties properties) {
    for (AddressOverride override : overrides()) {
      if (override.address().filter(KnownNodes.in(properties.values().all())::contains).isEmpty()) {
        return new WrongSettingException(
            new IllegalArgumentException(override.message()),
            "\nThe client also failed to start: " + failedStart.getMessage());
      }
    }
    return failedStart;
  }

  private void check(Object bean) {
    for (AddressOverride override : overrides()) {
      clientOf(bean).ifPresent(client -> members.add(memberOf(client, override)));
    }
  }

  private static HostAndPort memberOf(ClientAccess client, AddressOverride override) {
    return override
        .address()
        .filter(address -> GroupMembership.includes(client, address))
        .orElseThrow(
            () -> new WrongSettingException(new IllegalArgumentException(override.message())));
  }

  /** Returns the overrides that are neither exempt nor known to lead to a member. */
  private List<AddressOverride> overrides() {
    try {
      if (SpringDataDetails.hasServiceConnection(beans)) {
        return List.of();
      }
      RankedProperties properties = new RankedProperties(environment);
      return AddressOverride.in(properties, OwnBeans.hasConnectionDetails(beans)).stream()
          .filter(override -> override.address().filter(this::isAccepted).isEmpty())
          .toList();
    } catch (LinkageError e) {
      log.debug("Cannot check Boot's address on this unsupported version of Spring", e);
      return List.of();
    }
  }

  private boolean isAccepted(HostAndPort address) {
    return members.contains(address)
        || names(RedisConnectionFactory.class).anyMatch(name -> mayUse(name, address));
  }

  /** A factory that needs the client cannot be created yet, and is checked again at the end. */
  private boolean mayUse(String factory, HostAndPort address) {
    Class<?> type = beans.getType(factory, false);
    if (type == null || FailoverConnectionFactory.class.isAssignableFrom(type)) {
      return false;
    }
    try {
      Object bean = Proxies.target(beans.getBean(factory));
      return new KnownNodes(FixedAddresses.of(bean)).contains(address);
    } catch (BeansException e) {
      return !type.isAssignableFrom(FailoverConnectionFactory.class);
    }
  }

  /** Boot's address says nothing about the clients of further groups. */
  private Stream<String> mainBeans() {
    return TYPES.stream()
        .flatMap(type -> names(type).filter(name -> names(type).count() == 1 || isPrimary(name)));
  }

  private boolean isPrimary(String name) {
    return beans.containsBeanDefinition(name) && beans.getBeanDefinition(name).isPrimary();
  }

  private Stream<String> names(Class<?> type) {
    return Stream.of(beans.getBeanNamesForType(type, true, false))
        .filter(name -> !ScopedProxyUtils.isScopedTarget(name));
  }

  private static Optional<ClientAccess> clientOf(Object bean) {
    if (bean instanceof FailoverConnectionFactory factory) {
      return factory.currentClient().flatMap(ClientAccess::of);
    }
    Object client = bean instanceof RedisFailover pair ? pair.failoverClient() : bean;
    return client instanceof UnifiedJedis jedis ? ClientAccess.of(jedis) : Optional.empty();
  }
}
