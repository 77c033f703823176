package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.List;
import java.util.Random;

/**
 * What the application does with its keys. Each write has an id, which determines its key and
 * whether it sets that key, sets it with a time to live, or deletes it.
 *
 * @param keys the number of keys that writes choose from; 0 if each write adds a new key
 * @param permanent keys that are written first and never change
 * @param deletePercent the share of writes that delete their key
 * @param ttlPercent the share of the other writes whose key expires
 * @param capacity the most keys that fit; the least recently written ones are evicted
 */
record Workload(int keys, int permanent, int deletePercent, int ttlPercent, int capacity) {
  static final Workload GROWING = new Workload(0, 0, 0, 0, 0);

  /** Write IDs increase with time, by this amount per second. */
  static final int IDS_PER_SECOND = 80;

  private static final int TTL_MILLIS = 2_000;

  private static final List<Workload> ALL =
      List.of(
          GROWING,
          new Workload(1, 0, 50, 0, 1), // a queue that is often drained
          new Workload(4, 0, 0, 100, 4), // sessions, which all expire during an outage
          new Workload(3, 0, 40, 30, 3),
          new Workload(16, 0, 10, 10, 4), // a cache that evicts
          new Workload(16, 50, 30, 20, 16));

  static Workload any(Random dice) {
    return ALL.get(dice.nextInt(ALL.size()));
  }

  int key(int id) {
    return hash(id, 1) % keys;
  }

  /** Whether this write's key exists at the simulated time {@code millis}. */
  boolean leavesKey(int id, long millis) {
    boolean expires = hash(id, 3) % 100 < ttlPercent;
    boolean expired = expires && millis > id * 1_000L / IDS_PER_SECOND + TTL_MILLIS;
    return hash(id, 2) % 100 >= deletePercent && !expired;
  }

  private static int hash(int id, int purpose) {
    long mixed = (id * 4L + purpose) * 0x9E3779B97F4A7C15L;
    return (int) ((mixed ^ mixed >>> 29) * 0xBF58476D1CE4E5B9L >>> 40);
  }
}
