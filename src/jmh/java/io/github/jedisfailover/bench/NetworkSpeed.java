package io.github.jedisfailover.bench;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Threads;
import io.github.jedisfailover.topology.NodeAddress;
import io.lettuce.core.api.sync.RedisCommands;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BinaryOperator;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.UnifiedJedis;

/**
 * Compares Jedis, Lettuce and this client on a {@link DelayedNetwork}, with a master and two
 * replicas. The clients take turns in one JVM, and each reply is checked. Options, in addition to
 * those of {@link DelayedNetwork#run(Options, Class)}:
 *
 * <ul>
 *   <li>{@code --callers 200,v200}: thread counts, where {@code v} selects virtual threads, which
 *       need Java 21 or later
 *   <li>{@code --writes 20,80}: percentages of {@code SET}; the other calls are {@code GET}
 *   <li>{@code --clients jedis,jedis-200,lettuce,ours}: {@code jedis-N} has a pool of N
 *       connections. Any other entry is this client with those URI parameters, such as {@code
 *       sharedConnections=off}.
 *   <li>{@code --rounds N} (default 8), {@code --warm-up N} (default 6), {@code --turn MILLIS}
 *       (default 400)
 * </ul>
 */
public final class NetworkSpeed {
  private static final String LETTUCE = "lettuce";
  private static final String POOLED_JEDIS = "jedis-";
  private static final int KEYS = 1_000;
  private static final String[] NAMES =
      IntStream.range(0, KEYS).mapToObj(i -> "key:" + i).toArray(String[]::new);
  private static final String[] VALUES =
      IntStream.range(0, KEYS).mapToObj("%0100d"::formatted).toArray(String[]::new);

  private final Options options;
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

  private NetworkSpeed(Options options) {
    this.options = options;
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    Options options =
        DelayedNetwork.options(
            args, "--callers", "--writes", "--clients", "--rounds", "--warm-up", "--turn");
    if (DelayedNetwork.containsThisJvm()) {
      try (RedisServers servers = RedisServers.open()) {
        new NetworkSpeed(options).run(servers);
      }
    } else {
      DelayedNetwork.run(options, NetworkSpeed.class);
    }
  }

  private void run(RedisServers servers) throws InterruptedException {
    List<NodeAddress> nodes = DelayedNetwork.startGroup(servers, 2);
    try (Jedis jedis = new Jedis(nodes.get(0).host(), nodes.get(0).port())) {
      IntStream.range(0, KEYS).forEach(i -> jedis.set(NAMES[i], VALUES[i]));
      jedis.waitReplicas(2, 0);
    }
    DelayedNetwork.describe(servers, nodes.get(0));
    try {
      options
          .list("--clients", "jedis,jedis-200,lettuce,ours")
          .forEach(name -> subjects.put(name, open(name, nodes)));
      System.out.printf(
          "%-7s %6s %9s %8s %8s  %-24s %s%n",
          "callers", "writes", "calls/s", "p99, ms", "CPU, us", "/ lettuce [95 %]", "client");
      for (String callers : options.list("--callers", "200,v200")) {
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
      case "ours" -> ours(nodes, "");
      default ->
          name.startsWith(POOLED_JEDIS)
              ? jedis(master, Integer.parseInt(name.substring(POOLED_JEDIS.length())))
              : ours(nodes, "&" + name);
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
            .uri("redis+failover://" + hosts + "/0?startTimeout=60s" + parameters)
            .build());
  }

  private void measure(String callers) throws InterruptedException {
    Optional<ThreadFactory> threads =
        callers.startsWith("v") ? Threads.virtual() : Optional.of(Thread::new);
    if (threads.isEmpty()) {
      System.out.println(callers + " needs Java 21 or later. Set --jdk");
      return;
    }
    List<Integer> writePercents =
        options.list("--writes", "20,80").stream().map(Integer::valueOf).toList();
    int turnMillis = options.number("--turn", 400);
    try (Crowd crowd = new Crowd(Integer.parseInt(callers.replace("v", "")), threads.get())) {
      for (int writePercent : writePercents) {
        Rounds.warmUp(crowd, calls(writePercent), options.number("--warm-up", 6), turnMillis);
      }
      for (int writePercent : writePercents) {
        Rounds<Crowd.Turn> rounds =
            Rounds.run(crowd, calls(writePercent), options.number("--rounds", 8), turnMillis);
        for (String name : subjects.keySet()) {
          System.out.printf(
              "%-7s %4d %% %,9.0f %8.1f %8.1f  %-24s %s%n",
              callers,
              writePercent,
              rounds.median(name, Crowd.Turn::perSecond),
              rounds.median(name, Crowd.Turn::p99Millis),
              rounds.median(name, Crowd.Turn::cpuMicros),
              subjects.containsKey(LETTUCE)
                  ? Turns.withInterval(rounds.ratios(name, LETTUCE, Crowd.Turn::perSecond))
                  : "",
              name);
        }
      }
    }
  }

  private Map<String, IntConsumer> calls(int writePercent) {
    Map<String, IntConsumer> calls = new LinkedHashMap<>();
    subjects.forEach((name, subject) -> calls.put(name, caller -> subject.call(writePercent)));
    return calls;
  }
}
