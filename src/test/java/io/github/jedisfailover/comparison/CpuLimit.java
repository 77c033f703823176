package io.github.jedisfailover.comparison;

import io.github.jedisfailover.testsupport.ServingJvm;
import io.github.jedisfailover.topology.NodeAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Kills the master beside a {@link LimitedApplication} that has used up its CPU limit, and prints
 * the time until the next write. Each run has fresh servers without a limit and a fresh JVM, and
 * the clients take turns. It needs Linux and root.
 *
 * <ul>
 *   <li>{@code --runs N} for each client, default 5
 *   <li>{@code --millicores N}, default 500
 *   <li>{@code --busy N}: the threads that only compute, default 16
 *   <li>{@code --age SECONDS}: the age of the JVM when these threads start, default 20. The master
 *       is killed 2 s later.
 * </ul>
 */
public final class CpuLimit {
  private static final List<String> CLIENTS = List.of("readme", "jedis+sentinels@3");
  private static final long BUSY_SECONDS = 2;

  private final int millicores;
  private final int busy;
  private final int age;

  private CpuLimit(String... args) {
    millicores = Integer.parseInt(SideBySide.option(args, "--millicores", "500"));
    busy = Integer.parseInt(SideBySide.option(args, "--busy", "16"));
    age = Integer.parseInt(SideBySide.option(args, "--age", "20"));
  }

  public static void main(String[] args) throws InterruptedException {
    CpuLimit benchmark = new CpuLimit(args);
    Map<String, List<Double>> outages = new LinkedHashMap<>();
    try (CpuQuota quota = new CpuQuota(benchmark.millicores)) {
      for (int run = Integer.parseInt(SideBySide.option(args, "--runs", "5")); run > 0; run--) {
        for (String client : CLIENTS) {
          double seconds = benchmark.outageSeconds(client, quota);
          System.out.printf(Locale.ROOT, "%s: %.2f s%n", client, seconds);
          outages.computeIfAbsent(client, any -> new ArrayList<>()).add(seconds);
        }
      }
    }
    System.out.printf("%n| Seconds without a write | Median | Worst |%n|---|--:|--:|%n");
    outages.forEach(CpuLimit::print);
  }

  private double outageSeconds(String client, CpuQuota quota) throws InterruptedException {
    ClientOption option = ClientOption.parse(client);
    try (Deployment redis = new Deployment(option);
        ServingJvm application = start(client, redis, quota)) {
      long started = System.nanoTime();
      application.request("write");
      TimeUnit.NANOSECONDS.sleep(started + TimeUnit.SECONDS.toNanos(age) - System.nanoTime());
      application.request("compute " + busy);
      TimeUnit.SECONDS.sleep(BUSY_SECONDS);
      redis.group().master().kill();
      long killed = System.nanoTime();
      return (Long.parseLong(application.request("resumed " + killed)) - killed) / 1e9;
    }
  }

  private ServingJvm start(String client, Deployment redis, CpuQuota quota) {
    List<String> launcher = new ArrayList<>(quota.launcher());
    launcher.addAll(
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx512m",
            "-XX:-UsePerfData",
            "-XX:ActiveProcessorCount=" + (millicores + 999) / 1_000,
            "-cp",
            System.getProperty("java.class.path")));
    List<NodeAddress> addresses =
        ClientOption.parse(client).withSentinels()
            ? redis.monitorAddresses()
            : List.of(redis.group().addresses());
    List<String> arguments = new ArrayList<>(List.of(client));
    addresses.forEach(address -> arguments.add(address.toString()));
    return new ServingJvm(launcher, LimitedApplication.class, arguments, redis.log(), line -> {});
  }

  private static void print(String client, List<Double> seconds) {
    List<Double> sorted = seconds.stream().sorted().toList();
    int last = sorted.size() - 1;
    System.out.printf(
        Locale.ROOT,
        "| %s | %.1f | %.1f |%n",
        OutageChart.name(ClientOption.parse(client)),
        (sorted.get(last / 2) + sorted.get((last + 1) / 2)) / 2,
        sorted.get(last));
  }
}
