package io.github.jedisfailover.comparison;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.base.runtime.Entropy;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.Partition;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.RealSentinels;
import io.github.jedisfailover.topology.NodeAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** A master, two replicas, and three voters or Redis Sentinels unless the nodes elect a client. */
final class Deployment implements AutoCloseable {
  private final RedisServers servers = RedisServers.open();
  private final RedisGroup group;
  private final Duration detection;
  private LocalMonitors monitors; // null without voters
  private RealSentinels sentinels; // null without Sentinels
  private Partition partition; // null without a network partition

  Deployment(ClientOption client) {
    detection = client.detection();
    String network = "127." + Entropy.between(1, 254) + ".0.";
    boolean cuttable = Partition.missing().isEmpty();
    group =
        servers.group(
            IntStream.rangeClosed(1, 3)
                .mapToObj(i -> cuttable ? network + i : RedisServers.LOOPBACK)
                .map(host -> new NodeAddress(host, servers.ports().any(host)))
                .toArray(NodeAddress[]::new));
    if (client.withSentinels()) {
      sentinels = RealSentinels.start(servers, group, "", detection);
    } else if (client.subject() != Subject.README) {
      int copies = client.subject() == Subject.REPLICATED ? 1 : 0;
      monitors =
          LocalMonitors.builder(servers)
              .downAfter(detection)
              .settings((config, voter) -> config.copies(copies))
              .start();
      monitors.watch(masterName(), group).awaitAgreement(group, group.master()).awaitVotes();
    }
  }

  String masterName() {
    return LocalMonitors.NAME;
  }

  RedisGroup group() {
    return group;
  }

  List<NodeAddress> monitorAddresses() {
    if (monitors == null && sentinels == null) {
      throw new IllegalArgumentException("node election has no port for Sentinel clients");
    }
    return monitors == null ? sentinels.addresses() : monitors.addresses();
  }

  RedisFailoverClient.Builder observer() {
    return builder()
        .monitor(
            MonitorConfig.builder().voters(monitorAddresses().toArray(NodeAddress[]::new)).build());
  }

  RedisFailoverClient.Builder voter() {
    if (monitors == null) {
      throw new IllegalArgumentException("a client of Redis Sentinels is no voter");
    }
    return builder().monitor(monitors.first());
  }

  RedisFailoverClient.Builder participant() {
    return ReadmeSettings.client(group.addresses()).unreachableAfter(detection);
  }

  /** Returns a file for an application's log, which is deleted with the servers. */
  Path log() {
    return servers.scratch("application").resolve("log");
  }

  private RedisFailoverClient.Builder builder() {
    return RedisFailoverClient.builder().masterName(masterName()).nodes(group.addresses());
  }

  void isolate(RedisNode node) {
    partition = Partition.open();
    partition.around(node.address().host());
  }

  void endCut() {
    if (partition != null) {
      partition.close();
      partition = null;
    }
  }

  @Override
  public void close() {
    endCut();
    if (sentinels != null) {
      sentinels.close();
    } else if (monitors != null) {
      monitors.close();
    }
    servers.close();
  }
}
