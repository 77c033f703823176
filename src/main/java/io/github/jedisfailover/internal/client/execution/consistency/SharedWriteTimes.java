package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.topology.NodeAddress;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * The memories of all clients of this JVM, by the master that they follow: what one has written the
 * others' reads see. Two groups that have had the same address one after the other may share one,
 * which only makes them a little more careful. Thread-safe.
 */
@NullMarked
final class SharedWriteTimes {
  private static final Map<NodeAddress, WeakReference<LastWriteTimes>> BY_MASTER =
      new ConcurrentHashMap<>();

  private SharedWriteTimes() {}

  /**
   * @param own used if nobody has followed this master yet
   */
  static LastWriteTimes of(NodeAddress master, LastWriteTimes own) {
    BY_MASTER.values().removeIf(known -> known.get() == null);
    while (true) {
      LastWriteTimes known =
          BY_MASTER
              .compute(
                  master,
                  (a, now) -> now == null || now.get() == null ? new WeakReference<>(own) : now)
              .get();
      if (known != null) {
        return known;
      }
    }
  }
}
