package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.Arrays;
import java.util.BitSet;

/**
 * The writes that one master accepted, after those of the timeline that it continued. A node holds
 * a timeline up to some write, so two nodes have the same writes until their timelines diverge.
 */
final class Timeline {
  private final Timeline parent;
  private final int depth;
  private final Workload workload;

  /** The number of writes before the first one of this timeline. */
  private final long begin;

  /** The number of writes before the last {@code FLUSHALL} or loss of all data; -1 without one. */
  private final long emptiedAt;

  private int[] ids = new int[0];

  /** The number of writes up to the newest one of this timeline. */
  long end;

  private Timeline(Timeline parent, long begin, long emptiedAt, Workload workload) {
    this.parent = parent;
    this.depth = parent == null ? 0 : parent.depth + 1;
    this.begin = begin;
    this.end = begin;
    this.emptiedAt = emptiedAt;
    this.workload = workload;
  }

  /** A timeline with initial writes, which precede the simulation and have the id 0. */
  static Timeline first(long writes, Workload workload) {
    Timeline first = new Timeline(null, 0, -1, workload);
    for (long i = 0; i < writes; i++) {
      first.append(0);
    }
    return first;
  }

  void append(int id) {
    int index = (int) (end - begin);
    if (index == ids.length) {
      ids = Arrays.copyOf(ids, Math.max(16, 2 * index));
    }
    ids[index] = id;
    end++;
  }

  /** Returns the timeline of a master that continues after the first {@code writes} of this one. */
  Timeline fork(long writes) {
    return new Timeline(this, writes, writes == 0 ? 0 : emptiedAt, workload);
  }

  /** Forks the timeline after {@code FLUSHALL}, which does not count as a loss of writes. */
  Timeline flushed(long writes) {
    return new Timeline(this, writes, writes, workload);
  }

  /** The number of keys that exist after {@code writes}, at the time {@code millis}. */
  long keys(long writes, long millis) {
    long from = Math.max(0, emptiedAt);
    if (workload.keys() == 0) {
      return writes - from;
    }
    int seen = 0;
    int live = 0;
    Timeline line = this;
    for (long write = writes - 1; write >= from && seen + 1 != 1 << workload.keys(); write--) {
      while (write < line.begin) {
        line = line.parent;
      }
      int id = line.ids[(int) (write - line.begin)];
      int key = 1 << workload.key(id);
      live += (seen & key) == 0 && workload.leavesKey(id, millis) ? 1 : 0;
      seen |= key;
    }
    return Math.min(live, workload.capacity()) + (emptiedAt < 0 ? workload.permanent() : 0);
  }

  /** The ids of the first {@code writes}. */
  BitSet ids(long writes) {
    BitSet all = new BitSet();
    long until = writes;
    for (Timeline line = this; line != null; line = line.parent) {
      for (long write = line.begin; write < until; write++) {
        all.set(line.ids[(int) (write - line.begin)]);
      }
      until = Math.min(until, line.begin);
    }
    return all;
  }

  /**
   * Counts the writes shared by the first {@code n} of {@code a} and the first {@code m} of {@code
   * b}.
   */
  static long common(Timeline a, long n, Timeline b, long m) {
    Timeline x = a;
    Timeline y = b;
    long inX = n;
    long inY = m;
    while (x != y) {
      if (x == null || y == null) {
        return 0;
      }
      if (x.depth >= y.depth) {
        inX = Math.min(inX, x.begin);
        x = x.parent;
      } else {
        inY = Math.min(inY, y.begin);
        y = y.parent;
      }
    }
    return x == null ? 0 : Math.min(inX, inY);
  }
}
