package io.github.jedisfailover.bench;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;

/** A network namespace in which both calls and replication have a real round-trip time. */
final class DelayedNetwork {
  private static final String SCRIPT = "src/jmh/network/with-latency";
  private static final String INSIDE = "bench.delayed";

  /** The script routes the remote address to the local one. */
  private static final String LOCAL = "127.77.0.1";

  private static final String REMOTE = "127.77.0.2";
  private static final int FIRST_PORT = 7000;
  private static final int PINGS = 1_000;

  private DelayedNetwork() {}

  static boolean containsThisJvm() {
    return Boolean.getBoolean(INSIDE);
  }

  /** Accepts the program's own options and those of the network. */
  static Options options(String[] args, String... own) {
    Stream<String> shared = Stream.of("--jdk", "--jvm", "--round-trip");
    return Options.parse(args, Stream.concat(Stream.of(own), shared).toArray(String[]::new));
  }

  /**
   * Runs a program in a new namespace, and waits for it. Options:
   *
   * <ul>
   *   <li>{@code --jdk DIRECTORY}: the JDK to measure
   *   <li>{@code --jvm OPTION}: an option for its JVM, such as a profiler; may be repeated
   *   <li>{@code --round-trip MICROS} (default 1000)
   * </ul>
   */
  static void run(Options options, Class<?> main) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "bash",
                SCRIPT,
                Integer.toString(options.number("--round-trip", 1_000)),
                options.jdk().resolve("bin/java").toString(),
                "-Xms1g",
                "-Xmx1g",
                "-XX:+AlwaysPreTouch",
                "-D" + INSIDE + "=true"));
    command.addAll(options.all("--jvm"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(options.arguments());
    int status = new ProcessBuilder(command).inheritIO().start().waitFor();
    if (status != 0) {
      throw new IllegalStateException(
          "The benchmark exited with status "
              + status
              + ". It needs Linux, root, ip and a C compiler");
    }
  }

  /** Starts a master and its replicas, and returns their remote addresses, the master's first. */
  static List<NodeAddress> startGroup(RedisServers servers, int replicas) {
    return startNodes(servers, replicas).stream().map(DelayedNetwork::remote).toList();
  }

  /** Also writes data to the master, and waits until the replicas have it. */
  static List<NodeAddress> startGroup(RedisServers servers, int replicas, Consumer<Jedis> prepare) {
    List<NodeAddress> nodes = startGroup(servers, replicas);
    try (Jedis master = new Jedis(nodes.get(0).host(), nodes.get(0).port())) {
      prepare.accept(master);
      master.waitReplicas(replicas, 0);
    }
    return nodes;
  }

  /** Starts a master and its replicas, and returns them, the master first. */
  static List<RedisNode> startNodes(RedisServers servers, int replicas) {
    List<RedisNode> nodes =
        IntStream.rangeClosed(0, replicas)
            .mapToObj(i -> start(servers, new NodeAddress(REMOTE, FIRST_PORT + i)))
            .toList();
    nodes.stream().skip(1).forEach(node -> replicate(node, remote(nodes.get(0))));
    return nodes;
  }

  static NodeAddress remote(RedisNode node) {
    return new NodeAddress(REMOTE, node.port());
  }

  /** Begins or ends the loss of all packets from a node's port, as if its host had failed. */
  static void dropPacketsFrom(RedisNode node, boolean drops) {
    String rule =
        "iptables -w %s OUTPUT -p tcp --sport %d -j DROP"
            .formatted(drops ? "-A" : "-D", node.port());
    try {
      if (new ProcessBuilder(rule.split(" ")).inheritIO().start().onExit().join().exitValue()
          != 0) {
        throw new IllegalStateException(rule + " failed");
      }
    } catch (IOException e) {
      throw new UncheckedIOException("A lost host needs iptables", e);
    }
  }

  /** Returns the address at which a node responds without the delay. */
  static NodeAddress undelayed(NodeAddress remote) {
    return new NodeAddress(LOCAL, remote.port());
  }

  private static RedisNode start(RedisServers servers, NodeAddress remote) {
    return servers.start(
        undelayed(remote), "--protected-mode", "no", "--replica-announce-ip", REMOTE);
  }

  private static void replicate(RedisNode replica, NodeAddress master) {
    replica.command("REPLICAOF", master.host(), Integer.toString(master.port()));
    await().until(() -> replica.isInSyncWith(master));
  }

  static void describe(RedisServers servers, NodeAddress node) {
    System.out.printf(
        "%nNetwork: redis-server %s, Java %s, PING takes %.2f ms%n",
        servers.binary().version(), Runtime.version(), roundTripMillis(node));
  }

  /** Returns the median time of a {@code PING}. */
  private static double roundTripMillis(NodeAddress node) {
    List<Double> millis = new ArrayList<>();
    try (Jedis jedis = new Jedis(node.host(), node.port())) {
      for (int i = 0; i < PINGS; i++) {
        long start = System.nanoTime();
        jedis.ping();
        millis.add((System.nanoTime() - start) / 1e6);
      }
    }
    return Turns.median(millis);
  }
}
