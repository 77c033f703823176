package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.settings.ClientDraft;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;

/**
 * The server of a {@code @ServiceConnection} or of Boot's Docker Compose support, which replaces
 * the configured group.
 *
 * @param connections the defaults that the settings override
 */
@NullMarked
record ServiceServer(
    HostAndPort address, JedisClientConfig connections, Map<String, Object> settings) {
  private static final Logger log = LoggerFactory.getLogger(ServiceServer.class);

  /**
   * Returns an empty value if the properties stay in force, because the server is a configured node
   * or takes part in replication. A server that does not answer still replaces the group, so that a
   * test with a broken container fails instead of writing to the group.
   */
  static Optional<ServiceServer> at(
      HostAndPort address, SpringDataDefaults defaults, Map<String, Object> configured) {
    if (KnownNodes.in(configured).contains(address)) {
      return Optional.empty();
    }
    BiFunction<JedisClientConfig, String, ServiceServer> keeping =
        (connections, names) ->
            new ServiceServer(address, connections, ServiceSettings.of(configured, address, names));
    // Boot does not know a container's password, and a member of the group needs the group's.
    JedisClientConfig own = defaults.serviceConnections();
    List<ServiceServer> candidates =
        List.of(
            keeping.apply(own, ""),
            keeping.apply(own, ServiceSettings.CREDENTIALS),
            keeping.apply(defaults.connections(true), ServiceSettings.CREDENTIALS_AND_TLS));
    for (ServiceServer candidate : candidates) {
      try {
        return candidate.replicates() ? Optional.empty() : Optional.of(candidate);
      } catch (JedisException | IllegalArgumentException e) {
        log.debug("Cannot query the role of the service connection {}", address, e);
      }
    }
    return Optional.of(candidates.get(0));
  }

  private boolean replicates() {
    ResolvedConfig config =
        ServiceSettings.parse(
            settings,
            ServiceSettings.CREDENTIALS_AND_TLS + "|socketTimeout|connectionTimeout",
            new ClientDraft().clientConfig(connections));
    try (Jedis server = new Jedis(address, config.clientConfig())) {
      return server
          .info("replication")
          .lines()
          .anyMatch(line -> line.matches("role:slave|connected_slaves:[1-9].*"));
    }
  }

  /** Describes the replacement, without the secrets in the settings. */
  @Override
  public String toString() {
    return "The service connection "
        + address
        + " replaces the configured Redis servers. The client uses this single server, without"
        + " failover or durable writes (see spring-checklist.md#service-connections in the manual).";
  }
}
