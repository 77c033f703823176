package io.github.jedisfailover.bench;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Threads;
import io.github.jedisfailover.topology.NodeAddress;
import io.lettuce.core.api.sync.RedisCommands;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BinaryOperator;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.UnifiedJedis;

/**
 * Compares pooled Jedis, Lettuce and this client under many callers. They take turns in one JVM
 * against one server, and each reply is checked. Options:
 *
 * <ul>
 *   <li>{@code --callers 1,8,v1000}: thread counts, where {@code v} selects virtual threads
 *   <li>{@code --clients jedis,lettuce,off,all}: the last two are this client with that value of
 *       {@code sharedConnections}
 *   <li>{@code --commands get,set}, {@code --rounds N} (default 8), {@code --turn MILLIS} (default
 *       300)
 *   <li>{@code --busy N}: the number of CPU-bound background threads, by default with 8 and 64
 *       callers
 * </ul>
 *
 * <p>Without {@code --callers} and {@code --busy}, it measures idle processors and then {@code
 * --busy 2}.
 */
public final class ManyCallers {
  private static final int KEYS = 10_000;
  private static final int WARM_UP_ROUNDS = 2;
  private static final int WARM_UP_MILLIS = 700;
  private static final List<String> SHARING = List.of("all");
  private static final String[] NAMES =
      IntStream.range(0, KEYS).mapToObj(i -> "key:" + i).toArray(String[]::new);
  private static final String[] VALUES =
      IntStream.range(0, KEYS).mapToObj("%0100d"::formatted).toArray(String[]::new);

  private final String[] args;
  private final NodeAddress server;

  private record Subject(UnaryOperator<String> get, BinaryOperator<String> set, Runnable close) {
    static Subject of(UnifiedJedis client) {
      return new Subject(client::get, client::set, client::close);
    }

    IntConsumer call(String command) {
      return command.equals("get")
          ? i -> check(VALUES[i % KEYS], get.apply(NAMES[i % KEYS]))
          : i -> check("OK", set.apply(NAMES[i % KEYS], VALUES[i % KEYS]));
    }

    private static void check(String expected, String reply) {
      if (!expected.equals(reply)) {
        throw new IllegalStateException("expected " + expected + ", got " + reply);
      }
    }
  }

  private ManyCallers(String[] args, NodeAddress server) {
    this.args = args;
    this.server = server;
  }

  public static void main(String[] args) throws InterruptedException {
    try (RedisServers servers = RedisServers.open()) {
      System.out.printf(
          "%nMany callers: redis-server %s, Java %s%n",
          servers.binary().version(), Runtime.version());
      new ManyCallers(args, servers.start().address()).run();
    }
  }

  private List<String> list(String option, String otherwise) {
    return List.of(Benchmarks.option(args, option).orElse(otherwise).split(","));
  }

  private int number(String option, int otherwise) {
    return Benchmarks.option(args, option).map(Integer::parseInt).orElse(otherwise);
  }

  private void run() throws InterruptedException {
    try (Jedis jedis = new Jedis(server.host(), server.port())) {
      IntStream.range(0, KEYS).forEach(i -> jedis.set(NAMES[i], VALUES[i]));
    }
    table(number("--busy", 0));
    if (Benchmarks.option(args, "--busy").isEmpty()
        && Benchmarks.option(args, "--callers").isEmpty()) {
      table(2);
    }
  }

  private void table(int busy) throws InterruptedException {
    if (busy > 0) {
      System.out.printf("%nBeside %d threads that compute%n", busy);
    }
    System.out.printf(
        "%-7s %-4s %-8s %28s %8s %8s  %-24s %s%n",
        "callers",
        "",
        "client",
        "calls/s [range]",
        "CPU, us",
        "p99, ms",
        "/ our pool [95 %]",
        "/ best other [95 %]");
    for (String callers : list("--callers", busy > 0 ? "8,64" : "1,8,64,256,v100,v1000,v10000")) {
      Optional<ThreadFactory> threads =
          callers.startsWith("v") ? Threads.virtual() : Optional.of(Thread::new);
      if (threads.isPresent()) {
        measure(callers, threads.get(), busy);
      } else {
        System.out.println(callers + " needs Java 21 or later");
      }
    }
  }

  private static void compute() {
    while (!Thread.currentThread().isInterrupted()) {
      ThreadLocalRandom.current().nextLong();
    }
  }

