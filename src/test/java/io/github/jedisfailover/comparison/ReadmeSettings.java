package io.github.jedisfailover.comparison;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import org.awaitility.Awaitility;

/** The README's setup, which the benchmarks measure: three nodes and no other setting. */
public final class ReadmeSettings {
  public static final int REPLICAS = 2;

  private ReadmeSettings() {}

  /** Returns a builder for a master and its replicas. */
  public static RedisFailoverClient.Builder client(NodeAddress... nodes) {
    return RedisFailoverClient.builder().nodes(nodes);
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
