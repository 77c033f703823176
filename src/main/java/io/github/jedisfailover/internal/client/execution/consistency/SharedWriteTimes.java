package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.topology.NodeAddress;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * Shares the {@link MasterEvents} among all clients in this JVM that use the same master, so that
 * each client reads the writes of the others. Two groups that use one address in succession may
 * share an instance, which only makes their reads stricter. Thread-safe.
 */
@NullMarked
final class SharedWriteTimes {
  private static final Map<NodeAddress, WeakReference<MasterEvents>> BY_MASTER =
      new ConcurrentHashMap<>();

  private SharedWriteTimes() {}

  /**
   * @param own becomes the shared instance if this master has none yet
   */
  static MasterEvents of(NodeAddress master, MasterEvents own) {
    BY_MASTER.values().removeIf(known -> known.get() == null);
    while (true) {
      MasterEvents known =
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
