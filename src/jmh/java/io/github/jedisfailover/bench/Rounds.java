package io.github.jedisfailover.bench;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** The measurements of several clients, each of which had one turn in each round. */
record Rounds(Map<String, List<Crowd.Turn>> turns) {
  /** Rotates the order after each round, and reverses it after each full rotation. */
  static Rounds run(Crowd crowd, Map<String, IntConsumer> calls, int rounds, int turnMillis)
      throws InterruptedException {
    Map<String, List<Crowd.Turn>> turns = new LinkedHashMap<>();
    List<String> order = new ArrayList<>(calls.keySet());
    for (int round = 1; round <= rounds; round++) {
      for (String name : order) {
        turns
            .computeIfAbsent(name, any -> new ArrayList<>())
            .add(crowd.turn(calls.get(name), turnMillis));
      }
      Collections.rotate(order, 1);
      if (round % order.size() == 0) {
        Collections.reverse(order);
      }
    }
    return new Rounds(turns);
  }

  /** Hundreds of callers starve the JIT compiler, so it gets time to finish after each round. */
  static void warmUp(Crowd crowd, Map<String, IntConsumer> calls, int rounds, int turnMillis)
      throws InterruptedException {
    CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
    for (int round = 0; round < rounds; round++) {
      run(crowd, calls, 1, turnMillis);
      long before;
      do {
        before = compiler.getTotalCompilationTime();
        Thread.sleep(500);
      } while (compiler.getTotalCompilationTime() - before > 50);
    }
  }

  List<Double> of(String client, Function<Crowd.Turn, Double> measurement) {
    return turns.get(client).stream().map(measurement).toList();
  }

  double median(String client, Function<Crowd.Turn, Double> measurement) {
    return Turns.median(of(client, measurement));
  }

  /** Returns the relative throughput in each round. */
  List<Double> ratios(String client, String baseline) {
    List<Double> own = of(client, Crowd.Turn::perSecond);
    List<Double> other = of(baseline, Crowd.Turn::perSecond);
    return IntStream.range(0, own.size()).mapToObj(i -> own.get(i) / other.get(i)).toList();
  }
}
