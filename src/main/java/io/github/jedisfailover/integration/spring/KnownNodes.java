package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.ClientAccess;
import io.github.jedisfailover.internal.base.settings.ClientDraft;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.HostAndPortMapper;
import redis.clients.jedis.JedisClientConfig;

/** The addresses under which an application can reach the servers of a group. */
@NullMarked
record KnownNodes(List<HostAndPort> addresses) {
  /** Returns the configured and the discovered nodes of a running client. */
  static KnownNodes of(ClientAccess client) {
    return of(Stream.concat(client.nodes().stream(), discovered(client)), client.clientConfig());
  }

  /** Returns the nodes of a running client's topology. */
  static KnownNodes discoveredBy(ClientAccess client) {
    return of(discovered(client), client.clientConfig());
  }

  private static Stream<NodeAddress> discovered(ClientAccess client) {
    return client.topology().current().nodes().stream().map(NodeView::address);
  }

  /** Returns the nodes that the settings name. */
  static KnownNodes in(Map<String, Object> settings) {
    ResolvedConfig config = ServiceSettings.parse(settings, "nodes|addressMap", new ClientDraft());
    return of(config.nodes().stream(), config.clientConfig());
  }

  private static KnownNodes of(Stream<NodeAddress> nodes, JedisClientConfig config) {
    HostAndPortMapper mapper = config.getHostAndPortMapper();
    return new KnownNodes(
        nodes
            .map(node -> new HostAndPort(node.host(), node.port()))
            .flatMap(node -> Stream.of(node, mapper == null ? null : mapper.getHostAndPort(node)))
            .filter(Objects::nonNull)
            .distinct()
            .toList());
  }

  /** Resolves host names only if the ports are equal and no name is. */
  boolean contains(HostAndPort address) {
    return addresses.contains(address)
        || addresses.stream()
            .filter(node -> node.getPort() == address.getPort())
            .anyMatch(node -> !Collections.disjoint(resolve(node), resolve(address)));
  }

  private static List<InetAddress> resolve(HostAndPort address) {
    try {
      return List.of(InetAddress.getAllByName(address.getHost()));
    } catch (UnknownHostException e) {
      return List.of();
    }
  }
}
