package io.github.jedisfailover.bench;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.comparison.ReadmeSettings;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.JedisPool;
import redis.clients.jedis.JedisPoolConfig;
import redis.clients.jedis.RedisClient;

/**
 * Compares {@code asPool()} with a {@code JedisPool} of 200 on a {@link DelayedNetwork}, and the
 * pipelines of this library's {@code RedisClient} with those of plain Jedis on loopback. This
 * library has the {@link ReadmeSettings}, and a pool of 200 for pipelines. The variants take turns
 * in one JVM. Options, in addition to those of {@link DelayedNetwork#run(Options, Class)}:
 *
 * <ul>
 *   <li>{@code --workloads get,set,pipeline,loopback}: the last one measures {@code RedisClient},
 *       and also runs with the classes of a release that has no {@code asPool()}
 *   <li>{@code --variants jedis,ours}: ratios are relative to the first
 *   <li>{@code --threads 1,200}
 *   <li>{@code --seconds N} (default 16): the time for each workload and thread count, which the
 *       variants share in {@code --rounds N} (default 8)
 *   <li>{@code --warm-up N}: rounds of each workload before the first row (default 2)
 * </ul>
 */
public final class PoolSpeed {
  private static final String LOOPBACK = "loopback";
  private static final List<String> WORKLOADS = List.of("get", "set", "pipeline", LOOPBACK);
  private static final List<String> VARIANTS = List.of("jedis", "ours");
  private static final int POOL_SIZE = 200;
  private static final Map<String, Integer> LARGE_POOL = Map.of("pool.maxTotal", POOL_SIZE);
  private static final int WARM_UP_THREADS = 16;

  private final List<String> workloads;
  private final List<String> variants;
  private final List<Integer> threadCounts;
  private final int rounds;
  private final int warmUps;
  private final int turnMillis;

  private PoolSpeed(Options options) {
    workloads = selected(options, "--workloads", WORKLOADS);
    variants = selected(options, "--variants", VARIANTS);
    threadCounts = options.numbers("--threads", "1,200");
    rounds = options.number("--rounds", 8);
    warmUps = options.number("--warm-up", 2);
    turnMillis = options.number("--seconds", 16) * 1_000 / rounds / variants.size();
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    Options options =
        DelayedNetwork.options(
            args, "--workloads", "--variants", "--threads", "--seconds", "--rounds", "--warm-up");
    PoolSpeed benchmark = new PoolSpeed(options);
    if (DelayedNetwork.containsThisJvm()) {
      benchmark.run();
    } else {
      DelayedNetwork.run(options, PoolSpeed.class);
    }
  }

  private static List<String> selected(Options options, String name, List<String> known) {
    List<String> values = options.list(name, String.join(",", known));
    if (!known.containsAll(values)) {
      throw new IllegalArgumentException(name + " must be among " + known + ", was " + values);
    }
    return values;
  }

  private void run() throws InterruptedException {
    if (!workloads.stream().allMatch(LOOPBACK::equals)) {
      comparePools();
    }
    if (workloads.contains(LOOPBACK)) {
      compareClients();
    }
  }

  @SuppressWarnings("deprecation") // Jedis 8 deprecates JedisPool and its configuration.
  private void comparePools() throws InterruptedException {
    try (RedisServers servers = RedisServers.open()) {
      NodeAddress[] nodes =
          DelayedNetwork.startGroup(servers, ReadmeSettings.REPLICAS, PoolWorkload::prepare)
              .toArray(NodeAddress[]::new);
      NodeAddress master = nodes[0];
      DelayedNetwork.describe(servers, master);
      try (JedisPool plain =
              new JedisPool(large(new JedisPoolConfig()), master.host(), master.port());
          RedisFailoverClient client = ReadmeSettings.client(nodes).build();
          RedisFailoverClient large = ReadmeSettings.client(nodes).settings(LARGE_POOL).build()) {
        ReadmeSettings.awaitHealthy(client);
        ReadmeSettings.awaitHealthy(large);
        Map<String, Map<String, IntConsumer>> table = new LinkedHashMap<>();
        table.put("get", calls(PoolWorkload::get, plain, client.asPool()));
        table.put("set", calls(PoolWorkload::set, plain, client.asPool()));
        table.put("pipeline", calls(PoolWorkload::pipeline, plain, large.asPool()));
        table.keySet().retainAll(workloads);
        measure("JedisPool and asPool()", table);
      }
    }
  }

