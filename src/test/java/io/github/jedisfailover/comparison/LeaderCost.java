package io.github.jedisfailover.comparison;

import static io.github.jedisfailover.comparison.ElectionAgainstVoters.median;
import static io.github.jedisfailover.comparison.ElectionAgainstVoters.option;

import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.RealSentinels;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import redis.clients.jedis.Jedis;

/**
 * Measures the CPU time of an idle JVM that leads node election, beside three Sentinels. It then
 * measures the time from SIGKILL of the master to the first write. The JVM has its default options
 * and the README's settings.
 *
 * <ul>
 *   <li>{@code --release DIRECTORY}: the compiled classes of another version, which is measured too
 *   <li>{@code --warm-up 120} and {@code --seconds 60}: the idle time before and during the
 *       measurement
 *   <li>{@code --kills 21}
 * </ul>
 */
public final class LeaderCost {
  private LeaderCost() {}

  public static void main(String[] args) throws InterruptedException {
    String release = option(args, "--release", "");
    int warmUp = Integer.parseInt(option(args, "--warm-up", "120"));
    int seconds = Integer.parseInt(option(args, "--seconds", "60"));
    int kills = Integer.parseInt(option(args, "--kills", "21"));
    if (seconds < 1 || kills < 1) {
      throw new IllegalArgumentException("--seconds and --kills must be at least 1");
    }
    if (!release.isEmpty() && !Files.isDirectory(Path.of(release, "io/github/jedisfailover"))) {
      throw new IllegalArgumentException("--release has no classes of this library: " + release);
    }
    Map<String, Fleet> fleets = new TreeMap<>();
    try (RedisServers servers = RedisServers.open()) {
      fleets.put("this build", fleet(servers, ChildJvm.classPath()));
      if (!release.isEmpty()) {
        fleets.put("release", fleet(servers, release + File.pathSeparator + ChildJvm.classPath()));
      }
      measureCpu(servers, fleets, warmUp, seconds);
      measureCrashes(fleets, kills);
    } finally {
      fleets.values().forEach(Fleet::close);
    }
  }

  private static Fleet fleet(RedisServers servers, String classPath) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Fleet fleet =
        new Fleet(
            servers, ElectionMode.NODES, 1, List.of(java, "-cp", classPath), "unreachableAfter=3s");
    fleet.repair();
    fleet.awaitHealthy();
    return fleet;
  }

  private static void measureCpu(
      RedisServers servers, Map<String, Fleet> fleets, int warmUp, int seconds)
      throws InterruptedException {
    try (RealSentinels sentinels =
        RealSentinels.start(servers, servers.group(2), "", Duration.ofSeconds(3))) {
      Map<String, Supplier<Duration>> clocks = new TreeMap<>();
      fleets.forEach((name, fleet) -> clocks.put(name, fleet::cpuTime));
      clocks.put(
          "three Sentinels",
          () ->
              sentinels.addresses().stream()
                  .map(LeaderCost::cpuTime)
                  .reduce(Duration.ZERO, Duration::plus));
      TimeUnit.SECONDS.sleep(warmUp);
      Map<String, Duration> before = new TreeMap<>();
      clocks.forEach((name, clock) -> before.put(name, clock.get()));
      TimeUnit.SECONDS.sleep(seconds);
      System.out.println("Milliseconds of CPU time per idle second");
      clocks.forEach(
          (name, clock) ->
              System.out.printf(
                  "%-16s %.1f%n",
                  name, clock.get().minus(before.get(name)).toMillis() / (double) seconds));
    }
  }

  private static Duration cpuTime(NodeAddress sentinel) {
    try (Jedis port = new Jedis(sentinel.host(), sentinel.port())) {
      long pid = Long.parseLong(port.info("server").replaceAll("(?s).*process_id:(\\d+).*", "$1"));
      return ProcessHandle.of(pid).flatMap(p -> p.info().totalCpuDuration()).orElseThrow();
    }
  }

  private static void measureCrashes(Map<String, Fleet> fleets, int kills)
      throws InterruptedException {
    Map<String, List<Fleet.Outage>> outages = new TreeMap<>();
    List<String> order = new ArrayList<>(fleets.keySet());
    for (int kill = 0; kill < kills; kill++) {
      fleets.values().forEach(Fleet::repair);
      fleets.values().forEach(Fleet::awaitHealthy);
      for (String name : order) {
        outages
            .computeIfAbsent(name, any -> new ArrayList<>())
            .add(fleets.get(name).killMaster(false));
      }
      Collections.reverse(order);
    }
    System.out.println("Milliseconds from SIGKILL to the first write, median of " + kills);
    outages.forEach(
        (name, all) -> System.out.printf("%-16s %s%n", name, median(all, Fleet.Outage::first)));
  }
}
