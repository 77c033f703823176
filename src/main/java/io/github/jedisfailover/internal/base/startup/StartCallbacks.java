package io.github.jedisfailover.internal.base.startup;

import io.github.jedisfailover.internal.base.settings.AddressMap;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.DefaultRedisCredentialsProvider;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.HostAndPortMapper;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisCredentials;

/**
 * Replaces each credentials provider and address mapper of one client that is a {@link
 * BlockedCallback}. The building thread adapts all configurations before it starts the client.
 */
@NullMarked
public final class StartCallbacks {
  private final List<BlockedCallback<?, ?>> blocked = new ArrayList<>();
  private final List<BlockedCallback<HostAndPort, HostAndPort>> nodeMappers = new ArrayList<>();

  /**
   * Adapts the configuration of the nodes, whose mapper also gets the nodes of each topology.
   *
   * @param servers the configured addresses that the mapper will get
   */
  public JedisClientConfig forNodes(JedisClientConfig config, List<NodeAddress> servers) {
    return adapt(config, servers, true);
  }

  public JedisClientConfig forSentinels(JedisClientConfig config, List<NodeAddress> sentinels) {
    return adapt(config, sentinels, false);
  }

  /** Returns the same configuration unless a callback may be blocked. */
  private JedisClientConfig adapt(
      JedisClientConfig config, List<NodeAddress> servers, boolean mapsNodes) {
    int before = blocked.size();
    DefaultJedisClientConfig.Builder adapted = DefaultJedisClientConfig.builder().from(config);
    if (config.getAuthXManager() == null && config.getCredentialsProvider() != null) {
      adapted.credentialsProvider(adapt(config.getCredentialsProvider()));
    }
    HostAndPortMapper mapper = config.getHostAndPortMapper();
    if (mapper != null && !(mapper instanceof AddressMap) && !servers.isEmpty()) {
      Optional<BlockedCallback<HostAndPort, HostAndPort>> found =
          BlockedCallback.detect(mapper::getHostAndPort, addresses(servers.stream()));
      found.ifPresent(blocked::add);
      found.filter(any -> mapsNodes).ifPresent(nodeMappers::add);
      found.ifPresent(callback -> adapted.hostAndPortMapper(callback::apply));
    }
    return blocked.size() == before ? config : adapted.build();
  }

  /** Returns the same provider unless it may be blocked. */
  public Supplier<RedisCredentials> adapt(Supplier<RedisCredentials> provider) {
    if (provider.getClass() == DefaultRedisCredentialsProvider.class) {
      return provider;
    }
    Optional<BlockedCallback<Supplier<RedisCredentials>, RedisCredentials>> found =
        BlockedCallback.detect(BlockedProvider::read, List.of(provider));
    found.ifPresent(blocked::add);
    return found.isPresent() ? new BlockedProvider(provider, found.get()) : provider;
  }

  /** Whether other threads depend on the current one to {@link #serve} them. */
  boolean needCurrentThread() {
    return blocked.stream().anyMatch(BlockedCallback::needsCurrentThread);
  }

  /** Serves the waiting threads, and maps the topology's nodes before any thread asks for them. */
  void serve(TopologySnapshot topology) {
    blocked.forEach(callback -> callback.serve(List.of()));
    nodeMappers.forEach(m -> m.serve(addresses(topology.nodes().stream().map(NodeView::address))));
  }

  private static List<HostAndPort> addresses(Stream<NodeAddress> servers) {
    return servers.map(server -> new HostAndPort(server.host(), server.port())).toList();
  }
}
