package io.github.jedisfailover.comparison;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Map;

/**
 * The configuration of the published measurements other than the outage chart. Unlike the {@link
 * ReadmeSettings}, its values do not change between releases.
 */
public final class BenchmarkSettings {
  /** The properties below {@code jedis-failover}, except for the nodes. */
  public static final Map<String, String> PROPERTIES =
      Map.of("preset", "standard", "retry-writes", "true");

  private BenchmarkSettings() {}

  /** Returns a builder with these settings for a master and its replicas. */
  public static RedisFailoverClient.Builder client(NodeAddress... nodes) {
    return RedisFailoverClient.builder().nodes(nodes).settings(PROPERTIES);
  }
}
