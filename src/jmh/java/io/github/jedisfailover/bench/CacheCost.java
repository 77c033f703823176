package io.github.jedisfailover.bench;

import com.sun.management.ThreadMXBean;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.csc.Cache;
import redis.clients.jedis.csc.CacheConfig;

/**
 * Compares the client-side caches of Jedis and this client on each {@link CacheWorkload}. The
 * clients take turns in one JVM, against one server. {@link CacheLauncher} finds a server that is
 * new enough for Jedis. Options:
 *
 * <ul>
 *   <li>{@code --callers 1,8,64}: numbers of threads for the hits
 *   <li>{@code --rounds N} (default 8), {@code --turn MILLIS} (default 300)
 * </ul>
 */
public final class CacheCost {
  private static final int WARM_UP_ROUNDS = 2;
  private static final int WARM_UP_MILLIS = 500;

  private final int rounds;
  private final int turnMillis;

  private record Subject(String name, UnifiedJedis client, Optional<Cache> cache) {}

  /** The CPU time and the allocated bytes are those of the whole JVM, per operation. */
  private record Sample(double perSecond, double cpuMicros, double bytes) {}

  private record Result(Subject subject, CacheWorkload.Run run, List<Sample> samples) {
    String name() {
      return subject.name();
    }

    double median(ToDoubleFunction<Sample> figure) {
      return Turns.median(samples.stream().map(figure::applyAsDouble).toList());
    }
  }

  private CacheCost(int rounds, int turnMillis) {
    this.rounds = rounds;
    this.turnMillis = turnMillis;
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    List<Integer> threads =
        Arrays.stream(Benchmarks.option(args, "--callers").orElse("1,8,64").split(","))
            .filter(callers -> !callers.startsWith("v")) // Only ManyCallers has virtual threads.
            .map(Integer::valueOf)
            .toList();
    CacheCost benchmark =
        new CacheCost(
            Integer.parseInt(Benchmarks.option(args, "--rounds").orElse("8")),
            Integer.parseInt(Benchmarks.option(args, "--turn").orElse("300")));
    try (RedisServers servers = RedisServers.open()) {
      System.out.printf(
          "%nClient-side cache: redis-server %s, Java %s, %d processors%n",
          servers.binary().version(),
          Runtime.version(),
          Runtime.getRuntime().availableProcessors());
      NodeAddress server = servers.start().address();
      benchmark.run(server, threads);
      benchmark.runBesideLargeMisses(server);
    }
  }

  private void run(NodeAddress server, List<Integer> threads) throws InterruptedException {
    try (RedisClient jedis = jedis(server, threads.stream().reduce(1, Math::max));
        RedisFailoverClient ours = ours(server).build();
        RedisFailoverClient eventual = ours(server).consistency(Consistency.EVENTUAL).build()) {
      CacheWorkload.populate(jedis);
      List<Subject> all =
          List.of(
              new Subject("jedis", jedis, Optional.of(jedis.getCache())),
              new Subject("ours", ours, Optional.of(ours.getCache())),
              new Subject("uncached", ours.uncached(), Optional.empty()),
              new Subject("eventual", eventual, Optional.of(eventual.getCache())));
      // An application also misses and writes, so the JIT compiler must see those paths first.
      for (CacheWorkload workload :
          EnumSet.range(CacheWorkload.HIT, CacheWorkload.WRITE_THEN_HIT)) {
        measure(workload, 1, all.subList(0, 3), 0);
      }
      System.out.printf(
          "%-7s %-15s %-8s %11s %8s %7s %9s  %-24s %s%n",
          "threads",
          "",
          "client",
          "per second",
          "CPU, us",
          "bytes",
          "hits",
          "/ jedis [95 %]",
          "/ uncached [95 %]");
      for (int size : threads) {
        report(CacheWorkload.HIT, size, all.subList(0, 2));
      }
      report(CacheWorkload.MISS, 1, all.subList(0, 3));
      report(CacheWorkload.WRITE_THEN_HIT, 1, all);
    }
  }

