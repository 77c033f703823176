package io.github.jedisfailover.bench;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Threads;
import io.github.jedisfailover.topology.NodeAddress;
import io.lettuce.core.api.sync.RedisCommands;
import java.io.IOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.UnifiedJedis;

/**
 * Compares Jedis, Lettuce and this client on a {@link DelayedNetwork}, with a master and two
 * replicas. The clients take turns in one JVM, and each reply is checked. Options:
 *
 * <ul>
 *   <li>{@code --jdk DIRECTORY}: the JDK to measure; virtual threads need Java 21 or later
 *   <li>{@code --round-trip MICROS} (default 1000)
 *   <li>{@code --callers 200,v200}: thread counts, where {@code v} selects virtual threads
 *   <li>{@code --writes 20,80}: percentages of {@code SET}; the other calls are {@code GET}
 *   <li>{@code --clients jedis,jedis-200,lettuce,readme,auto-64,recommended}: {@code jedis-N} has a
 *       pool of N connections. Any other entry is this client with those URI parameters, such as
 *       {@code sharedConnections=auto}.
 *   <li>{@code --rounds N} (default 8), {@code --warm-up N} (default 6), {@code --turn MILLIS}
 *       (default 400)
 * </ul>
 */
public final class NetworkSpeed {
  private static final String README = "election=nodes&unreachableAfter=3s";
  private static final String RECOMMENDED =
      "sharedConnections=on&pool.maxTotal=200&pool.maxIdle=200";
  private static final String LETTUCE = "lettuce";
  private static final String POOLED_JEDIS = "jedis-";
  private static final int KEYS = 1_000;
  private static final String[] NAMES =
      IntStream.range(0, KEYS).mapToObj(i -> "key:" + i).toArray(String[]::new);
  private static final String[] VALUES =
      IntStream.range(0, KEYS).mapToObj("%0100d"::formatted).toArray(String[]::new);

  private final String[] args;
  private final Map<String, Subject> subjects = new LinkedHashMap<>();

  private record Subject(UnaryOperator<String> get, BinaryOperator<String> set, Runnable close) {
    static Subject of(UnifiedJedis client) {
      return new Subject(client::get, client::set, client::close);
    }

    void call(int writePercent) {
      int key = ThreadLocalRandom.current().nextInt(KEYS);
      boolean writes = ThreadLocalRandom.current().nextInt(100) < writePercent;
      String reply = writes ? set.apply(NAMES[key], VALUES[key]) : get.apply(NAMES[key]);
      if (!(writes ? "OK" : VALUES[key]).equals(reply)) {
        throw new IllegalStateException("Unexpected reply for " + NAMES[key] + ": " + reply);
      }
    }
  }

  private NetworkSpeed(String[] args) {
    this.args = args;
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    NetworkSpeed benchmark = new NetworkSpeed(args);
    if (DelayedNetwork.containsThisJvm()) {
      try (RedisServers servers = RedisServers.open()) {
        benchmark.run(servers);
      }
    } else {
      Path jdk = Path.of(Benchmarks.option(args, "--jdk").orElse(System.getProperty("java.home")));
      DelayedNetwork.run(jdk, benchmark.number("--round-trip", 1_000), NetworkSpeed.class, args);
    }
  }

  private List<String> list(String option, String otherwise) {
    return List.of(Benchmarks.option(args, option).orElse(otherwise).split(","));
  }

  private int number(String option, int otherwise) {
    return Benchmarks.option(args, option).map(Integer::parseInt).orElse(otherwise);
  }

  private void run(RedisServers servers) throws InterruptedException {
    List<NodeAddress> nodes = DelayedNetwork.startGroup(servers, 2);
    try (Jedis jedis = new Jedis(nodes.get(0).host(), nodes.get(0).port())) {
      IntStream.range(0, KEYS).forEach(i -> jedis.set(NAMES[i], VALUES[i]));
      jedis.waitReplicas(2, 0);
    }
    System.out.printf(
        "%nNetwork: redis-server %s, Java %s, PING takes %.2f ms%n",
        servers.binary().version(),
        Runtime.version(),
        DelayedNetwork.roundTripMillis(nodes.get(0)));
    try {
      list("--clients", "jedis,jedis-200,lettuce,readme,auto-64,recommended")
          .forEach(name -> subjects.put(name, open(name, nodes)));
      System.out.printf(
          "%-7s %6s %9s %8s %8s  %-24s %s%n",
          "callers", "writes", "calls/s", "p99, ms", "CPU, us", "/ lettuce [95 %]", "client");
      for (String callers : list("--callers", "200,v200")) {
        measure(callers);
      }
    } finally {
      subjects.values().forEach(subject -> subject.close().run());
    }
  }

