package io.github.jedisfailover.bench;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.comparison.BenchmarkSettings;
import io.github.jedisfailover.comparison.ReadmeSettings;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisServers;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * Measures the throughput of {@code SET} with each {@link Durability}. The clients take turns in
 * one JVM, with the {@link BenchmarkSettings} and {@code copies: 1}. The argument is the number of
 * rounds (default 20).
 */
public final class DurabilityCost {
  private static final List<Integer> THREADS = List.of(1, 8, 64);
  private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
  private static final int WARM_UP_ROUNDS = 4;
  private static final String VALUE = "v".repeat(64);

  private DurabilityCost() {}

  public static void main(String... args) throws InterruptedException {
    int rounds = args.length == 0 || args[0].isEmpty() ? 20 : Integer.parseInt(args[0]);
    try (RedisServers servers = RedisServers.open()) {
      measure(servers.group(ReadmeSettings.REPLICAS), rounds);
    }
  }

  private static void measure(RedisGroup group, int rounds) throws InterruptedException {
    Map<Durability, RedisFailoverClient> clients = new EnumMap<>(Durability.class);
    for (Durability durability : Durability.values()) {
      clients.put(
          durability,
          BenchmarkSettings.client(group.addresses()).copies(1).durability(durability).build());
    }
    clients.values().forEach(ReadmeSettings::awaitHealthy);
    StringBuilder table =
        new StringBuilder("\n| Threads | `async` | `fenced` | `replicated` |\n|---|--:|--:|--:|");
    System.out.printf(
        "%-8s %-11s %10s %8s  %s%n",
        "threads", "durability", "SET/s", "ms each", "of async [95 %]");
    for (int threads : THREADS) {
      Map<Durability, List<Double>> speeds = new EnumMap<>(Durability.class);
      for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
        for (Map.Entry<Durability, RedisFailoverClient> client : clients.entrySet()) {
          double speed = turn(client.getValue(), threads);
          if (round >= 0) {
            speeds.computeIfAbsent(client.getKey(), d -> new ArrayList<>()).add(speed);
          }
        }
      }
      speeds.forEach((durability, all) -> print(threads, durability, all, speeds));
      table.append("\n| ").append(threads).append(" |");
      speeds.values().forEach(all -> table.append(cell(threads, Turns.median(all))));
    }
    System.out.println(table);
    clients.values().forEach(RedisFailoverClient::close);
  }

  private static String cell(int threads, double speed) {
    return String.format(
        Locale.ROOT, " %,d; %.2f ms |", Math.round(speed / 100) * 100, threads * 1e3 / speed);
  }

  /** Returns the calls per second. */
  private static double turn(RedisFailoverClient client, int threads) throws InterruptedException {
    LongAdder calls = new LongAdder();
    long start = System.nanoTime();
    List<Thread> writers = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      String key = "bench:" + i;
      Thread writer =
          new Thread(
              () -> {
                while (System.nanoTime() - start < TURN_NANOS) {
                  client.set(key, VALUE);
                  calls.increment();
                }
              });
      writers.add(writer);
      writer.start();
    }
    for (Thread writer : writers) {
      writer.join();
    }
    return calls.sum() * 1e9 / (System.nanoTime() - start);
  }

  private static void print(
      int threads, Durability durability, List<Double> all, Map<Durability, List<Double>> others) {
    List<Double> plain = others.get(Durability.ASYNC);
    List<Double> ratios = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      ratios.add(all.get(i) / plain.get(i));
    }
    double speed = Turns.median(all);
    System.out.printf(
        "%-8d %-11s %,10.0f %8.2f  %s%n",
        threads,
        durability.name().toLowerCase(Locale.ROOT),
        speed,
        threads * 1e3 / speed,
        Turns.withInterval(ratios));
  }
}
