package io.github.jedisfailover.comparison;

import io.github.jedisfailover.comparison.Fleet.Outage;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.testing.RedisServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares node election with voters: the time from SIGKILL of the master to the first write, and
 * the threads of a client. It also counts the commands that idle clients cause with node election.
 * The modes take turns, and the JVMs stay for all kills. Times are medians, with the range in
 * brackets. They rely on Linux, where all processes share {@link System#nanoTime()}.
 *
 * <ul>
 *   <li>{@code --parts master,leader,threads,idle}. The part {@code leader} kills the leader's JVM,
 *       or a voter's, together with the master, and needs at least three JVMs.
 *   <li>{@code --jvms 1,3,20}, and {@code --kills 5} for each number of JVMs and each mode
 *   <li>{@code --age 0}: the seconds that every JVM has run before a kill. A JVM that replaces a
 *       killed one needs about five to start and to warm up its monitor.
 *   <li>{@code --clients 300} whose commands are counted for {@code --seconds 30}, after they have
 *       been idle for {@code --settle 2} seconds. Until 90 s after its last call, a client's pool
 *       also sends {@code PING} on its idle connection, in every mode.
 *   <li>{@code --unreachable-after 3s} gives the idle clients that setting instead of a {@code
 *       downAfter} of 1 s.
 * </ul>
 */
public final class ElectionAgainstVoters {
  private static final List<String> PARTS = List.of("master", "leader", "threads", "idle");
  private static final String ROW = "%-18s %4s  %-8s %18s %18s%n";
  private static final long SETTLE_SECONDS = 3;

  private ElectionAgainstVoters() {}

  public static void main(String[] args) throws InterruptedException {
    List<String> parts = List.of(option(args, "--parts", String.join(",", PARTS)).split(","));
    int kills = Integer.parseInt(option(args, "--kills", "5"));
    Duration age = Duration.ofSeconds(Integer.parseInt(option(args, "--age", "0")));
    int clients = Integer.parseInt(option(args, "--clients", "300"));
    int seconds = Integer.parseInt(option(args, "--seconds", "30"));
    int settle = Integer.parseInt(option(args, "--settle", "2"));
    int[] sizes =
        Stream.of(option(args, "--jvms", "1,3,20").split(","))
            .mapToInt(Integer::parseInt)
            .toArray();
    if (!PARTS.containsAll(parts)) {
      throw new IllegalArgumentException("--parts must be among " + PARTS + ", was " + parts);
    }
    if (kills < 1 || clients < 1 || seconds < 1 || IntStream.of(sizes).anyMatch(n -> n < 1)) {
      throw new IllegalArgumentException(
          "--jvms, --kills, --clients and --seconds must be at least 1");
    }
    try (RedisServers servers = RedisServers.open()) {
      if (parts.contains("master") || parts.contains("leader")) {
        System.out.println(
            "Milliseconds from SIGKILL to the first write, over " + kills + " kills");
        System.out.printf(ROW, "killed", "JVMs", "election", "first JVM", "last JVM");
        for (int size : sizes) {
          compareOutages(servers, size, parts, kills, age);
        }
      }
      if (parts.contains("threads")) {
        compareThreads(servers);
      }
      if (parts.contains("idle")) {
        String unreachableAfter = option(args, "--unreachable-after", "");
        Map<String, String> settings =
            unreachableAfter.isEmpty()
                ? Map.of("downAfter", "1s")
                : Map.of("unreachableAfter", unreachableAfter);
        IdleCommands.measure(servers, settings, clients, settle, seconds);
      }
    }
  }

  static String option(String[] args, String name, String defaultValue) {
    int index = List.of(args).indexOf(name);
    return index < 0 || index + 1 == args.length ? defaultValue : args[index + 1];
  }

  private static void compareOutages(
      RedisServers servers, int size, List<String> parts, int kills, Duration age)
      throws InterruptedException {
    try (Fleet nodes = new Fleet(servers, ElectionMode.NODES, size);
        Fleet voters = new Fleet(servers, ElectionMode.VOTERS, size)) {
      if (parts.contains("master")) {
        killInTurns(nodes, voters, size, false, kills, age);
      }
      if (parts.contains("leader") && size >= 3) {
        killInTurns(nodes, voters, size, true, kills, age);
      }
    }
  }

  private static void killInTurns(
      Fleet nodes, Fleet voters, int size, boolean withLeader, int kills, Duration age)
      throws InterruptedException {
    Map<Fleet, List<Outage>> outages = Map.of(nodes, new ArrayList<>(), voters, new ArrayList<>());
    List<Fleet> order = new ArrayList<>(List.of(nodes, voters));
    for (int kill = 0; kill < kills; kill++) {
      order.forEach(Fleet::repair);
      order.forEach(Fleet::awaitHealthy);
      nodes.awaitAge(age);
      voters.awaitAge(age);
      for (Fleet fleet : order) {
        outages.get(fleet).add(fleet.killMaster(withLeader));
      }
      Collections.reverse(order);
    }
    print(withLeader ? "master and leader" : "master", size, "nodes", outages.get(nodes));
    print(withLeader ? "master and voter" : "master", size, "voters", outages.get(voters));
  }

  private static void print(String killed, int size, String mode, List<Outage> outages) {
    System.out.printf(
        ROW, killed, size, mode, median(outages, Outage::first), median(outages, Outage::last));
  }

  static String median(List<Outage> outages, ToLongFunction<Outage> millis) {
    long[] sorted = outages.stream().mapToLong(millis).sorted().toArray();
    long median = (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    return median + " [" + sorted[0] + "-" + sorted[sorted.length - 1] + "]";
  }

  private static void compareThreads(RedisServers servers) throws InterruptedException {
    try (Fleet nodes = new Fleet(servers, ElectionMode.NODES, 3);
        Fleet voters = new Fleet(servers, ElectionMode.VOTERS, 3)) {
      List<Fleet> fleets = List.of(nodes, voters);
      fleets.forEach(Fleet::repair);
      fleets.forEach(Fleet::awaitHealthy);
      TimeUnit.SECONDS.sleep(SETTLE_SECONDS); // The threads of the start end meanwhile.
      System.out.printf("%nThreads of one client among three%n");
      for (Fleet fleet : fleets) {
        fleet
            .threadsByRole()
            .forEach(
                (role, names) -> System.out.printf("%-8s %3d  %s%n", role, names.size(), names));
      }
    }
  }
}
