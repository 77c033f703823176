package io.github.jedisfailover.internal.client.execution.consistency;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.NullMarked;

/**
 * Records, for one kind of {@link MasterEvents}, when each key last changed, and when each thread
 * last used the master. Keys and threads are hashed into slots, and a collision only makes a read
 * stricter than necessary. Thread-safe.
 */
@NullMarked
public final class LastWriteTimes {
  /** The time of an event that has not happened. No recorded time has this value. */
  public static final long NEVER = 0;

  private static final int SLOT_BITS = 12;
  private static final int SLOTS = 1 << SLOT_BITS;

  /** The multiplier of Fibonacci hashing: 2^32 divided by the golden ratio. */
  private static final int SPREAD = 0x9E3779B9;

  private final AtomicLongArray keys = new AtomicLongArray(SLOTS);
  private final AtomicLongArray threads = new AtomicLongArray(SLOTS);
  private final AtomicLong anything = new AtomicLong();
  private final AtomicLong lastMessage = new AtomicLong();

  /** Returns the later of two times. */
  static long later(long one, long other) {
    if (one == NEVER || other == NEVER) {
      return one == NEVER ? other : one;
    }
    return one - other > 0 ? one : other;
  }

  /** Records the end of a command that may have changed the key with this hash. */
  void changed(int key, long nanos) {
    raise(keys, slot(key), recordable(nanos));
  }

  /** Records that a thread's command at the master has ended, with or without a reply. */
  void wasAtMaster(int thread, long nanos) {
    raise(threads, slot(thread), recordable(nanos));
  }

  /** Records the end of a command that declares no keys and may have changed any. */
  void changedAnything(long nanos) {
    anything.accumulateAndGet(recordable(nanos), LastWriteTimes::later);
  }

  /** Records that a job, a lock or a message has arrived, on which any thread may act. */
  void messageReceived(long nanos) {
    lastMessage.accumulateAndGet(recordable(nanos), LastWriteTimes::later);
  }

  long lastMessage() {
    return lastMessage.get();
  }

  long lastChange(int key) {
    return keys.get(slot(key));
  }

  /** Returns the last change of any key. It is computed on demand, because it is seldom needed. */
  long lastChange() {
    long last = anything.get();
    for (int i = 0; i < SLOTS; i++) {
      last = later(last, keys.get(i));
    }
    return last;
  }

  /** Returns the time that applies to all reads of this thread, whatever their keys. */
  long seenBy(int thread) {
    return later(usedBy(thread), lastMessage.get());
  }

  /** Returns when this thread itself last used the master. */
  long usedBy(int thread) {
    return threads.get(slot(thread));
  }

  /** Merges in the times that another client of the same master has recorded. */
  void add(LastWriteTimes other) {
    for (int i = 0; i < SLOTS; i++) {
      raise(keys, i, other.keys.get(i));
      raise(threads, i, other.threads.get(i));
    }
    anything.accumulateAndGet(other.anything.get(), LastWriteTimes::later);
    lastMessage.accumulateAndGet(other.lastMessage.get(), LastWriteTimes::later);
  }

  private static void raise(AtomicLongArray all, int slot, long next) {
    long known = all.get(slot);
    while (later(known, next) != known && !all.compareAndSet(slot, known, next)) {
      known = all.get(slot);
    }
  }

  static long recordable(long nanos) {
    return nanos == NEVER ? 1 : nanos;
  }

  /** Spreads consecutive hashes, so that they do not share a cache line. */
  private static int slot(int hash) {
    return hash * SPREAD >>> Integer.SIZE - SLOT_BITS;
  }
}
