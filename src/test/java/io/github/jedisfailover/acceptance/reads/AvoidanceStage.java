package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Jedis;

/**
 * A group on three addresses, with a client for each way in which a verdict travels: a leader and a
 * follower, or a voter's client and an observer.
 */
final class AvoidanceStage implements AutoCloseable {
  private static final String AVOIDED = "serves reads only if no other node can";

  final RedisServers servers;
  final List<RedisFailoverClient> clients = new ArrayList<>();
  private final LogLines log = LogLines.from(Level.INFO);
  private @Nullable LocalMonitors voters;

  AvoidanceStage() {
    this(RedisServers.open());
  }

  AvoidanceStage(RedisServers servers) {
    this.servers = servers;
  }

  /** Starts a server on its own address, so that a partition can select it. */
  RedisNode server(int number, String... arguments) {
    String host = "127.0.83." + number;
    return servers.start(new NodeAddress(host, servers.ports().any(host)), arguments);
  }

  /** Starts a master and two replicas, of which the second has these arguments. */
  RedisGroup group(String... arguments) {
    RedisGroup group = new RedisGroup(List.of(server(1), server(2), server(3, arguments)));
    group.nodes().subList(1, 3).forEach(node -> node.replicaOf(group.nodes().get(0)));
    group.awaitInSync(group.nodes().get(0));
    return group;
  }

  /** Starts both clients, and waits until they see this many healthy replicas. */
  void start(ElectionMode mode, RedisGroup group, int replicas) {
    if (mode == ElectionMode.NODES) {
      electing("leader", Map.of(), group.addresses());
      electing("follower", Map.of("mayLead", false), group.addresses());
    } else {
      LocalMonitors started = LocalMonitors.start(servers, group, Duration.ofSeconds(30));
      voters = started;
      add(builder("voter", group.addresses()).monitor(started.first()));
      add(builder("observer", group.addresses()).monitor(started.observer()));
    }
    clients.forEach(client -> awaitReplicas(client, replicas));
  }

  LocalMonitors voters() {
    return Objects.requireNonNull(voters);
  }

  RedisFailoverClient electing(String name, Map<String, ?> settings, NodeAddress... nodes) {
    return add(builder(name, nodes).settings(settings));
  }

  private RedisFailoverClient add(RedisFailoverClient.Builder builder) {
    clients.add(builder.build());
    return clients.get(clients.size() - 1);
  }

  private static RedisFailoverClient.Builder builder(String name, NodeAddress... nodes) {
    return RedisFailoverClient.builder()
        .masterName(LocalMonitors.NAME)
        .clientName(name)
        .nodes(nodes)
        .consistency(Consistency.EVENTUAL)
        .startTimeout(Waits.DEFAULT);
  }

  static void awaitReplicas(RedisFailoverClient client, int replicas) {
    await()
        .untilAsserted(
            () ->
                assertThat(client.topology().current().replicas())
                    .filteredOn(NodeView::fitForReads)
                    .hasSizeGreaterThanOrEqualTo(replicas));
  }

  /** Returns how many of twelve reads the replica serves. */
  static long share(RedisFailoverClient client, NodeAddress replica) {
    try (Jedis direct = new Jedis(replica.host(), replica.port())) {
      long before = gets(direct);
      for (int i = 0; i < 12; i++) {
        client.get("probe");
      }
      return gets(direct) - before;
    }
  }

  private static long gets(Jedis server) {
    return server
        .info("commandstats")
        .lines()
        .filter(line -> line.startsWith("cmdstat_get:"))
        .mapToLong(line -> Long.parseLong(line.split("[=,]")[1]))
        .sum();
  }

  /** Waits until each client avoids the replica, and reports these words in health and the log. */
  void awaitFault(NodeAddress replica, String... words) {
    for (RedisFailoverClient client : clients) {
      await().untilAsserted(() -> assertFault(client, replica, words));
    }
  }

  void assertFault(RedisFailoverClient client, NodeAddress replica, String... words) {
    HealthReport health = client.health();
    assertThat(health.status()).isEqualTo(HealthStatus.DEGRADED);
    assertThat(health.reasons())
        .filteredOn(reason -> reason.startsWith("Replica " + replica + " "))
        .singleElement()
        .asString()
        .contains(words);
    assertThat(health.nodes())
        .filteredOn(node -> node.status() == HealthStatus.DEGRADED)
        .anyMatch(node -> node.address().equals(replica));
    assertThat(log.with("[" + health.client() + "] replica " + replica + " "))
        .filteredOn(line -> line.contains(AVOIDED))
        .singleElement()
        .asString()
        .contains(words);
    assertThat(client.topology().current().replicas()).contains(NodeView.replica(replica));
    assertThat(share(client, replica)).isZero();
  }

  /** Waits until each client is healthy, and reads from the replica. */
  void awaitUse(NodeAddress replica) {
    for (RedisFailoverClient client : clients) {
      await().untilAsserted(() -> assertThat(share(client, replica)).isPositive());
      await().untilAsserted(() -> assertThat(client.health().reasons()).isEmpty());
    }
  }

  /** The log lines of all clients that have begun to avoid a replica. */
  List<String> avoidances() {
    return log.with(AVOIDED);
  }

  /** The log lines of all clients that have stopped avoiding a replica. */
  List<String> returns() {
    return log.with("serves its share of the reads again");
  }

  @Override
  public void close() {
    try (servers;
        log) {
      clients.forEach(RedisFailoverClient::close);
      if (voters != null) {
        voters.close();
      }
    }
  }
}
