package io.github.jedisfailover.internal.discovery.observer;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Remembers the last node that did not respond, and why, for messages. Thread-safe. */
@NullMarked
final class LastUnreachableNode {
  /**
   * An older failure is ignored. While calls wait for a node, it is queried more often than this.
   */
  private static final long FRESH_MILLIS = 5_000;

  private final MonotonicClock clock;
  private volatile @Nullable Failure last;

  private record Failure(NodeAddress node, String reason, long atMillis) {}

  LastUnreachableNode(MonotonicClock clock) {
    this.clock = clock;
  }

  /**
   * @param reason empty if it is not known
   */
  void remember(NodeAddress node, String reason) {
    last = new Failure(node, reason, clock.millis());
  }

  /** A text that follows the node's address in a message; empty unless it has failed recently. */
  String describe(NodeAddress node) {
    Failure failure = last;
    if (failure == null
        || !failure.node().equals(node)
        || clock.millis() - failure.atMillis() > FRESH_MILLIS) {
      return "";
    }
    return "does not answer" + (failure.reason().isEmpty() ? "" : " (" + failure.reason() + ")");
  }
}
