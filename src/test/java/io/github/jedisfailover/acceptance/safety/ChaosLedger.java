package io.github.jedisfailover.acceptance.safety;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * What was acknowledged, by whom and when, and what befell that server: each write that is lost has
 * a cause, or is one too many. Thread-safe.
 */
final class ChaosLedger {
  /** What replicas have not copied yet is younger than this. */
  private static final long LAG_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Why a write may be lost where the master waits for no replica's word. */
  enum Cause {
    KILLED("a killed master had not copied it"),
    CUT_OFF("a master that was cut off or stood still took it before it was replaced"),
    NONE("nothing explains it");

    final String text;

    Cause(String text) {
      this.text = text;
    }
  }

  /**
   * @param servers one of them took it
   */
  record Write(String element, Set<String> servers, long endNanos) {}

  /** From its begin on, until somebody else is the master. */
  private record Fault(Cause cause, String server, long beginNanos) {}

  private final Queue<Write> acknowledged = new ConcurrentLinkedQueue<>();
  private final Queue<Fault> faults = new ConcurrentLinkedQueue<>();

  /**
   * @param before the master when it was sent
   * @param after the master when it was answered
   */
  void acknowledged(String element, String before, String after) {
    Set<String> servers = before.equals(after) ? Set.of(after) : Set.of(before, after);
    acknowledged.add(new Write(element, servers, System.nanoTime()));
  }

  void befalls(Cause cause, String server) {
    faults.add(new Fault(cause, server, System.nanoTime()));
  }

  long count() {
    return acknowledged.size();
  }

  /** How many were lost, by cause; a new round begins. */
  Map<Cause, List<Write>> settle(Set<String> kept) {
    Map<Cause, List<Write>> lost = new EnumMap<>(Cause.class);
    for (Write write : acknowledged) {
      if (!kept.contains(write.element())) {
        lost.computeIfAbsent(cause(write), any -> new ArrayList<>()).add(write);
      }
    }
    acknowledged.clear();
    faults.clear();
    return lost;
  }

  private Cause cause(Write write) {
    return faults.stream()
        .filter(f -> write.servers().contains(f.server()))
        .filter(f -> write.endNanos() - f.beginNanos() > -LAG_NANOS)
        .map(Fault::cause)
        .min(Enum::compareTo)
        .orElse(Cause.NONE);
  }
}
