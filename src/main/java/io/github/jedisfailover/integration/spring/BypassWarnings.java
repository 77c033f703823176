package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.integration.spring.internal.Proxies;
import io.github.jedisfailover.internal.base.jedis.ClientAccess;
import io.github.jedisfailover.internal.base.text.Shown;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.UnifiedJedis;

/**
 * Warns about other Redis clients that follow no failover, and about an address of Boot that the
 * client ignores. A lazy bean is checked when the application creates it.
 */
@NullMarked
final class BypassWarnings implements EarlyPostProcessor, SmartInitializingSingleton {
  private static final Logger log = LoggerFactory.getLogger(BypassWarnings.class);
  private static final Set<HostAndPort> DEFAULTS =
      Set.of(new HostAndPort("localhost", 6379), new HostAndPort("127.0.0.1", 6379));

  private final ListableBeanFactory beans;
  private final Environment environment;
  private final Map<String, ClientAccess> clients = new ConcurrentHashMap<>();
  private final Set<Other> others = ConcurrentHashMap.newKeySet();
  private final Set<String> reported = ConcurrentHashMap.newKeySet();
  private volatile boolean started;

  /** A bean of another Redis client, which is a connection factory or else a Redisson client. */
  private record Other(String name, List<HostAndPort> addresses, boolean isFactory) {}

  BypassWarnings(ListableBeanFactory beans, Environment environment) {
    this.beans = beans;
    this.environment = environment;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    guarded(
        () -> {
          if (!Proxies.isDynamic(bean)) { // A call to such a proxy would create its target.
            register(name, Proxies.target(bean));
          }
        });
    return bean;
  }

  @Override
  public void afterSingletonsInstantiated() {
    started = true;
    check();
  }

  private void check() {
    if (started) {
      guarded(this::warnOfBypasses);
      clients.forEach((name, client) -> guarded(() -> warnOfIgnoredAddress(name, client)));
    }
  }

  /**
   * Neither a bean that cannot be inspected, such as a mock, nor an unsupported version of Spring
   * may stop the application.
   */
  private static void guarded(Runnable check) {
    try {
      check.run();
    } catch (RuntimeException | LinkageError e) {
      log.debug("Cannot check whether a bean bypasses the failover", e);
    }
  }

  private void register(String name, Object bean) {
    Object unwrapped = bean instanceof RedisFailover pair ? pair.failoverClient() : bean;
    if (unwrapped instanceof UnifiedJedis jedis) {
      ClientAccess.of(jedis).ifPresent(client -> registerClient(name, client));
      return;
    }
    List<HostAndPort> addresses = FixedAddresses.of(bean);
    if (!addresses.isEmpty()
        && others.add(new Other(name, addresses, bean instanceof RedisConnectionFactory))) {
      check();
    }
  }

  /** The views of one client share its topology, and count as one bean. */
  private void registerClient(String name, ClientAccess client) {
    if (clients.values().stream().noneMatch(known -> known.topology().equals(client.topology()))
        && clients.put(name, client) == null) {
      check();
    }
  }

  private void warnOfBypasses() {
    List<Other> found =
        others.stream()
            .filter(bean -> bean.addresses().stream().anyMatch(this::bypasses))
            .filter(bean -> reported.add(bean.name()))
            .sorted(Comparator.comparing(Other::name))
            .toList();
    if (!found.isEmpty()) {
      log.warn(
          "These beans connect to a fixed address and will not follow a failover: {}. {} (see"
              + " spring-checklist.md#other-redis-clients in the manual).",
          found.stream()
              .map(bean -> "'" + bean.name() + "' " + bean.addresses())
              .collect(Collectors.joining(", ")),
          found.stream().map(this::remedy).distinct().collect(Collectors.joining(". ")));
    }
  }

  private String remedy(Other bean) {
    if (!bean.isFactory()) {
      return "Connect Redisson through the Sentinel port";
    }
    return properties().isPresent()
        ? "Remove your own connection factory and inject RedisConnectionFactory, with"
            + " jedis-failover.reactive=true for reactive code"
        : "Replace the connection factory with a FailoverConnectionFactory bean for your client";
  }

  /** Returns an empty value if the auto-configuration is inactive. */
  private Optional<JedisFailoverProperties> properties() {
    return Optional.ofNullable(
        beans.getBeanProvider(JedisFailoverProperties.class).getIfAvailable());
  }

  private boolean bypasses(HostAndPort address) {
    for (ClientAccess client : clients.values()) {
      if (KnownNodes.of(client).contains(address)) {
        // A single server has no failover to miss.
        return client.nodes().size() != 1 || client.topology().current().nodes().size() > 1;
      }
    }
    // The client may be lazy, or a service connection may have replaced the configured nodes.
    return DEFAULTS.contains(address)
        ? !clients.isEmpty() || properties().isPresent()
        : properties()
            .filter(given -> KnownNodes.in(given.values().all()).contains(address))
            .isPresent();
  }

  private void warnOfIgnoredAddress(String name, ClientAccess client) {
    SpringDataDetails details = SpringDataDetails.in(beans);
    HostAndPort address = details.address();
    KnownNodes nodes = KnownNodes.of(client);
    if (address != null
        && !nodes.contains(address)
        && isMeantForClients(details.source(), address)
        && reported.add(name)) {
      log.warn(
          "The client '{}' ignores the address {} of {}, and uses the nodes {}. If the application"
              + " builds this client, pass the address to its builder. {} (see"
              + " spring-checklist.md#service-connections in the manual).",
          name,
          Shown.was(address).isEmpty() ? "<not shown>" : address,
          details.source().description(),
          nodes.addresses(),
          details.source() == SpringDataDetails.Source.SERVICE_CONNECTION
              ? "The auto-configured client uses that server unless it takes part in replication or"
                  + " a JedisFailoverConnectionDetails bean exists"
              : "To redirect the auto-configured client in a test, use @ServiceConnection");
    }
  }

  /** A test expects every client to use its container. Other addresses may serve only one bean. */
  private boolean isMeantForClients(SpringDataDetails.Source source, HostAndPort address) {
    if (source == SpringDataDetails.Source.SERVICE_CONNECTION) {
      return true;
    }
    return (source == SpringDataDetails.Source.APPLICATION || hasAddressProperty())
        && clients.values().stream().noneMatch(client -> KnownNodes.of(client).contains(address))
        && (properties().isPresent()
            || others.stream().noneMatch(bean -> bean.addresses().contains(address)));
  }

  private boolean hasAddressProperty() {
    RankedProperties given = new RankedProperties(environment);
    return Stream.of("host", "port", "url")
        .anyMatch(name -> given.text("spring.data.redis." + name).isPresent());
  }
}
