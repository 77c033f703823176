package io.github.jedisfailover.comparison;

import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.internal.base.runtime.Entropy;
import io.github.jedisfailover.internal.testkit.Await;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.ServingJvm;
import io.github.jedisfailover.topology.NodeAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A master, two replicas, and JVMs of {@link MeasuredApplication} that monitor them. With voters,
 * the first three JVMs vote and the others observe. Of fewer than three JVMs, only the first votes.
 */
final class Fleet implements AutoCloseable {
  static final int NODES = 3;

  /** More JVMs that start at the same time would stall the running monitors on a small machine. */
  private static final int STARTS_AT_ONCE = 3;

  /** Without a logging library, each JVM starts sooner. */
  private static final String NO_LOG =
      "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider";

  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final long WARM_UP_MILLIS = 400;
  private static final long POLL_MILLIS = 100;

  private final RedisServers servers;
  private final ElectionMode mode;
  private final RedisGroup group;
  private final List<NodeAddress> voters = new ArrayList<>();
  private final Map<Integer, ServingJvm> jvms = new TreeMap<>();
  private final int size;
  private final List<String> launcher;
  private final String detection;
  private int killedVoters;
  private long lastStartNanos;

  /** The milliseconds from SIGKILL until the first and the last JVM has written to a new master. */
  record Outage(long first, long last) {}

  /** Starts the nodes. {@link #repair()} starts the JVMs. */
  Fleet(RedisServers servers, ElectionMode mode, int size) {
    this(servers, mode, size, ServingJvm.java(), "downAfter=1s");
  }

  /**
   * @param launcher the command that starts a JVM
   * @param detection the setting for failure detection, as {@code name=value}
   */
  Fleet(
      RedisServers servers, ElectionMode mode, int size, List<String> launcher, String detection) {
    this.launcher = Stream.concat(launcher.stream(), Stream.of(NO_LOG)).toList();
    this.detection = detection;
    this.servers = servers;
    this.mode = mode;
    this.size = size;
    group = servers.group(NODES - 1);
    while (mode != ElectionMode.NODES && voters.size() < (size < 3 ? 1 : 3)) {
      voters.add(
          new NodeAddress(RedisServers.LOOPBACK, servers.ports().any(RedisServers.LOOPBACK)));
    }
  }

  /** Starts the nodes and JVMs that do not run. */
  void repair() {
    for (RedisNode node : group.nodes()) {
      if (!node.isAlive()) {
        node.startAsReplicaOf(group.master());
      }
    }
    List<ServingJvm> starting = new ArrayList<>();
    for (int index = 0; index < size; index++) {
      if (!jvms.containsKey(index)) {
        starting.add(jvms.computeIfAbsent(index, this::start));
      }
      if (starting.size() == STARTS_AT_ONCE) {
        starting.forEach(jvm -> jvm.request("healthy"));
        starting.clear();
      }
    }
  }

  private ServingJvm start(int index) {
    Path directory = servers.scratch("jvm-" + group.nodes().get(0).port() + "-" + index);
    List<String> settings = new ArrayList<>();
    settings.add("nodes=" + join(List.of(group.addresses())));
    settings.addAll(List.of(detection, "callTimeout=30s", "startTimeout=90s"));
    if (!voters.isEmpty()) {
      settings.add("monitors=" + join(voters));
    }
    if (index < voters.size()) {
      settings.add("listen=" + voters.get(index));
      settings.add("stateDirectory=" + directory.resolve("state"));
    }
    lastStartNanos = System.nanoTime();
    Path log = directory.resolve("log");
    return new ServingJvm(launcher, MeasuredApplication.class, settings, log, System.out::println);
  }

  private static String join(List<NodeAddress> addresses) {
    return addresses.stream().map(NodeAddress::toString).collect(Collectors.joining(","));
  }

  void awaitHealthy() {
    group.awaitInSync(group.master());
    for (ServingJvm jvm : jvms.values()) {
      Await.until("healthy clients", PATIENCE, () -> isHealthyOrPause(jvm), group::describe);
    }
  }

  /** Waits until every JVM has run for this long. */
  void awaitAge(Duration age) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(lastStartNanos + age.toNanos() - System.nanoTime());
  }

  private static boolean isHealthyOrPause(ServingJvm jvm) {
    boolean healthy = Boolean.parseBoolean(jvm.request("healthy"));
    if (!healthy) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
    }
    return healthy;
  }

  /**
   * Kills the master while every JVM writes, and leaves the fleet to {@link #repair()}.
   *
   * @param withLeader whether the leader's JVM is killed too. Voters have no leader before a
   *     failover, so they take turns.
   */
  Outage killMaster(boolean withLeader) throws InterruptedException {
    RedisNode master = group.master();
    for (ServingJvm jvm : jvms.values()) {
      if (!jvm.request("write").equals(master.toString())) {
        throw new IllegalStateException("A client uses another master. " + group.describe());
      }
    }
    int victim = withLeader ? leaderOrVoter() : -1;
    TimeUnit.MILLISECONDS.sleep(WARM_UP_MILLIS + Entropy.between(0, 100));
    long killed;
    try (ServingJvm leader = jvms.remove(victim)) {
      killed = System.nanoTime();
      if (leader != null) {
        leader.kill();
      }
      master.kill();
    }
    LongSummaryStatistics millis =
        jvms.values().stream()
            .mapToLong(jvm -> Long.parseLong(jvm.request("result")) - killed)
            .map(TimeUnit.NANOSECONDS::toMillis)
            .summaryStatistics();
    return new Outage(millis.getMin(), millis.getMax());
  }

  Duration cpuTime() {
    return jvms.values().stream().map(ServingJvm::cpuTime).reduce(Duration.ZERO, Duration::plus);
  }

  private int leaderOrVoter() {
    if (mode != ElectionMode.NODES) {
      return killedVoters++ % voters.size();
    }
    return jvms.keySet().stream()
        .filter(this::leads)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("No client leads. " + group.describe()));
  }

  private boolean leads(int index) {
    return Boolean.parseBoolean(jvms.get(index).request("leads"));
  }

  /** Returns the names of a client's threads by its role, from the client that has the most. */
  Map<String, List<String>> threadsByRole() {
    Map<String, List<String>> threads = new TreeMap<>();
    jvms.forEach(
        (index, jvm) ->
            threads.merge(
                role(index),
                List.of(jvm.request("threads").split(",")),
                BinaryOperator.maxBy(Comparator.comparingInt(List::size))));
    return threads;
  }

  private String role(int index) {
    if (mode == ElectionMode.NODES) {
      return leads(index) ? "leader" : "follower";
    }
    return index < voters.size() ? "voter" : "observer";
  }

  @Override
  public void close() {
    jvms.values().forEach(ServingJvm::close);
    group.nodes().forEach(RedisNode::close);
  }
}
