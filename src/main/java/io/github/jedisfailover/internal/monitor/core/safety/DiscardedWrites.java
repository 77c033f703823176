package io.github.jedisfailover.internal.monitor.core.safety;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/** Estimates the writes that a former master loses when it resynchronizes from the new master. */
@NullMarked
final class DiscardedWrites {
  private DiscardedWrites() {}

  /**
   * Returns an upper bound in bytes of the replication stream, which includes the monitors' hello
   * messages. It is empty if a restart has left no replication ID to compare.
   */
  static OptionalLong of(Data old, Data master) {
    if (old.sameHistory(master)) {
      return beyond(old, master.offset());
    }
    boolean sameBranch = !master.former().isEmpty() && master.former().equals(old.former());
    return master.continues(old) || sameBranch
        ? beyond(old, master.formerUntil())
        : OptionalLong.empty();
  }

  private static OptionalLong beyond(Data old, long offset) {
    return OptionalLong.of(Math.max(0, old.offset() - offset));
  }
}
