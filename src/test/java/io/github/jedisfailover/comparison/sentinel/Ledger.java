package io.github.jedisfailover.comparison.sentinel;

import io.github.jedisfailover.comparison.sentinel.Workload.Write;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Records the last acknowledged write of each key, and counts the writes that a data set lacks. A
 * deleted key that exists again is a lost write. If both the creation and the deletion of a key are
 * lost, the data set is correct and nothing is counted. Thread-safe.
 */
final class Ledger {
  private final boolean cache;
  private final Map<String, Entry> entries = new HashMap<>();
  private int missingWhenDeleted;

  /** A write, and the {@link System#nanoTime()} at which it was sent. */
  private record Entry(Write write, long sentAt) {
    boolean mayHaveExpired(long now) {
      return write.expires() && now - sentAt >= Workload.TIME_TO_LIVE.toNanos();
    }
  }

  /**
   * Creates an empty ledger.
   *
   * @param cache whether keys may be missing, so that only outdated values count as lost writes
   */
  Ledger(boolean cache) {
    this.cache = cache;
  }

  synchronized void acknowledged(Write write, long sentAt) {
    entries.put(write.key(), new Entry(write, sentAt));
  }

  /** Records a write that failed. It may have been executed, so the key's state is unknown. */
  synchronized void failed(Write write) {
    entries.remove(write.key());
  }

  /** Records that a deletion did not find its key. Call this before acknowledging the deletion. */
  synchronized void notFound(String key) {
    Entry entry = entries.get(key);
    if (!cache && entry != null && !entry.write().deletes()) {
      missingWhenDeleted++;
    }
  }

  /** Records an acknowledged {@code FLUSHALL}. */
  synchronized void flushed() {
    entries.replaceAll((key, entry) -> new Entry(Write.delete(key), entry.sentAt()));
  }

  synchronized List<String> keys() {
    return List.copyOf(entries.keySet());
  }

  /**
   * Counts the lost writes.
   *
   * @param data the values that a server has for {@link #keys()}
   * @param now a {@link System#nanoTime()} after the values were read
   */
  synchronized int lostIn(Map<String, String> data, long now) {
    int lost = missingWhenDeleted;
    for (Entry entry : entries.values()) {
      String found = data.get(entry.write().key());
      boolean mayBeMissing = found == null && (cache || entry.mayHaveExpired(now));
      if (!mayBeMissing && !Objects.equals(found, entry.write().value())) {
        lost++;
      }
    }
    return lost;
  }
}
