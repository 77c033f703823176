package io.github.jedisfailover.acceptance.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.acceptance.election.ChaosApplication.Status;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.internal.base.runtime.Entropy;
import io.github.jedisfailover.testing.Partition;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three nodes and three writing applications, each of which can fail or be cut off on its own. */
final class ChaosStage implements AutoCloseable {
  private final RedisGroup group;
  private final List<ChaosJvm> jvms = new ArrayList<>();
  private final List<ChaosWrite> writes = Collections.synchronizedList(new ArrayList<>());
  private final ChaosCounter counter = new ChaosCounter();
  private final Optional<Partition> partition;

  /**
   * Starts the nodes. {@link #repair()} starts the applications.
   *
   * @param logs receives the log of each JVM
   */
  ChaosStage(RedisServers servers, Path logs) {
    boolean partitions = Partition.missingForGroups().isEmpty();
    // Random addresses and group IDs keep these partitions away from tests that run meanwhile.
    String network = "127." + Entropy.between(1, 254) + "." + Entropy.between(1, 254) + ".";
    int firstId = 50_000 + 3 * (int) Entropy.between(0, 4_000);
    group =
        servers.group(
            IntStream.rangeClosed(2, 4)
                .mapToObj(i -> partitions ? network + i : RedisServers.LOOPBACK)
                .map(host -> new NodeAddress(host, servers.ports().any(host)))
                .toArray(NodeAddress[]::new));
    for (String name : List.of("a", "b", "c")) {
      OptionalInt id = partitions ? OptionalInt.of(firstId + jvms.size()) : OptionalInt.empty();
      jvms.add(new ChaosJvm(name, id, group, logs, writes::add, counter));
    }
    partition = partitions ? Optional.of(Partition.open()) : Optional.empty();
  }

  RedisGroup group() {
    return group;
  }

  List<ChaosJvm> jvms() {
    return jvms;
  }

  ChaosCounter counter() {
    return counter;
  }

  boolean canPartition() {
    return partition.isPresent();
  }

  Partition partition() {
    return partition.orElseThrow();
  }

  /** Returns all writes whose callers have an outcome, in the order of their arrival. */
  List<ChaosWrite> writes() {
    return List.copyOf(writes);
  }

  /** Starts a node in the way that the manual requires for durable writes. */
  static void restart(RedisNode node) {
    node.start("--replicaof", RedisServers.LOOPBACK, "1");
  }

  /** Ends every fault. It changes no node's role, which is the task of the applications. */
  void repair() {
    partition.ifPresent(Partition::heal);
    group.nodes().stream().filter(RedisNode::isFrozen).forEach(RedisNode::thaw);
    jvms.forEach(ChaosJvm::start);
    jvms.forEach(ChaosJvm::thaw);
    group.nodes().stream().filter(node -> !node.isAlive()).forEach(ChaosStage::restart);
  }

  /**
   * Asserts that there is one master with both replicas in sync, that one application leads, and
   * that all applications are healthy and have written since the given {@link System#nanoTime()}.
   */
  void assertHealthy(long sinceNanos) {
    List<Status> statuses = jvms.stream().map(ChaosJvm::status).toList();
    assertThat(statuses).allMatch(status -> status.health() == HealthStatus.UP, "is UP");
    assertThat(statuses).filteredOn(Status::leads).as("leaders").hasSize(1);
    assertThat(jvms).allMatch(jvm -> jvm.hasWrittenSince(sinceNanos), "writes");
    List<RedisNode> masters = group.masters();
    assertThat(masters).as("masters").hasSize(1);
    RedisNode master = masters.get(0);
    assertThat(statuses).extracting(Status::master).containsOnly(master.toString());
    long offset = offset(master);
    assertThat(group.nodes())
        .filteredOn(node -> node != master)
        .allMatch(n -> n.isInSyncWith(master.address()) && offset(n) >= offset, "is in sync");
    // Health is also UP before a restarted node is attached, so it must be read after the nodes.
    assertThat(jvms).allMatch(jvm -> jvm.status().health() == HealthStatus.UP, "is still UP");
  }

  private static long offset(RedisNode node) {
    return Long.parseLong(node.info("replication").get("master_repl_offset"));
  }

  /** Describes the nodes and the running applications, for the message of a failure. */
  String describe() {
    return jvms.stream()
        .filter(ChaosJvm::isRunning)
        .map(jvm -> "\n  " + jvm + " " + jvm.status())
        .collect(Collectors.joining("", group.describe() + "\nApplications:", ""));
  }

  @Override
  public void close() {
    jvms.forEach(ChaosJvm::close);
    partition.ifPresent(Partition::close);
  }
}
