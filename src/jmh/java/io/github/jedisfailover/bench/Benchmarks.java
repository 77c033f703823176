package io.github.jedisfailover.bench;

import io.github.jedisfailover.comparison.ReadmeSettings;
import io.github.jedisfailover.testing.RedisServers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * Measures plain Jedis and this client against a master with two replicas and prints the ratios.
 * All clients live in the same JVM and take turns every 200 ms: what the machine does to one it
 * does to the others, and only neighbours in time are compared. Options: {@code --forks N} (JVMs,
 * default 3), {@code --rounds N} (of six turns each, default 20), {@code --only NAMES} (some of
 * get, set, pipeline, pipelines, callers, cache, frozen). Then {@link PipelineCost}, {@link
 * ManyCallers}, {@link CacheCost} and {@link FrozenMaster} run, with their own options.
 */
public final class Benchmarks {
  private static final List<String> COMMANDS = List.of("get", "set", "pipeline");
  private static final List<String> ALL =
      List.of("get", "set", "pipeline", "pipelines", "callers", "cache", "frozen");
  private static final List<Integer> THREADS = List.of(1, 8);
  private static final int TURN_MILLIS = 200;
  private static final int WARM_UP_TURNS = 4 * Turns.ROUND;

  private final int forks;
  private final int rounds;

  private final List<String> commands;

  private Benchmarks(int forks, int rounds, List<String> commands) {
    this.forks = forks;
    this.rounds = rounds;
    this.commands = commands;
  }

  private record Case(String command, int threads) {
    @Override
    public String toString() {
      return command.toUpperCase(Locale.ROOT) + ", " + threads + " threads";
    }
  }

  public static void main(String[] args) throws RunnerException, InterruptedException, IOException {
    int forks = Integer.parseInt(option(args, "--forks").orElse("3"));
    int rounds = Integer.parseInt(option(args, "--rounds").orElse("20"));
    List<String> only = option(args, "--only").map(names -> List.of(names.split(","))).orElse(ALL);
    if (!ALL.containsAll(only)) {
      throw new IllegalArgumentException("--only takes some of " + ALL + ", but found " + only);
    }
    List<String> commands = only.stream().filter(COMMANDS::contains).toList();
    if (!commands.isEmpty()) {
      new Benchmarks(forks, rounds, commands).run();
    }
    if (only.contains("pipelines")) {
      fork(PipelineCost.class, args);
    }
    if (only.contains("callers")) {
      ManyCallers.main(args);
    }
    if (only.contains("cache")) {
      CacheLauncher.run(args);
    }
    if (only.contains("frozen")) {
      fork(FrozenMaster.class, args);
    }
  }

  /** Runs a benchmark in its own JVM, so that the others do not influence how it is compiled. */
  static void fork(Class<?> benchmark, String[] args, String... jvmOptions)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of(jvmOptions));
    command.addAll(
        List.of(
            "-Xms512m",
            "-Xmx512m",
            "-classpath",
            System.getProperty("java.class.path"),
            benchmark.getName()));
    command.addAll(List.of(args));
    int status = new ProcessBuilder(command).inheritIO().start().waitFor();
    if (status != 0) {
      throw new IllegalStateException(
          benchmark.getSimpleName() + " failed with exit status " + status);
    }
  }

  static Optional<String> option(String[] args, String name) {
    for (int i = 0; i + 1 < args.length; i++) {
      if (args[i].equals(name)) {
        return Optional.of(args[i + 1]);
      }
    }
    return Optional.empty();
  }

  private void run() throws RunnerException {
    try (RedisServers servers = RedisServers.open()) {
      String nodes = Variant.nodes(servers.group(ReadmeSettings.REPLICAS));
      System.out.printf(
          "redis-server %s, Java %s, %d processors, %d JVMs, %d rounds of %d turns of %d ms each%n%n",
          servers.binary().version(),
          System.getProperty("java.version"),
          Runtime.getRuntime().availableProcessors(),
          forks,
          rounds,
          Turns.ROUND,
          TURN_MILLIS);
      System.out.printf(
          "%-19s %10s   %-26s %-26s %10s %8s %8s%n",
          "median",
          "raw ops/s",
          "ours / raw [95 %]",
          "pair / raw [95 %]",
          "raw bytes",
          "ours",
          "pair");
      StringBuilder table = new StringBuilder("\n| Workload |");
      commands.forEach(command -> table.append(" `" + command.toUpperCase(Locale.ROOT) + "` |"));
      table.append("\n|---|").append("--:|".repeat(commands.size()));
      for (int threads : THREADS) {
        table.append(threads == 1 ? "\n| 1 thread |" : "\n| " + threads + " threads |");
        for (String command : commands) {
          Case what = new Case(command, threads);
          List<Turns> turns = measure(what, nodes);
          print(what, turns);
          table.append(Turns.cell(turns));
        }
      }
      System.out.println(table);
    }
  }

  private List<Turns> measure(Case what, String nodes) throws RunnerException {
    Options options =
        new OptionsBuilder()
            .include(Commands.class.getName() + "\\." + what.command() + "$")
            .threads(what.threads())
            .forks(forks)
            .warmupIterations(WARM_UP_TURNS)
            .warmupTime(TimeValue.milliseconds(TURN_MILLIS))
            .measurementIterations(rounds * Turns.ROUND)
            .measurementTime(TimeValue.milliseconds(TURN_MILLIS))
            .addProfiler(GCProfiler.class)
            .jvmArgsAppend("-Xms512m", "-Xmx512m", "-D" + Variant.NODES + "=" + nodes)
            .verbosity(VerboseMode.SILENT)
            .shouldFailOnError(true)
            .build();
    List<Turns> all = new ArrayList<>();
    for (BenchmarkResult fork : new Runner(options).runSingle().getBenchmarkResults()) {
      Turns turns = new Turns();
      for (IterationResult turn : fork.getIterationResults()) {
        turns.add(turn.getPrimaryResult().getScore(), bytes(turn.getSecondaryResults()));
      }
      all.add(turns);
    }
    return all;
  }

  @SuppressWarnings("rawtypes") // JMH's own signature
  private static double bytes(Map<String, Result> secondary) {
    return secondary.entrySet().stream()
        .filter(e -> e.getKey().endsWith("gc.alloc.rate.norm"))
        .mapToDouble(e -> e.getValue().getScore())
        .findFirst()
        .orElse(Double.NaN);
  }

  private static void print(Case what, List<Turns> forks) {
    double raw = Turns.median(Turns.bytes(forks, Client.RAW));
    System.out.printf(
        "%-19s %,10.0f   %-26s %-26s %10.0f %+8.0f %+8.0f%n",
        what,
        Turns.median(Turns.speeds(forks, Client.RAW)),
        Turns.withInterval(Turns.ratios(forks, Client.OURS)),
        Turns.withInterval(Turns.ratios(forks, Client.PAIR)),
        raw,
        Turns.median(Turns.bytes(forks, Client.OURS)) - raw,
        Turns.median(Turns.bytes(forks, Client.PAIR)) - raw);
  }
}
