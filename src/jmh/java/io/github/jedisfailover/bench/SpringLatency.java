package io.github.jedisfailover.bench;

import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.Jedis;

/**
 * Measures the latency and the cost of each {@link PacedWorkload} at an ordinary load, on a {@link
 * DelayedNetwork} with a master and two replicas. The variants start once, and take turns in one
 * JVM. An exception or a wrong reply fails the run. Options, in addition to those of {@link
 * DelayedNetwork#run(Options, Class)}:
 *
 * <ul>
 *   <li>{@code --workloads cache,session,web,locks}
 *   <li>{@code --variants lettuce,ours}: see {@link SpringVariant}. Ratios are relative to the
 *       first.
 *   <li>{@code --rates 1000}: requests per second of all threads, where 0 saturates the client
 *   <li>{@code --busy 0,1}: the numbers of CPU-bound processes beside the JVM
 *   <li>{@code --rounds N} (default 6), {@code --turn MILLIS} (default 700)
 *   <li>{@code --warm-up SECONDS}: the saturated phase of the {@link PacedWarmUp} (default 15)
 *   <li>{@code --settle SECONDS}: the limit of its paced phase (default 60)
 * </ul>
 */
public final class SpringLatency {
  private static final int THREADS = 200;
  private static final int ORDINARY_RATE = 1_000;
  private static final int IDLE_SECONDS = 2;

  private final Options options;
  private final List<PacedWorkload> workloads;
  private final List<Integer> rates;
  private final List<Integer> busyCounts;
  private final int rounds;
  private final int turnMillis;
  private final Map<String, SpringVariant> variants = new LinkedHashMap<>();

  private SpringLatency(Options options) {
    this.options = options;
    workloads =
        options.list("--workloads", "cache,session,web,locks").stream()
            .map(PacedWorkload::named)
            .toList();
    rates = options.numbers("--rates", Integer.toString(ORDINARY_RATE));
    busyCounts = options.numbers("--busy", "0,1");
    rounds = options.number("--rounds", 6);
    turnMillis = options.number("--turn", 700);
    requireAtLeast(0, "--rates", Collections.min(rates));
    requireAtLeast(0, "--busy", Collections.min(busyCounts));
    requireAtLeast(1, "--rounds", rounds);
    requireAtLeast(1, "--turn", turnMillis);
  }

  private static void requireAtLeast(int minimum, String option, int value) {
    if (value < minimum) {
      throw new IllegalArgumentException(
          option + " must be at least " + minimum + ", was " + value);
    }
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    Options options =
        DelayedNetwork.options(
            args,
            "--workloads",
            "--variants",
            "--rates",
            "--busy",
            "--rounds",
            "--turn",
            "--warm-up",
            "--settle");
    SpringLatency benchmark = new SpringLatency(options);
    if (!DelayedNetwork.containsThisJvm()) {
      DelayedNetwork.run(options, SpringLatency.class);
      return;
    }
    try (RedisServers servers = RedisServers.open()) {
      List<NodeAddress> nodes = DelayedNetwork.startGroup(servers, 2, PacedWorkload::prepare);
      DelayedNetwork.describe(servers, nodes.get(0));
      benchmark.run(nodes);
    }
  }

  private void run(List<NodeAddress> nodes) throws IOException, InterruptedException {
    NodeAddress direct = DelayedNetwork.undelayed(nodes.get(0));
    try (Jedis master = new Jedis(direct.host(), direct.port());
        Crowd crowd = new Crowd(THREADS, Thread::new);
        BusyProcesses processes = new BusyProcesses()) {
      for (String variant : options.list("--variants", "lettuce,ours")) {
        variants.computeIfAbsent(variant, any -> new SpringVariant(variant, nodes));
      }
      warmUp(crowd);
      printBackground(master);
      printHeader();
      for (int rate : rates) {
        for (int busy : busyCounts) {
          processes.resize(busy);
          for (PacedWorkload workload : workloads) {
            row(workload, new Pacer(crowd, rate), busy, master);
          }
        }
      }
      variants.values().forEach(SpringVariant::checkObservations);
    } finally {
      variants.values().forEach(SpringVariant::close);
    }
  }

  private IntSupplier request(PacedWorkload workload, String variant) {
    StringRedisTemplate template = variants.get(variant).template();
    return () -> workload.request(template);
  }

  private void warmUp(Crowd crowd) throws InterruptedException {
    List<IntSupplier> requests = new ArrayList<>();
    for (PacedWorkload workload : workloads) {
      variants.keySet().forEach(variant -> requests.add(request(workload, variant)));
    }
    requests.forEach(IntSupplier::getAsInt); // Lettuce connects at its first call.
    int rate = Math.max(ORDINARY_RATE, Collections.max(rates));
    new PacedWarmUp(crowd, requests)
        .run(options.number("--warm-up", 15), rate, options.number("--settle", 60));
  }

  /** Prints the work of the idle applications and of replication, which each turn includes. */
  private static void printBackground(Jedis master) throws InterruptedException {
    Usage before = Usage.now(master);
    Thread.sleep(IDLE_SECONDS * 1_000L);
    Usage used = Usage.now(master).since(before);
    System.out.printf(
        "Without requests, per second: %.0f ms of the JVM's CPU time, %d commands at the master%n",
        used.cpuNanos() / 1e6 / IDLE_SECONDS, used.masterCommands() / IDLE_SECONDS);
  }

  private static void printHeader() {
    System.out.printf(
        "%-8s %5s %4s %10s %7s %5s %12s %7s %7s %11s %5s %11s %6s  %s%n",
        "workload",
        "rate",
        "busy",
        "requests/s",
        "p50, ms",
        "ratio",
        "min to max",
        "p99, ms",
        "CPU, us",
        "master cmds",
        "ratio",
        "replicas, %",
        "JIT, %",
        "variant");
  }

  private void row(PacedWorkload workload, Pacer pacer, int busy, Jedis master)
      throws InterruptedException {
    Rounds<PacedTurn> results =
        Rounds.run(
            variants.keySet(),
            rounds,
            variant -> PacedTurn.measure(pacer, request(workload, variant), turnMillis, master));
    String first = variants.keySet().iterator().next();
    for (String variant : variants.keySet()) {
      List<Double> ratios = results.ratios(variant, first, PacedTurn::medianMillis);
      System.out.printf(
          "%-8s %5d %4d %,10.0f %7.2f %5.2f %4.2f to %4.2f %7.1f %7.0f %11.2f %5.2f %11.0f %6.1f  %s%n",
          workload,
          pacer.rate(),
          busy,
          results.median(variant, PacedTurn::perSecond),
          results.median(variant, PacedTurn::medianMillis),
          Turns.median(ratios),
          Collections.min(ratios),
          Collections.max(ratios),
          results.median(variant, PacedTurn::p99Millis),
          results.median(variant, PacedTurn::cpuMicros),
          results.median(variant, PacedTurn::masterCommands),
          Turns.median(results.ratios(variant, first, PacedTurn::masterCommands)),
          results.median(variant, PacedTurn::replicaPercent),
          results.median(variant, PacedTurn::compilerPercent),
          variant);
    }
  }
}
