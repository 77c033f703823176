package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.RedisFailoverClient;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;
import redis.clients.jedis.HostAndPort;

/**
 * Warns about other Redis clients that follow no failover, and about an address of Boot that the
 * client ignores. A lazy bean is checked when the application creates it.
 */
@NullMarked
final class BypassWarnings implements BeanPostProcessor, SmartInitializingSingleton {
  private static final Logger log = LoggerFactory.getLogger(BypassWarnings.class);
  private static final Set<HostAndPort> DEFAULTS =
      Set.of(new HostAndPort("localhost", 6379), new HostAndPort("127.0.0.1", 6379));

  private final ListableBeanFactory beans;
  private final Environment environment;
  private final Map<String, RedisFailoverClient> clients = new ConcurrentHashMap<>();
  private final Map<String, List<HostAndPort>> others = new ConcurrentHashMap<>();
  private volatile boolean started;

  BypassWarnings(ListableBeanFactory beans, Environment environment) {
    this.beans = beans;
    this.environment = environment;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (!(bean instanceof ScopedObject)) { // A call to such a proxy would create its target.
      guarded(() -> register(name, bean));
    }
    return bean;
  }

  @Override
  public void afterSingletonsInstantiated() {
    started = true;
    guarded(() -> warnOfBypasses(others));
    if (!clients.isEmpty()) {
      guarded(this::warnOfIgnoredAddress);
    }
  }

  /** A bean that cannot be inspected, such as a mock, must not stop the application. */
  private static void guarded(Runnable check) {
    try {
      check.run();
    } catch (RuntimeException e) {
      log.debug("Cannot check whether a bean bypasses the failover", e);
    }
  }

  private void register(String name, Object bean) {
    if (bean instanceof RedisFailoverClient client) {
      if (clients.put(name, client) == null && clients.size() == 1 && started) {
        warnOfIgnoredAddress();
      }
      return;
    }
    List<HostAndPort> addresses = FixedAddresses.of(bean);
    if (!addresses.isEmpty() && others.put(name, addresses) == null && started) {
      warnOfBypasses(Map.of(name, addresses));
    }
  }

  private void warnOfBypasses(Map<String, List<HostAndPort>> addressesByBean) {
    String found =
        addressesByBean.entrySet().stream()
            .filter(bean -> bean.getValue().stream().anyMatch(this::bypasses))
            .map(bean -> "'" + bean.getKey() + "' " + bean.getValue())
            .sorted()
            .collect(Collectors.joining(", "));
    if (!found.isEmpty()) {
      log.warn(
          "These beans connect to a fixed address and will not follow a failover: {}. Remove a"
              + " connection factory of your own and inject RedisConnectionFactory, with"
              + " jedis-failover.reactive=true for reactive code. Connect Redisson through the"
              + " Sentinel port (see spring-checklist.md#other-redis-clients in the manual).",
          found);
    }
  }

  private boolean bypasses(HostAndPort address) {
    for (RedisFailoverClient client : clients.values()) {
      if (KnownNodes.of(client).contains(address)) {
        // A single server has no failover to miss.
        return client.settings().nodes().size() != 1
            || client.topology().current().nodes().size() > 1;
      }
    }
    // The client may be lazy, or a service connection may have replaced the configured nodes.
    return DEFAULTS.contains(address)
        || KnownNodes.in(beans.getBean(JedisFailoverProperties.class).values().all())
            .contains(address);
  }

  private void warnOfIgnoredAddress() {
    SpringDataDetails details = SpringDataDetails.in(beans);
    HostAndPort address = details.address();
    if (address != null
        && (details.source() != SpringDataDetails.Source.PROPERTIES || hasAddressProperty())
        && clients.values().stream().noneMatch(client -> KnownNodes.of(client).contains(address))) {
      log.warn(
          "Jedis Failover ignores the address {} of {}, and uses the nodes {}. To use that server,"
              + " set jedis-failover.nodes or define a JedisFailoverConnectionDetails bean (see"
              + " spring-checklist.md#service-connections in the manual).",
          address,
          details.source().description(),
          clients.values().stream()
              .flatMap(client -> KnownNodes.of(client).addresses().stream())
              .distinct()
              .toList());
    }
  }

  private boolean hasAddressProperty() {
    return Stream.of("host", "port", "url")
        .anyMatch(
            name -> StringUtils.hasText(environment.getProperty("spring.data.redis." + name)));
  }
}