  private void runBesideLargeMisses(NodeAddress server) throws IOException, InterruptedException {
    try (CacheSlowLink link = new CacheSlowLink(server);
        RedisClient jedis = jedis(link.address(), 2);
        RedisFailoverClient ours = ours(link.address()).build()) {
      report(
          CacheWorkload.BESIDE_LARGE,
          1,
          List.of(
              new Subject("jedis", jedis, Optional.of(jedis.getCache())),
              new Subject("ours", ours, Optional.of(ours.getCache())),
              new Subject("uncached", ours.uncached(), Optional.empty())));
    }
  }

  /** Jedis flushes its cache if a connection closes, so this pool keeps one for each thread. */
  private static RedisClient jedis(NodeAddress server, int threads) {
    GenericObjectPoolConfig<Connection> withoutEviction = new GenericObjectPoolConfig<>();
    withoutEviction.setMaxTotal(threads);
    withoutEviction.setMaxIdle(threads);
    RedisClient client =
        RedisClient.builder()
            .hostAndPort(server.host(), server.port())
            .clientConfig(DefaultJedisClientConfig.builder().protocol(RedisProtocol.RESP3).build())
            .poolConfig(withoutEviction)
            .cacheConfig(CacheConfig.builder().build())
            .build();
    client.getPool().addObjects(threads);
    return client;
  }

  private static RedisFailoverClient.Builder ours(NodeAddress server) {
    return RedisFailoverClient.builder()
        .nodes(server)
        .staticNodes()
        .cacheConfig(CacheConfig.builder().build());
  }

  private void report(CacheWorkload workload, int threads, List<Subject> subjects)
      throws InterruptedException {
    List<Result> results = measure(workload, threads, subjects, rounds);
    for (Result result : results) {
      System.out.printf(
          "%-7d %-15s %-8s %,11.0f %8.2f %7.0f %9s  %-24s %s%n",
          threads,
          workload,
          result.name(),
          result.median(Sample::perSecond),
          result.median(Sample::cpuMicros),
          result.median(Sample::bytes),
          result.run().hitRate().map(rate -> "%.2f %%".formatted(100 * rate)).orElse(""),
          result == results.get(0) ? "" : ratio(result.samples(), results.get(0).samples()),
          results.stream()
              .filter(other -> other != result && other.subject().cache().isEmpty())
              .map(other -> ratio(result.samples(), other.samples()))
              .findAny()
              .orElse(""));
    }
    results.forEach(result -> result.run().checkHitRate(result.name()));
  }

  private List<Result> measure(
      CacheWorkload workload, int threads, List<Subject> subjects, int measuredRounds)
      throws InterruptedException {
    List<Result> results = new ArrayList<>();
    for (Subject subject : subjects) {
      CacheWorkload.Run run = workload.on(subject.client(), subject.cache(), threads);
      results.add(new Result(subject, run, new ArrayList<>()));
    }
    List<Result> order = new ArrayList<>(results);
    try (Crowd crowd = new Crowd(threads, Thread::new)) {
      for (int round = -WARM_UP_ROUNDS; round < measuredRounds; round++) {
        for (Result result : order) {
          Optional<CacheLargeMisses> misses =
              Optional.of(result.subject())
                  .filter(any -> workload == CacheWorkload.BESIDE_LARGE)
                  .map(own -> new CacheLargeMisses(own.client(), own.cache()));
          try {
            if (round < 0) {
              crowd.turn(result.run(), WARM_UP_MILLIS);
            } else {
              result.samples().add(sample(crowd, result.run(), workload.batch()));
            }
          } finally {
            misses.ifPresent(CacheLargeMisses::stop);
          }
        }
        Collections.reverse(order);
      }
    }
    return results;
  }

  private Sample sample(Crowd crowd, CacheWorkload.Run run, int batch) throws InterruptedException {
    long bytes = allocatedBytes();
    long operations = run.operations();
    Crowd.Turn turn = crowd.turn(run, turnMillis);
    return new Sample(
        turn.perSecond() * batch,
        turn.cpuMicros() / batch,
        (double) (allocatedBytes() - bytes) / (run.operations() - operations));
  }

  private static long allocatedBytes() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    return Arrays.stream(threads.getThreadAllocatedBytes(threads.getAllThreadIds())).sum();
  }

  /** Compares only turns of the same round. */
  private static String ratio(List<Sample> own, List<Sample> other) {
    return Turns.withInterval(
        IntStream.range(0, own.size())
            .mapToObj(i -> own.get(i).perSecond() / other.get(i).perSecond())
            .toList());
  }
}
