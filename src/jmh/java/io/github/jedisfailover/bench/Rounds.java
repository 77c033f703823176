package io.github.jedisfailover.bench;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** The measurements of several clients, each of which had one turn in each round. */
record Rounds<T>(Map<String, List<T>> turns) {
  /** Measures one turn of a client. */
  interface Measurement<T> {
    T turn(String client) throws InterruptedException;
  }

  /** Saturates each client in its turns. */
  static Rounds<Crowd.Turn> run(
      Crowd crowd, Map<String, IntConsumer> calls, int rounds, int turnMillis)
      throws InterruptedException {
    return run(calls.keySet(), rounds, name -> crowd.turn(calls.get(name), turnMillis));
  }

  /** Rotates the order after each round, and reverses it after each full rotation. */
  static <T> Rounds<T> run(Collection<String> clients, int rounds, Measurement<T> measurement)
      throws InterruptedException {
    Map<String, List<T>> turns = new LinkedHashMap<>();
    List<String> order = new ArrayList<>(clients);
    for (int round = 1; round <= rounds; round++) {
      for (String name : order) {
        turns.computeIfAbsent(name, any -> new ArrayList<>()).add(measurement.turn(name));
      }
      Collections.rotate(order, 1);
      if (round % order.size() == 0) {
        Collections.reverse(order);
      }
    }
    return new Rounds<>(turns);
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

  List<Double> of(String client, Function<T, Double> measurement) {
    return turns.get(client).stream().map(measurement).toList();
  }

  double median(String client, Function<T, Double> measurement) {
    return Turns.median(of(client, measurement));
  }

  /** Returns the ratio of two clients' measurements in each round. */
  List<Double> ratios(String client, String baseline, Function<T, Double> measurement) {
    List<Double> own = of(client, measurement);
    List<Double> other = of(baseline, measurement);
    return IntStream.range(0, own.size()).mapToObj(i -> own.get(i) / other.get(i)).toList();
  }
}
