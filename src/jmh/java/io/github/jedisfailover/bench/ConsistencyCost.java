package io.github.jedisfailover.bench;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.comparison.ReadmeSettings;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.UnifiedJedis;

/**
 * Measures reads with the default consistency, with {@code following} and with {@code readFrom:
 * master} on a {@link DelayedNetwork}. It ends with a crash of the master. Options, in addition to
 * those of {@link DelayedNetwork#run(Options, Class)}: {@code --rounds N} (default 12), {@code
 * --warm-up N} (default 4) and {@code --turn MILLIS} (default 400).
 */
public final class ConsistencyCost {
  private static final String FOLLOWING = "following";
  private static final int PACED_RATE = 1_800;
  private static final int CRASH_MILLIS = 2_000;
  private static final String VALUE = "v".repeat(64);
  private static final String HASH = "hash";
  private static final List<String> KEYS =
      IntStream.range(0, 10_000).mapToObj(i -> "key:" + i).toList();

  private final Options options;
  private final List<Jedis> servers;
  private final int turnMillis;
  private final Map<String, UnifiedJedis> clients = new LinkedHashMap<>();

  /** A request, which adds the latency of its read, if it has one. */
  private interface Load {
    void run(UnifiedJedis redis, Queue<Long> readNanos);
  }

  /** CPU times are in microseconds for each call. */
  private record Turn(
      double perSecond,
      double medianMillis,
      double clientMicros,
      double masterMicros,
      double replicaMicros,
      double percentAtReplicas) {}

  private ConsistencyCost(Options options, List<Jedis> servers) {
    this.options = options;
    this.servers = servers;
    turnMillis = options.number("--turn", 400);
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    Options options = DelayedNetwork.options(args, "--rounds", "--warm-up", "--turn");
    if (!DelayedNetwork.containsThisJvm()) {
      DelayedNetwork.run(options, ConsistencyCost.class);
      return;
    }
    try (RedisServers started = RedisServers.open()) {
      List<NodeAddress> nodes = DelayedNetwork.startGroup(started, ReadmeSettings.REPLICAS);
      DelayedNetwork.describe(started, nodes.get(0));
      List<Jedis> servers =
          nodes.stream()
              .map(DelayedNetwork::undelayed)
              .map(node -> new Jedis(node.host(), node.port()))
              .toList();
      new ConsistencyCost(options, servers).run(nodes.toArray(NodeAddress[]::new));
    }
  }

  private void run(NodeAddress... nodes) throws InterruptedException {
    try (RedisFailoverClient following =
            ReadmeSettings.client(nodes).consistency(Consistency.FOLLOWING).build();
        RedisFailoverClient master =
            ReadmeSettings.client(nodes).readFrom(ReadFrom.MASTER).build();
        RedisFailoverClient strong = ReadmeSettings.client(nodes).build()) {
      List.of(following, master, strong).forEach(ReadmeSettings::awaitHealthy);
      clients.put(FOLLOWING, following);
      clients.put("master", master);
      clients.put("strong", strong);
      KEYS.forEach(key -> servers.get(0).set(key, VALUE));
      KEYS.subList(0, 200).forEach(field -> servers.get(0).hset(HASH, field, "value"));
      warmUp();

      System.out.printf(
          "%-12s %-10s %-22s %9s  %s%n", "load", "client", "figure", "value", "/ following [95 %]");
      measure("1 thread", 1, Pacer.SATURATED, ConsistencyCost::get);
      measure("after write", 1, Pacer.SATURATED, ConsistencyCost::setAndGet);
      measure("paced", 32, PACED_RATE, withWrites(ConsistencyCost::get));
      measure("paced hash", 32, PACED_RATE, withWrites(ConsistencyCost::getHash));
      measure("200 threads", 200, Pacer.SATURATED, withWrites(ConsistencyCost::get));
      crash();
    }
  }

  private void warmUp() throws InterruptedException {
    Load mixed = withWrites(ConsistencyCost::get);
    Map<String, IntConsumer> calls = new LinkedHashMap<>();
    clients.forEach(
        (name, redis) ->
            calls.put(
                name,
                caller ->
                    (caller == 0 ? (Load) ConsistencyCost::getHash : mixed)
                        .run(redis, new ArrayDeque<>())));
    try (Crowd crowd = new Crowd(32, Thread::new)) {
      Rounds.warmUp(crowd, calls, options.number("--warm-up", 4), turnMillis);
    }
  }

  private static String anyKey() {
    return KEYS.get(ThreadLocalRandom.current().nextInt(KEYS.size()));
  }

  private static void timed(Queue<Long> nanos, BooleanSupplier read) {
    long start = System.nanoTime();
    if (!read.getAsBoolean()) {
      throw new IllegalStateException("A read has returned an unexpected value");
    }
    nanos.add(System.nanoTime() - start);
  }

  private static void get(UnifiedJedis redis, Queue<Long> nanos) {
    timed(nanos, () -> VALUE.equals(redis.get(anyKey())));
  }

  private static void getHash(UnifiedJedis redis, Queue<Long> nanos) {
    timed(nanos, () -> !redis.hgetAll(HASH).isEmpty());
  }

