package io.github.jedisfailover.internal.monitor.core.safety;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/** What only an old master has is gone when it copies the new one. */
@NullMarked
final class DiscardedWrites {
  private DiscardedWrites() {}

  /**
   * Bytes of the replication stream, at most: hellos of the monitors are part of it. Empty if a
   * restart has left no history to compare.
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
