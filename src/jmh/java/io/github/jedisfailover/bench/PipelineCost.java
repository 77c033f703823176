package io.github.jedisfailover.bench;

import io.github.jedisfailover.comparison.ReadmeSettings;
import io.github.jedisfailover.testing.RedisServers;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;

/**
 * Compares pipelines with those of plain Jedis, on one thread and in turns of 10 ms. Every reply is
 * checked. Options: {@code --sizes 1,10,100,1000}, where 1 means a command without a pipeline,
 * {@code --commands get,set} and {@code --seconds N} for each row (default 4).
 */
public final class PipelineCost {
  private static final long TURN_NANOS = 10_000_000;
  private static final double WARM_UP_SECONDS = 1.5;
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final Variant variant;
  private final Keys keys = new Keys();
  private final boolean writes;
  private final int size;

  private record Measurement(List<Turns> speed, List<Turns> cpuNanos) {}

  private PipelineCost(Variant variant, boolean writes, int size) {
    this.variant = variant;
    this.writes = writes;
    this.size = size;
  }

  public static void main(String[] args) {
    double seconds = Double.parseDouble(Benchmarks.option(args, "--seconds").orElse("4"));
    Variant variant = new Variant();
    List<PipelineCost> rows = new ArrayList<>();
    for (String command : Benchmarks.option(args, "--commands").orElse("get,set").split(",")) {
      for (String size : Benchmarks.option(args, "--sizes").orElse("1,10,100,1000").split(",")) {
        rows.add(new PipelineCost(variant, command.equals("set"), Integer.parseInt(size)));
      }
    }
    try (RedisServers servers = RedisServers.open()) {
      System.setProperty(Variant.NODES, Variant.nodes(servers.group(ReadmeSettings.REPLICAS)));
      variant.open();
      try {
        rows.forEach(row -> row.measure(WARM_UP_SECONDS));
        System.out.printf(
            "%nPipelines: redis-server %s, Java %s%n%-8s %14s   %-24s %-24s %s%n",
            servers.binary().version(),
            Runtime.version(),
            "median",
            "raw commands/s",
            "ours / raw [95 %]",
            "pair / raw [95 %]",
            "CPU ns/command: raw, ours, pair");
        Map<Integer, String> cells = new TreeMap<>();
        for (PipelineCost row : rows) {
          Measurement result = row.measure(seconds);
          row.print(result);
          cells.merge(row.size, Turns.cell(result.speed()), String::concat);
        }
        System.out.println();
        cells.remove(1);
        cells.forEach((size, text) -> System.out.printf("| Pipeline of %,d |%s%n", size, text));
      } finally {
        variant.close();
      }
    }
  }

  private Measurement measure(double seconds) {
    Turns speed = new Turns();
    Turns cpu = new Turns();
    long turns = Turns.ROUND * (long) Math.ceil(seconds * 1e9 / TURN_NANOS / Turns.ROUND);
    for (long turn = 0; turn < turns; turn++) {
      variant.nextTurn();
      long cpuStart = THREADS.getCurrentThreadCpuTime();
      long start = System.nanoTime();
      double commands = 0;
      long elapsed = 0;
      while (elapsed < TURN_NANOS) {
        run(variant.client());
        commands += size;
        elapsed = System.nanoTime() - start;
      }
      speed.add(commands * 1e9 / elapsed, Double.NaN);
      cpu.add((THREADS.getCurrentThreadCpuTime() - cpuStart) / commands, Double.NaN);
    }
    return new Measurement(List.of(speed), List.of(cpu));
  }

  private void run(UnifiedJedis client) {
    if (size == 1) {
      check(writes ? client.set(keys.next(), Keys.VALUE) : client.get(keys.next()));
      return;
    }
    List<Response<String>> replies = new ArrayList<>(size);
    try (AbstractPipeline pipeline = client.pipelined()) {
      for (int i = 0; i < size; i++) {
        replies.add(writes ? pipeline.set(keys.next(), Keys.VALUE) : pipeline.get(keys.next()));
      }
    }
    for (Response<String> reply : replies) {
      check(reply.get());
    }
  }

  private void check(String reply) {
    if (!(writes ? "OK" : Keys.VALUE).equals(reply)) {
      throw new IllegalStateException("Unexpected reply: " + reply);
    }
  }

  private void print(Measurement result) {
    System.out.printf(
        "%s %4d %,14.0f   %-24s %-24s %,.0f  %,.0f  %,.0f%n",
        writes ? "SET" : "GET",
        size,
        Turns.median(Turns.speeds(result.speed(), Client.RAW)),
        Turns.withInterval(Turns.ratios(result.speed(), Client.OURS)),
        Turns.withInterval(Turns.ratios(result.speed(), Client.PAIR)),
        Turns.median(Turns.speeds(result.cpuNanos(), Client.RAW)),
        Turns.median(Turns.speeds(result.cpuNanos(), Client.OURS)),
        Turns.median(Turns.speeds(result.cpuNanos(), Client.PAIR)));
  }
}