  private static void setAndGet(UnifiedJedis redis, Queue<Long> nanos) {
    redis.set(anyKey(), VALUE);
    get(redis, nanos);
  }

  /** A tenth of the calls are writes. */
  private static Load withWrites(Load read) {
    return (redis, nanos) -> {
      if (ThreadLocalRandom.current().nextInt(10) == 0) {
        redis.set(anyKey(), VALUE);
      } else {
        read.run(redis, nanos);
      }
    };
  }

  private void measure(String name, int threads, int rate, Load load) throws InterruptedException {
    Map<String, Function<Turn, Double>> figures = new LinkedHashMap<>();
    if (threads == 1 || rate != Pacer.SATURATED) {
      figures.put("median read, ms", Turn::medianMillis);
    } else {
      figures.put("calls/s", Turn::perSecond);
    }
    figures.put("client's CPU, us", Turn::clientMicros);
    figures.put("master's CPU, us", Turn::masterMicros);
    figures.put("a replica's CPU, us", Turn::replicaMicros);
    try (Crowd crowd = new Crowd(threads, Thread::new)) {
      Pacer pacer = new Pacer(crowd, rate);
      Rounds.Measurement<Turn> turn = client -> turn(pacer, clients.get(client), load);
      Rounds.run(clients.keySet(), 2, turn);
      Rounds<Turn> rounds = Rounds.run(clients.keySet(), options.number("--rounds", 12), turn);
      for (String client : clients.keySet()) {
        figures.forEach(
            (figure, value) ->
                print(
                    name,
                    client,
                    figure,
                    rounds.median(client, value),
                    Turns.withInterval(rounds.ratios(client, FOLLOWING, value))));
        print(
            name,
            client,
            "reads at replicas, %",
            rounds.median(client, Turn::percentAtReplicas),
            "");
      }
    }
  }

  private static void print(String load, String client, String figure, double value, String ratio) {
    System.out.printf(
        Locale.ROOT, "%-12s %-10s %-22s %9.2f  %s%n", load, client, figure, value, ratio);
  }

  private Turn turn(Pacer pacer, UnifiedJedis redis, Load load) throws InterruptedException {
    Queue<Long> nanos = new ConcurrentLinkedQueue<>();
    long masterReads = readsAtMaster();
    double master = micros(0);
    double replicas = micros(1) + micros(2);
    long client = Crowd.cpuNanos();
    Pacer.Requests requests = run(pacer, redis, load, nanos, turnMillis);
    double count = requests.count();
    double clientMicros = (Crowd.cpuNanos() - client) / 1e3 / count;
    return new Turn(
        count * 1e3 / requests.millis(),
        Turns.median(nanos.stream().map(time -> time / 1e6).toList()),
        clientMicros,
        (micros(0) - master) / count,
        (micros(1) + micros(2) - replicas) / 2 / count,
        100 - 100.0 * (readsAtMaster() - masterReads) / nanos.size());
  }

  private static Pacer.Requests run(
      Pacer pacer, UnifiedJedis redis, Load load, Queue<Long> nanos, int millis)
      throws InterruptedException {
    return pacer.run(
        () -> {
          load.run(redis, nanos);
          return 0;
        },
        millis);
  }

  private long readsAtMaster() {
    NodeInfo calls = NodeInfo.parse(servers.get(0).info("commandstats"));
    return Stream.of("cmdstat_get", "cmdstat_hgetall")
        .map(calls::field)
        .mapToLong(line -> line.isEmpty() ? 0 : Long.parseLong(line.split("[=,]")[1]))
        .sum();
  }

  private double micros(int server) {
    NodeInfo cpu = NodeInfo.parse(servers.get(server).info("cpu"));
    return 1e6
        * (Double.parseDouble(cpu.field("used_cpu_sys"))
            + Double.parseDouble(cpu.field("used_cpu_user")));
  }

  /** All clients use the master together, which is killed after a quarter of the time. */
  private void crash() throws InterruptedException {
    long master = NodeInfo.parse(servers.get(0).info("server")).number("process_id").orElseThrow();
    CompletableFuture.delayedExecutor(CRASH_MILLIS / 4, TimeUnit.MILLISECONDS)
        .execute(() -> ProcessHandle.of(master).ifPresent(ProcessHandle::destroyForcibly));
    List<String> names = List.copyOf(clients.keySet());
    Map<String, Queue<Long>> nanos = new HashMap<>();
    names.forEach(name -> nanos.put(name, new ConcurrentLinkedQueue<>()));
    Load mixed = withWrites(ConsistencyCost::get);
    try (Crowd crowd = new Crowd(32, Thread::new)) {
      new Pacer(crowd, PACED_RATE)
          .run(
              () -> {
                String name = names.get(ThreadLocalRandom.current().nextInt(names.size()));
                try {
                  mixed.run(clients.get(name), nanos.get(name));
                } catch (OutcomeUnknownException e) {
                  System.out.println("A write in the crash has an unknown outcome: " + name);
                }
                return 0;
              },
              CRASH_MILLIS);
    }
    names.forEach(
        name ->
            print("crash", name, "longest read, ms", Collections.max(nanos.get(name)) / 1e6, ""));
  }
}