  private void compareClients() throws InterruptedException {
    try (RedisServers servers = RedisServers.open()) {
      NodeAddress[] nodes = servers.group(ReadmeSettings.REPLICAS).addresses();
      NodeAddress master = nodes[0];
      DelayedNetwork.describe(servers, master);
      try (RedisClient plain =
              RedisClient.builder()
                  .hostAndPort(master.host(), master.port())
                  .poolConfig(large(new ConnectionPoolConfig()))
                  .build();
          RedisFailover failover =
              RedisFailover.builder()
                  .nodes(nodes)
                  .settings(ReadmeSettings.PROPERTIES)
                  .settings(LARGE_POOL)
                  .build()) {
        ReadmeSettings.awaitHealthy(failover.failoverClient());
        measure(
            "RedisClient of plain Jedis and of RedisFailover",
            Map.of(LOOPBACK, calls(PoolWorkload::clientPipeline, plain, failover.redisClient())));
      }
    }
  }

  private static <C extends GenericObjectPoolConfig<?>> C large(C config) {
    config.setMaxTotal(POOL_SIZE);
    config.setMaxIdle(POOL_SIZE);
    return config;
  }

  /** Returns the call of each selected variant. */
  private <T> Map<String, IntConsumer> calls(Consumer<T> workload, T plain, T ours) {
    Map<String, IntConsumer> calls = new LinkedHashMap<>();
    for (String variant : variants) {
      T client = "ours".equals(variant) ? ours : plain;
      calls.put(variant, caller -> workload.accept(client));
    }
    return calls;
  }

  private void measure(String title, Map<String, Map<String, IntConsumer>> table)
      throws InterruptedException {
    try (Crowd crowd = new Crowd(WARM_UP_THREADS, Thread::new)) {
      for (Map<String, IntConsumer> calls : table.values()) {
        Rounds.warmUp(crowd, calls, warmUps, turnMillis);
      }
    }
    System.out.printf(
        "%s, medians of %d rounds%n%-9s %7s %-7s %9s %18s %8s %6s %13s%n",
        title,
        rounds,
        "workload",
        "threads",
        "variant",
        "calls/s",
        "min to max",
        "CPU, us",
        "ratio",
        "min to max");
    for (String workload : table.keySet()) {
      for (int threads : threadCounts) {
        try (Crowd crowd = new Crowd(threads, Thread::new)) {
          // This round opens the connections that the threads need.
          Rounds.warmUp(crowd, table.get(workload), 1, turnMillis);
          print(workload, threads, Rounds.run(crowd, table.get(workload), rounds, turnMillis));
        }
      }
    }
  }

  private void print(String workload, int threads, Rounds<Crowd.Turn> result) {
    for (String variant : variants) {
      List<Double> speeds = result.of(variant, Crowd.Turn::perSecond);
      List<Double> ratios = result.ratios(variant, variants.get(0), Crowd.Turn::perSecond);
      System.out.printf(
          "%-9s %7d %-7s %,9.0f %,7.0f to %,7.0f %8.1f %6.2f %5.2f to %4.2f%n",
          workload,
          threads,
          variant,
          Turns.median(speeds),
          Collections.min(speeds),
          Collections.max(speeds),
          result.median(variant, Crowd.Turn::cpuMicros),
          Turns.median(ratios),
          Collections.min(ratios),
          Collections.max(ratios));
    }
  }
}
