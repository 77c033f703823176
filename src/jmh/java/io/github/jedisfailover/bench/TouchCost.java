package io.github.jedisfailover.bench;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import redis.clients.jedis.AbstractPipeline;

/**
 * Measures what {@code touchKeys} costs: the read throughput, and the master's CPU time per read.
 * Three clients take turns, so that a change of the machine's speed affects all of them.
 */
public final class TouchCost {
  private static final String VALUE = "v".repeat(100);

  /** The last batch of a turn is sent within this time. */
  private static final int LAST_BATCH_MILLIS = 1_050;

  /** A single hit of the cache is too short for {@link Crowd} to count. */
  private static final int HITS_PER_CALL = 100;

  private enum Reader {
    WITHOUT_TOUCH,
    WITH_TOUCH,
    AT_MASTER
  }

  private enum Workload {
    THOUSAND("1,000 keys", 1_000),
    MILLION("1,000,000 keys", 1_000_000),
    CACHED("cache hits", 1_000);

    final String title;
    final int keys;

    Workload(String title, int keys) {
      this.title = title;
      this.keys = keys;
    }
  }

  private record Turn(double perSecond, double masterMicros, double masterShare, long touches) {}

  private final RedisGroup group;
  private final RedisNode master;
  private final Crowd crowd;
  private final int millis;
  private final String[] keys = new String[Workload.MILLION.keys];

  private TouchCost(RedisGroup group, Crowd crowd, int millis) {
    this.group = group;
    this.master = group.master();
    this.crowd = crowd;
    this.millis = millis;
  }

  public static void main(String[] arguments) throws InterruptedException {
    Options options =
        Options.parse(arguments, "--rounds", "--millis", "--threads", "--policy", "--workloads");
    String policy = options.list("--policy", "allkeys-lru").get(0);
    int threads = options.number("--threads", 8);
    try (RedisServers servers = RedisServers.open();
        Crowd crowd = new Crowd(threads, Thread::new)) {
      TouchCost bench = new TouchCost(servers.group(2), crowd, options.number("--millis", 2_000));
      bench.populate(policy);
      System.out.printf(
          "%s %s, %s, %d threads; medians of the rounds, ratios with a 95 %% interval%n",
          servers.binary().serverName(), servers.binary().version(), policy, threads);
      for (String name : options.list("--workloads", "thousand,million,cached")) {
        bench.run(Workload.valueOf(name.toUpperCase(Locale.ROOT)), options.number("--rounds", 11));
      }
    }
  }

  private void populate(String policy) {
    for (RedisNode node : group.nodes()) {
      node.command("CONFIG", "SET", "maxmemory", "1gb");
      node.command("CONFIG", "SET", "maxmemory-policy", policy);
      node.command("CONFIG", "SET", "appendonly", "no");
      node.command("CONFIG", "SET", "save", "");
    }
    try (RedisFailoverClient redis = client(Reader.AT_MASTER, Workload.MILLION);
        AbstractPipeline pipeline = redis.pipelined()) {
      for (int i = 0; i < keys.length; i++) {
        keys[i] = "key:" + i;
        pipeline.set(keys[i], VALUE);
        if (i % 1_000 == 0) {
          pipeline.sync();
        }
      }
    }
    group.awaitReplicated();
  }

  private RedisFailoverClient client(Reader reader, Workload workload) {
    boolean cached = workload == Workload.CACHED && reader != Reader.AT_MASTER;
    return RedisFailoverClient.builder()
        .nodes(group.addresses())
        .touchKeys(reader == Reader.WITH_TOUCH)
        .settings(
            Map.of(
                "staticNodes",
                "true",
                "readFrom",
                reader == Reader.AT_MASTER ? "master" : "replica-preferred",
                "cache.enabled",
                Boolean.toString(cached)))
        .build();
  }

  private void run(Workload workload, int rounds) throws InterruptedException {
    Map<Reader, RedisFailoverClient> clients = new EnumMap<>(Reader.class);
    Map<Reader, List<Turn>> turns = new EnumMap<>(Reader.class);
    List<Reader> order = new ArrayList<>(List.of(Reader.values()));
    try {
      order.forEach(reader -> clients.put(reader, client(reader, workload)));
      for (int round = -3; round < rounds; round++) { // The first rounds warm the JVM up.
        for (Reader reader : order) {
          Turn turn = turn(clients.get(reader), workload);
          if (round >= 0) {
            turns.computeIfAbsent(reader, any -> new ArrayList<>()).add(turn);
          }
        }
        Collections.rotate(order, 1);
      }
    } finally {
      clients.values().forEach(RedisFailoverClient::close);
    }
    report(workload, turns);
  }

  private Turn turn(RedisFailoverClient redis, Workload workload) throws InterruptedException {
    int readsPerCall = redis.getCache() == null ? 1 : HITS_PER_CALL;
    LongAdder reads = new LongAdder();
    long touches = master.calls("touch");
    double cpu = masterSeconds();
    double callsPerSecond =
        crowd
            .turn(
                caller -> {
                  for (int i = 0; i < readsPerCall; i++) {
                    String key = keys[ThreadLocalRandom.current().nextInt(workload.keys)];
                    if (!VALUE.equals(redis.get(key))) {
                      throw new IllegalStateException(key + " has a wrong value");
                    }
                  }
                  reads.add(readsPerCall);
                },
                millis)
            .perSecond();
    Thread.sleep(LAST_BATCH_MILLIS);
    double micros = (masterSeconds() - cpu) * 1e6 / reads.sum();
    double perSecond = callsPerSecond * readsPerCall;
    return new Turn(perSecond, micros, micros * perSecond / 1e6, master.calls("touch") - touches);
  }

  private double masterSeconds() {
    Map<String, String> cpu = master.info("cpu");
    return Double.parseDouble(cpu.get("used_cpu_sys"))
        + Double.parseDouble(cpu.get("used_cpu_user"));
  }

  private static void report(Workload workload, Map<Reader, List<Turn>> turns) {
    System.out.printf(
        "%n%-16s %12s %20s %16s%n", workload.title, "reads/s", "master CPU us/read", "% of a core");
    turns.forEach(
        (reader, own) -> {
          if (own.stream().anyMatch(turn -> turn.touches() > 0 != (reader == Reader.WITH_TOUCH))) {
            throw new IllegalStateException("The result is not valid: " + reader + " had " + own);
          }
          System.out.printf(
              Locale.ROOT,
              "%-16s %,12.0f %20.4f %16.2f%n",
              reader.name().toLowerCase(Locale.ROOT).replace('_', ' '),
              Turns.median(own.stream().map(Turn::perSecond).toList()),
              Turns.median(own.stream().map(Turn::masterMicros).toList()),
              100 * Turns.median(own.stream().map(Turn::masterShare).toList()));
        });
    System.out.printf(
        "throughput, with / without touch:   %s%nmaster CPU, with touch / at master: %s%n",
        ratio(turns, Reader.WITHOUT_TOUCH, Turn::perSecond),
        ratio(turns, Reader.AT_MASTER, Turn::masterMicros));
  }

  private static String ratio(
      Map<Reader, List<Turn>> turns, Reader baseline, ToDoubleFunction<Turn> value) {
    List<Turn> own = turns.get(Reader.WITH_TOUCH);
    List<Turn> other = turns.get(baseline);
    return Turns.withInterval(
        IntStream.range(0, own.size())
            .mapToObj(i -> value.applyAsDouble(own.get(i)) / value.applyAsDouble(other.get(i)))
            .toList());
  }
}
