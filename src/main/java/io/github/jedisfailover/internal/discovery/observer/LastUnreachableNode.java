package io.github.jedisfailover.internal.discovery.observer;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;

/** Which node did not answer last, and why; for people. Thread-safe. */
@NullMarked
final class LastUnreachableNode {
  /** While callers wait it is asked more often. */
  private static final long FRESH_MILLIS = 5_000;

  private final MonotonicClock clock;
  private volatile Silence last;

  private record Silence(NodeAddress node, String reason, long atMillis) {}

  LastUnreachableNode(MonotonicClock clock) {
    this.clock = clock;
  }

  /**
   * @param reason empty if it is not known
   */
  void of(NodeAddress node, String reason) {
    last = new Silence(node, reason, clock.millis());
  }

  /** In words that follow the node's address; empty if it was not silent just now. */
  String told(NodeAddress node) {
    Silence now = last;
    if (now == null || !now.node().equals(node) || clock.millis() - now.atMillis() > FRESH_MILLIS) {
      return "";
    }
    return "does not answer" + (now.reason().isEmpty() ? "" : " (" + now.reason() + ")");
  }
}