  private void measure(String callers, ThreadFactory threads, int busy)
      throws InterruptedException {
    int size = Integer.parseInt(callers.replace("v", ""));
    Map<String, Subject> subjects = new LinkedHashMap<>();
    list("--clients", "jedis,lettuce,off,all")
        .forEach(name -> subjects.put(name, open(name, Math.min(256, Math.max(8, size)))));
    try (Crowd crowd = new Crowd(size, threads)) {
      for (String command : list("--commands", "get,set")) {
        // Busy threads would starve the compiler, so the warm-up begins without them.
        rounds(crowd, subjects, command, WARM_UP_ROUNDS, WARM_UP_MILLIS);
        List<Thread> computing =
            IntStream.range(0, busy).mapToObj(i -> new Thread(ManyCallers::compute)).toList();
        computing.forEach(Thread::start);
        Map<String, List<Crowd.Turn>> turns;
        try {
          rounds(crowd, subjects, command, busy > 0 ? WARM_UP_ROUNDS : 0, WARM_UP_MILLIS);
          turns = rounds(crowd, subjects, command, number("--rounds", 8), number("--turn", 300));
        } finally {
          computing.forEach(Thread::interrupt);
        }
        subjects.keySet().forEach(name -> print(callers, command, name, turns));
      }
    } finally {
      subjects.values().forEach(subject -> subject.close().run());
    }
  }

  private static Map<String, List<Crowd.Turn>> rounds(
      Crowd crowd, Map<String, Subject> subjects, String command, int rounds, int millis)
      throws InterruptedException {
    Map<String, List<Crowd.Turn>> turns = new HashMap<>();
    List<String> order = new ArrayList<>(subjects.keySet());
    for (int round = 0; round < rounds; round++) {
      for (String name : order) {
        turns
            .computeIfAbsent(name, n -> new ArrayList<>())
            .add(crowd.turn(subjects.get(name).call(command), millis));
      }
      Collections.reverse(order);
    }
    return turns;
  }

  private Subject open(String name, int connections) {
    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(connections);
    pool.setMaxIdle(connections);
    JedisClientConfig patient = DefaultJedisClientConfig.builder().timeoutMillis(30_000).build();
    return switch (name) {
      case "jedis" -> {
        RedisClient client =
            RedisClient.builder()
                .hostAndPort(server.host(), server.port())
                .clientConfig(patient)
                .poolConfig(pool)
                .build();
        // While the pool grows, waiting virtual threads spin and starve the connecting threads.
        client.getPool().addObjects(connections);
        yield Subject.of(client);
      }
      case "lettuce" -> {
        var client = io.lettuce.core.RedisClient.create("redis://" + server);
        RedisCommands<String, String> commands = client.connect().sync();
        yield new Subject(commands::get, commands::set, client::shutdown);
      }
      default ->
          Subject.of(
              RedisFailoverClient.builder()
                  .nodes(server)
                  .staticNodes()
                  .clientConfig(patient)
                  .poolConfig(pool)
                  .sharedConnections(SharedConnections.valueOf(name.toUpperCase(Locale.ROOT)))
                  .build());
    };
  }

  private static void print(
      String callers, String command, String name, Map<String, List<Crowd.Turn>> all) {
    List<Crowd.Turn> own = all.get(name);
    List<Double> speeds = speeds(own);
    List<Crowd.Turn> best =
        all.keySet().stream()
            .filter(other -> !SHARING.contains(other))
            .map(all::get)
            .max(Comparator.comparingDouble(turns -> Turns.median(speeds(turns))))
            .orElse(null);
    System.out.printf(
        "%-7s %-4s %-8s %28s %8.1f %8.2f  %-24s %s%n",
        callers,
        command,
        name,
        "%,.0f [%,.0f-%,.0f]"
            .formatted(Turns.median(speeds), Collections.min(speeds), Collections.max(speeds)),
        Turns.median(own.stream().map(Crowd.Turn::cpuMicros).toList()),
        Turns.median(own.stream().map(Crowd.Turn::p99Millis).toList()),
        SHARING.contains(name) ? ratio(own, all.get("off")) : "",
        SHARING.contains(name) ? ratio(own, best) : "");
  }

  private static List<Double> speeds(List<Crowd.Turn> turns) {
    return turns.stream().map(Crowd.Turn::perSecond).toList();
  }

  /** Returns the throughput ratio, comparing turns of the same round. */
  private static String ratio(List<Crowd.Turn> own, List<Crowd.Turn> other) {
    return other == null
        ? ""
        : Turns.withInterval(
            IntStream.range(0, own.size())
                .mapToObj(i -> own.get(i).perSecond() / other.get(i).perSecond())
                .toList());
  }
}
