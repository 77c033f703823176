package io.github.jedisfailover.comparison;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.util.Map;
import org.awaitility.Awaitility;

/** The configuration that the README recommends, which the outage chart measures. */
public final class ReadmeSettings {
  public static final int REPLICAS = 2;

  /** The properties below {@code jedis-failover}, except for the nodes. */
  public static final Map<String, String> PROPERTIES = Map.of("preset", "recommended");

  private ReadmeSettings() {}

  /** Returns a builder with these settings for a master and its replicas. */
  public static RedisFailoverClient.Builder client(NodeAddress... nodes) {
    return RedisFailoverClient.builder().nodes(nodes).settings(PROPERTIES);
  }

  /** Waits until the client is healthy, and can read from every node. */
  public static void awaitHealthy(RedisFailoverClient client) {
    Awaitility.await("a healthy client")
        .atMost(Waits.DEFAULT)
        .until(
            () ->
                client.health().reasons().isEmpty()
                    && client.topology().current().nodes().stream()
                            .filter(NodeView::fitForReads)
                            .count()
                        > REPLICAS);
  }
}
