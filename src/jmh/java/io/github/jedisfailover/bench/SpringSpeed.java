package io.github.jedisfailover.bench;

import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.Jedis;

/**
 * Runs each {@link SpringWorkload} through Spring's template on a {@link DelayedNetwork}, with a
 * master and two replicas. The variants take turns in one JVM. They restart for each row, so that
 * they count only the connections that this row needs. An exception or a wrong reply fails the run.
 * Options, in addition to those of {@link DelayedNetwork#run(Options, Class)}:
 *
 * <ul>
 *   <li>{@code --workloads cache,limiter,ranking,session,page,pipeline,transaction,observed}: the
 *       last one is {@code cache} with and without observations, at the last thread count only
 *   <li>{@code --variants lettuce,defaults,preset}: see {@link SpringVariant}. Ratios are relative
 *       to the first. Pipelines, transactions and observations have other defaults.
 *   <li>{@code --threads 4,32,200}
 *   <li>{@code --rounds N} (default 8), {@code --turn MILLIS} (default 400, or 1500 from 100
 *       threads)
 *   <li>{@code --warm-up N}: rounds of each workload before the first row (default 2)
 * </ul>
 */
public final class SpringSpeed {
  private static final String OBSERVED = "observed";
  private static final int WARM_UP_THREADS = 32;

  /** With so many threads, Lettuce needs a longer turn to reach its throughput. */
  private static final int SATURATING_THREADS = 100;

  private final Options options;
  private final List<NodeAddress> nodes;

  private SpringSpeed(Options options, List<NodeAddress> nodes) {
    this.options = options;
    this.nodes = nodes;
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    Options options =
        DelayedNetwork.options(
            args, "--workloads", "--variants", "--threads", "--rounds", "--turn", "--warm-up");
    if (!DelayedNetwork.containsThisJvm()) {
      DelayedNetwork.run(options, SpringSpeed.class);
      return;
    }
    try (RedisServers servers = RedisServers.open()) {
      List<NodeAddress> nodes = DelayedNetwork.startGroup(servers, 2, SpringWorkload::prepare);
      DelayedNetwork.describe(servers, nodes.get(0));
      // An idle application stays the leader, so that the restarts cause no election.
      try (SpringVariant leader = new SpringVariant("defaults", nodes)) {
        SpringWorkload.LIMITER.request(leader.template());
        new SpringSpeed(options, nodes).run();
      }
    }
  }

  private void run() throws InterruptedException {
    List<String> workloads =
        options.list(
            "--workloads", "cache,limiter,ranking,session,page,pipeline,transaction," + OBSERVED);
    List<Integer> threadCounts = options.numbers("--threads", "4,32,200");
    for (String workload : workloads) {
      row(workload, WARM_UP_THREADS, options.number("--warm-up", 2), 0);
    }
    System.out.printf(
        "%-11s %7s %10s %17s %5s %14s %8s %8s  %-12s %s%n",
        "workload",
        "threads",
        "requests/s",
        "min to max",
        "ratio",
        "min to max",
        "p99, ms",
        "CPU, us",
        "connections",
        "variant");
    for (int threads : threadCounts) {
      for (String workload : workloads) {
        if (!OBSERVED.equals(workload) || threads == threadCounts.get(threadCounts.size() - 1)) {
          row(workload, threads, 1, options.number("--rounds", 8));
        }
      }
    }
  }

  private List<String> variantsOf(String workload) {
    return options.list(
        "--variants",
        switch (workload) {
          case "pipeline", "transaction" -> "pool-200,preset";
          case OBSERVED -> "lettuce,lettuce+observed,preset,preset+observed";
          default -> "lettuce,defaults,preset";
        });
  }

  private void row(String name, int threads, int warmUps, int measured)
      throws InterruptedException {
    SpringWorkload workload =
        OBSERVED.equals(name)
            ? SpringWorkload.CACHE
            : SpringWorkload.valueOf(name.toUpperCase(Locale.ROOT));
    int turnMillis = options.number("--turn", threads < SATURATING_THREADS ? 400 : 1_500);
    Map<String, SpringVariant> variants = new LinkedHashMap<>();
    Map<String, IntConsumer> calls = new LinkedHashMap<>();
    try (Crowd crowd = new Crowd(threads, Thread::new, 1)) {
      for (String variant : variantsOf(name)) {
        StringRedisTemplate template =
            variants.computeIfAbsent(variant, any -> new SpringVariant(variant, nodes)).template();
        workload.request(template); // Lettuce connects at its first call.
        calls.put(variant, caller -> workload.request(template));
      }
      Rounds.warmUp(crowd, calls, warmUps, turnMillis);
      Rounds<Crowd.Turn> rounds = Rounds.run(crowd, calls, measured, turnMillis);
      variants.values().forEach(SpringVariant::checkObservations);
      for (String variant : rounds.turns().keySet()) {
        List<Double> speeds = rounds.of(variant, Crowd.Turn::perSecond);
        List<Double> ratios =
            rounds.ratios(variant, variantsOf(name).get(0), Crowd.Turn::perSecond);
        System.out.printf(
            "%-11s %7d %,10.0f %,7.0f to %,6.0f %5.2f %6.2f to %4.2f %8.1f %8.1f  %-12s %s%n",
            name,
            threads,
            Turns.median(speeds),
            Collections.min(speeds),
            Collections.max(speeds),
            Turns.median(ratios),
            Collections.min(ratios),
            Collections.max(ratios),
            rounds.median(variant, Crowd.Turn::p99Millis),
            rounds.median(variant, Crowd.Turn::cpuMicros),
            closeAndCountConnections(variants.get(variant)),
            variant);
      }
    } finally {
      variants.values().forEach(SpringVariant::close);
    }
  }

  /**
   * Closes a variant, and returns how many connections disappear from the master and from each
   * replica. Unlike a count by name, this includes the connections of its monitor.
   */
  private String closeAndCountConnections(SpringVariant variant) throws InterruptedException {
    List<Integer> before = nodes.stream().map(SpringSpeed::connections).toList();
    variant.close();
    Thread.sleep(50);
    return IntStream.range(0, nodes.size())
        .mapToObj(i -> Integer.toString(before.get(i) - connections(nodes.get(i))))
        .collect(Collectors.joining("/"));
  }

  private static int connections(NodeAddress node) {
    try (Jedis jedis = new Jedis(node.host(), node.port())) {
      return (int) jedis.clientList().lines().count();
    }
  }
}
