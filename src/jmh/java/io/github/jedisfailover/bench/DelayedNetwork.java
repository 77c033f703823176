package io.github.jedisfailover.bench;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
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

  /** Runs a program in a new namespace, and waits for it. */
  static void run(Path jdk, int roundTripMicros, Class<?> main, String... args)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "bash",
                SCRIPT,
                Integer.toString(roundTripMicros),
                jdk.resolve("bin/java").toString(),
                "-Xms1g",
                "-Xmx1g",
                "-XX:+AlwaysPreTouch",
                "-D" + INSIDE + "=true",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
    command.addAll(List.of(args));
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
    List<NodeAddress> nodes =
        IntStream.rangeClosed(0, replicas)
            .mapToObj(i -> new NodeAddress(REMOTE, FIRST_PORT + i))
            .toList();
    start(servers, nodes.get(0));
    nodes.stream().skip(1).forEach(node -> replicate(start(servers, node), nodes.get(0)));
    return nodes;
  }

  private static RedisNode start(RedisServers servers, NodeAddress remote) {
    return servers.start(
        new NodeAddress(LOCAL, remote.port()),
        "--protected-mode",
        "no",
        "--replica-announce-ip",
        REMOTE);
  }

  private static void replicate(RedisNode replica, NodeAddress master) {
    replica.command("REPLICAOF", master.host(), Integer.toString(master.port()));
    await().until(() -> replica.isInSyncWith(master));
  }

  /** Returns the median time of a {@code PING}. */
  static double roundTripMillis(NodeAddress node) {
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