  private static Subject open(String name, List<NodeAddress> nodes) {
    NodeAddress master = nodes.get(0);
    return switch (name) {
      case "jedis" -> jedis(master, ConnectionPoolConfig.DEFAULT_MAX_TOTAL);
      case LETTUCE -> {
        var client = io.lettuce.core.RedisClient.create("redis://" + master);
        RedisCommands<String, String> commands = client.connect().sync();
        yield new Subject(commands::get, commands::set, client::shutdown);
      }
      case "readme" -> ours(nodes, README);
      case "auto-64" ->
          ours(nodes, README + "&sharedConnections=auto&pool.maxTotal=64&pool.maxIdle=64");
      case "recommended" -> ours(nodes, README + "&" + RECOMMENDED);
      default ->
          name.startsWith(POOLED_JEDIS)
              ? jedis(master, Integer.parseInt(name.substring(POOLED_JEDIS.length())))
              : ours(nodes, README + "&" + name);
    };
  }

  private static Subject jedis(NodeAddress master, int connections) {
    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(connections);
    pool.setMaxIdle(connections);
    RedisClient client =
        RedisClient.builder().hostAndPort(master.host(), master.port()).poolConfig(pool).build();
    // While the pool grows, waiting virtual threads spin and starve the connecting threads.
    client.getPool().addObjects(connections);
    return Subject.of(client);
  }

  private static Subject ours(List<NodeAddress> nodes, String parameters) {
    String hosts = nodes.stream().map(NodeAddress::toString).collect(Collectors.joining(","));
    return Subject.of(
        RedisFailoverClient.builder()
            .uri("redis+failover://" + hosts + "/0?startTimeout=60s&" + parameters)
            .build());
  }

  private void measure(String callers) throws InterruptedException {
    Optional<ThreadFactory> threads =
        callers.startsWith("v") ? Threads.virtual() : Optional.of(Thread::new);
    if (threads.isEmpty()) {
      System.out.println(callers + " needs Java 21 or later. Set --jdk");
      return;
    }
    List<Integer> writePercents = list("--writes", "20,80").stream().map(Integer::valueOf).toList();
    try (Crowd crowd = new Crowd(Integer.parseInt(callers.replace("v", "")), threads.get())) {
      for (int writePercent : writePercents) {
        for (int round = 0; round < number("--warm-up", 6); round++) {
          rounds(crowd, writePercent, 1);
          awaitCompiler();
        }
      }
      for (int writePercent : writePercents) {
        Map<String, List<Crowd.Turn>> turns = rounds(crowd, writePercent, number("--rounds", 8));
        turns.forEach(
            (name, own) ->
                System.out.printf(
                    "%-7s %4d %% %,9.0f %8.1f %8.1f  %-24s %s%n",
                    callers,
                    writePercent,
                    median(own, Crowd.Turn::perSecond),
                    median(own, Crowd.Turn::p99Millis),
                    median(own, Crowd.Turn::cpuMicros),
                    turns.containsKey(LETTUCE) ? ratio(own, turns.get(LETTUCE)) : "",
                    name));
      }
    }
  }

  /** Hundreds of callers starve the JIT compiler, which would then run during the measurement. */
  private static void awaitCompiler() throws InterruptedException {
    CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
    long before;
    do {
      before = compiler.getTotalCompilationTime();
      Thread.sleep(500);
    } while (compiler.getTotalCompilationTime() - before > 50);
  }

  private Map<String, List<Crowd.Turn>> rounds(Crowd crowd, int writePercent, int rounds)
      throws InterruptedException {
    Map<String, List<Crowd.Turn>> turns = new LinkedHashMap<>();
    List<String> order = new ArrayList<>(subjects.keySet());
    for (int round = 0; round < rounds; round++) {
      for (String name : order) {
        Subject subject = subjects.get(name);
        turns
            .computeIfAbsent(name, any -> new ArrayList<>())
            .add(crowd.turn(caller -> subject.call(writePercent), number("--turn", 400)));
      }
      Collections.reverse(order);
    }
    return turns;
  }

  private static double median(List<Crowd.Turn> turns, Function<Crowd.Turn, Double> measurement) {
    return Turns.median(turns.stream().map(measurement).toList());
  }

  /** Compares only turns of the same round. */
  private static String ratio(List<Crowd.Turn> own, List<Crowd.Turn> other) {
    return Turns.withInterval(
        IntStream.range(0, own.size())
            .mapToObj(i -> own.get(i).perSecond() / other.get(i).perSecond())
            .toList());
  }
}
