package io.github.jedisfailover.comparison;

import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Prints the CPU time that an idle standalone monitor and an idle {@code redis-sentinel} use for
 * the same number of groups, and their ratio. Needs Linux and {@code redis-sentinel} on the path.
 *
 * <p>Both run at the same time with the same settings, so other load on the machine affects both.
 * Each has its own servers. On shared servers they would receive each other's hello messages, and
 * would no longer be standalone.
 *
 * <ul>
 *   <li>{@code --groups N}, default 200
 *   <li>{@code --replicas N} in each group, default 0
 *   <li>{@code --warm-up SECONDS}, default 45
 *   <li>{@code --seconds N} of each measurement, default 15
 *   <li>{@code --runs N}: the number of measurements, default 3
 *   <li>{@code --build DIRECTORY}: the compiled project to measure, default the current directory
 * </ul>
 */
public final class IdleCpu {
  private IdleCpu() {}

  public static void main(String[] args) throws IOException, InterruptedException {
    int groups = Integer.parseInt(option(args, "--groups", "200"));
    int replicas = Integer.parseInt(option(args, "--replicas", "0"));
    Duration warmUp = Duration.ofSeconds(Long.parseLong(option(args, "--warm-up", "45")));
    Duration period = Duration.ofSeconds(Long.parseLong(option(args, "--seconds", "15")));
    int runs = Integer.parseInt(option(args, "--runs", "3"));
    Path build = Path.of(option(args, "--build", "."));
    if (groups < 1 || replicas < 0 || runs < 1 || period.toSeconds() < 1) {
      throw new IllegalArgumentException(
          "--groups, --runs and --seconds must be at least 1, and --replicas at least 0");
    }
    try (RedisServers servers = RedisServers.open()) {
      Path launcher = Launcher.install(build, servers.scratch("launcher"));
      try (IdleMonitor ours = new IdleMonitor(servers, launcher.toString(), groups, replicas);
          IdleMonitor sentinel = new IdleMonitor(servers, "redis-sentinel", groups, replicas)) {
        ours.start();
        sentinel.start();
        ours.awaitHealthy();
        sentinel.awaitHealthy();
        print(
            "%d groups with %d replicas each; process IDs: ours %d, redis-sentinel %d",
            groups, replicas, ours.pid(), sentinel.pid());
        Thread.sleep(warmUp.toMillis());
        measure(ours, sentinel, period, runs);
      }
    }
  }

  private static void measure(IdleMonitor ours, IdleMonitor sentinel, Duration period, int runs)
      throws IOException, InterruptedException {
    long logged = ours.logSize() + sentinel.logSize();
    double[] ratios = new double[runs];
    Map<String, Double> threadSeconds = new TreeMap<>();
    for (int run = 0; run < runs; run++) {
      ours.cpuSecondsByThread().forEach((name, s) -> threadSeconds.merge(name, -s, Double::sum));
      double ourStart = ours.cpuSeconds();
      double sentinelStart = sentinel.cpuSeconds();
      Thread.sleep(period.toMillis());
      double ourTime = ours.cpuSeconds() - ourStart;
      double sentinelTime = sentinel.cpuSeconds() - sentinelStart;
      ours.cpuSecondsByThread().forEach((name, s) -> threadSeconds.merge(name, s, Double::sum));
      ratios[run] = ourTime / sentinelTime;
      print(
          "CPU time in %d s: ours %.2f s, redis-sentinel %.2f s, ratio %.1f",
          period.toSeconds(), ourTime, sentinelTime, ratios[run]);
    }
    ours.requireHealthy();
    sentinel.requireHealthy();
    if (ours.logSize() + sentinel.logSize() != logged) {
      print("Warning: a monitor logged events during the measurement, so it was not idle");
    }
    print("Our threads, mean CPU time in %d s:", period.toSeconds());
    threadSeconds.forEach(
        (name, seconds) -> {
          if (seconds / runs >= 0.001) {
            print("  %-16s %.3f s", name, seconds / runs);
          }
        });
    Arrays.sort(ratios);
    print("Median ratio: %.1f", (ratios[(runs - 1) / 2] + ratios[runs / 2]) / 2);
  }

  private static String option(String[] args, String name, String defaultValue) {
    int index = List.of(args).indexOf(name);
    return index < 0 || index + 1 == args.length ? defaultValue : args[index + 1];
  }

  private static void print(String format, Object... arguments) {
    System.out.println(String.format(Locale.ROOT, format, arguments));
  }
}
