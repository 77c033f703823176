package io.github.jedisfailover.bench;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import redis.clients.jedis.ConnectionPoolConfig;

/**
 * Measures the throughput of {@code SET} with each {@link Durability}. The clients take turns in
 * one JVM, against a master with two replicas. The argument is the number of rounds (default 20).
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
      RedisGroup group = servers.group(2);
      try (LocalMonitors monitors =
          LocalMonitors.builder(servers)
              .settings((config, voter) -> config.copies(1))
              .downAfter(Duration.ofSeconds(5))
              .start()
              .watch(LocalMonitors.NAME, group)
              .awaitAgreement(group, group.master())) {
        measure(group, monitors, rounds);
      }
    }
  }

  private static void measure(RedisGroup group, LocalMonitors monitors, int rounds)
      throws InterruptedException {
    Map<Durability, RedisFailoverClient> clients = new EnumMap<>(Durability.class);
    for (Durability durability : Durability.values()) {
      clients.put(durability, client(group, monitors, durability));
    }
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
    }
    clients.values().forEach(RedisFailoverClient::close);
  }

  private static RedisFailoverClient client(
      RedisGroup group, LocalMonitors monitors, Durability durability) {
    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(64);
    pool.setMaxIdle(64);
    return RedisFailoverClient.builder()
        .masterName(LocalMonitors.NAME)
        .clientName(durability.name())
        .nodes(group.addresses())
        .monitor(monitors.first())
        .durability(durability)
        .poolConfig(pool)
        .build();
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
