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
 * Records the server and time of each acknowledged write and each fault, to find lost writes that
 * no fault explains. This class is thread-safe.
 */
final class ChaosLedger {
  /** The maximum age of a write that has not been replicated yet. */
  private static final long LAG_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The reasons why a write may be lost under asynchronous replication. */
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
   * @param servers the servers that may have accepted the write
   */
  record Write(String element, Set<String> servers, long endNanos) {}

  /** A fault lasts from {@code beginNanos} until another node becomes the master. */
  private record Fault(Cause cause, String server, long beginNanos) {}

  private final Queue<Write> acknowledged = new ConcurrentLinkedQueue<>();
  private final Queue<Fault> faults = new ConcurrentLinkedQueue<>();

  /**
   * @param before the master when the write was sent
   * @param after the master when the write was acknowledged
   */
  void acknowledged(String element, String before, String after) {
    Set<String> servers = before.equals(after) ? Set.of(after) : Set.of(before, after);
    acknowledged.add(new Write(element, servers, System.nanoTime()));
  }

  void recordFault(Cause cause, String server) {
    faults.add(new Fault(cause, server, System.nanoTime()));
  }

  long count() {
    return acknowledged.size();
  }

  /** Returns the lost writes by cause, and starts a new round. */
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
