package io.github.jedisfailover.bench;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.comparison.ReadmeSettings;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeAddress;
import io.lettuce.core.RedisClient;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/**
 * Measures {@code SET} with the default durability, with {@code async} and with Lettuce on a {@link
 * DelayedNetwork}. A fourth client has the default durability and no delay to one replica, as if it
 * shared that replica's zone. Options, in addition to those of {@link DelayedNetwork#run(Options,
 * Class)}: {@code --rounds N} (default 12), {@code --warm-up N} (default 4) and {@code --turn
 * MILLIS} (default 400).
 */
public final class DurabilityCost {
  private static final String LETTUCE = "lettuce";
  private static final String ASYNC = "async";
  private static final String DEFAULT = "default";
  private static final String BESIDE = "beside";
  private static final int PACED_RATE = 1_400;
  private static final String VALUE = "v".repeat(64);
  private static final List<String> KEYS =
      IntStream.range(0, 1_000).mapToObj(i -> "key:" + i).toList();

  private final Options options;
  private final Jedis master;
  private final int turnMillis;
  private final Map<String, IntConsumer> writes = new LinkedHashMap<>();

  /**
   * @param masterMicros the master's CPU time for each write
   * @param clientMicros the same for this JVM
   */
  private record Turn(
      double perSecond, double medianMillis, double masterMicros, double clientMicros) {}

  private DurabilityCost(Options options, Jedis master) {
    this.options = options;
    this.master = master;
    turnMillis = options.number("--turn", 400);
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    Options options = DelayedNetwork.options(args, "--rounds", "--warm-up", "--turn");
    if (!DelayedNetwork.containsThisJvm()) {
      DelayedNetwork.run(options, DurabilityCost.class);
      return;
    }
    try (RedisServers servers = RedisServers.open()) {
      List<NodeAddress> nodes = DelayedNetwork.startGroup(servers, ReadmeSettings.REPLICAS);
      DelayedNetwork.describe(servers, nodes.get(0));
      try (Jedis master = new Jedis(hostAndPort(DelayedNetwork.undelayed(nodes.get(0))))) {
        new DurabilityCost(options, master).run(nodes);
      }
    }
  }

  private static HostAndPort hostAndPort(NodeAddress node) {
    return new HostAndPort(node.host(), node.port());
  }

  private void run(List<NodeAddress> nodes) throws InterruptedException {
    NodeAddress[] all = nodes.toArray(NodeAddress[]::new);
    HostAndPort near = hostAndPort(DelayedNetwork.undelayed(nodes.get(1)));
    DefaultJedisClientConfig beside =
        DefaultJedisClientConfig.builder()
            .hostAndPortMapper(node -> node.getPort() == near.getPort() ? near : node)
            .build();
    try (RedisClient lettuce = RedisClient.create("redis://" + nodes.get(0));
        RedisFailoverClient byDefault = ReadmeSettings.client(all).build();
        RedisFailoverClient async =
            ReadmeSettings.client(all).durability(Durability.ASYNC).build();
        RedisFailoverClient nearby = ReadmeSettings.client(all).clientConfig(beside).build()) {
      List.of(byDefault, async, nearby).forEach(ReadmeSettings::awaitHealthy);
      add(LETTUCE, lettuce.connect().sync()::set);
      add(ASYNC, async::set);
      add(DEFAULT, byDefault::set);
      add(BESIDE, nearby::set);
      try (Crowd crowd = new Crowd(32, Thread::new)) {
        Rounds.warmUp(crowd, writes, options.number("--warm-up", 4), turnMillis);
      }
      System.out.printf(
          "%-11s %-8s %-22s %9s  %-24s %s%n",
          "load", "client", "figure", "value", "/ lettuce [95 %]", "/ async [95 %]");
      measure("1 thread", 1, Pacer.SATURATED);
      measure("paced", 32, PACED_RATE);
      measure("32 threads", 32, Pacer.SATURATED);
      measure("200 threads", 200, Pacer.SATURATED);
    }
  }

  private void add(String name, BinaryOperator<String> set) {
    writes.put(
        name,
        caller -> {
          String key = KEYS.get(ThreadLocalRandom.current().nextInt(KEYS.size()));
          String reply = set.apply(key, VALUE);
          if (!"OK".equals(reply)) {
            throw new IllegalStateException("Unexpected reply for " + key + ": " + reply);
          }
        });
  }

  private void measure(String load, int threads, int rate) throws InterruptedException {
    Map<String, Function<Turn, Double>> figures = new LinkedHashMap<>();
    if (threads == 1 || rate != Pacer.SATURATED) {
      figures.put("median, ms", Turn::medianMillis);
    } else {
      figures.put("writes/s", Turn::perSecond);
    }
    figures.put("master's CPU, us", Turn::masterMicros);
    figures.put("client's CPU, us", Turn::clientMicros);
    try (Crowd crowd = new Crowd(threads, Thread::new)) {
      Pacer pacer = new Pacer(crowd, rate);
      Rounds.Measurement<Turn> turn = name -> turn(pacer, writes.get(name));
      Rounds.run(writes.keySet(), 2, turn);
      Rounds<Turn> rounds = Rounds.run(writes.keySet(), options.number("--rounds", 12), turn);
      figures.forEach(
          (figure, value) -> writes.keySet().forEach(c -> print(load, c, figure, rounds, value)));
    }
  }

  private static void print(
      String load,
      String client,
      String figure,
      Rounds<Turn> rounds,
      Function<Turn, Double> value) {
    System.out.printf(
        Locale.ROOT,
        "%-11s %-8s %-22s %9.2f  %-24s %s%n",
        load,
        client,
        figure,
        rounds.median(client, value),
        Turns.withInterval(rounds.ratios(client, LETTUCE, value)),
        Turns.withInterval(rounds.ratios(client, ASYNC, value)));
  }

  private Turn turn(Pacer pacer, IntConsumer write) throws InterruptedException {
    double masterBefore = masterMicros();
    long clientBefore = Crowd.cpuNanos();
    Pacer.Requests requests =
        pacer.run(
            () -> {
              write.accept(0);
              return 0;
            },
            turnMillis);
    double count = requests.count();
    return new Turn(
        count * 1e3 / requests.millis(),
        requests.percentileMillis(50),
        (masterMicros() - masterBefore) / count,
        (Crowd.cpuNanos() - clientBefore) / 1e3 / count);
  }

  private double masterMicros() {
    NodeInfo cpu = NodeInfo.parse(master.info("cpu"));
    return 1e6
        * (Double.parseDouble(cpu.field("used_cpu_sys"))
            + Double.parseDouble(cpu.field("used_cpu_user")));
  }
}
