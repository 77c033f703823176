package io.github.jedisfailover.internal.client.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.github.jedisfailover.internal.client.cache.CacheCounters.Count;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Holds the entries within the limits, and finds them by request and by Redis key. Only this class
 * uses Caffeine. Thread-safe: a lookup takes no lock, and changes run one at a time.
 */
@NullMarked
final class EntryStore {
  /** Caffeine's weights are ints. */
  private static final int MAX_WEIGHT = 1 << 30;

  /** One reply may use this fraction of the memory, so that it cannot displace all others. */
  private static final int LARGEST_SHARE = 8;

  /**
   * This fraction is left for the hash tables, which keep their size when entries are removed, and
   * for the space that the garbage collector leaves between large arrays.
   */
  private static final int RESERVE_SHARE = 8;

  private final CacheCounters counters;
  private final long largestBytes;
  private final Cache<RequestKey, Entry> entries;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<RequestKey, Entry> loading = new ConcurrentHashMap<>();
  private final Map<ByteBuffer, Set<Entry>> byRedisKey = new HashMap<>();

  /** Caffeine reports evictions under its own lock, so its listener must not take ours. */
  private final Queue<Entry> evicted = new ConcurrentLinkedQueue<>();

  private long bytes;

  /** Caffeine has only one limit, so each entry weighs at least its share of {@code maxBytes}. */
  EntryStore(int maxSize, long maxBytes, CacheCounters counters) {
    this.counters = counters;
    largestBytes = Math.min(MAX_WEIGHT, maxBytes / LARGEST_SHARE);
    long usable = maxBytes - maxBytes / RESERVE_SHARE;
    long share = Math.min(MAX_WEIGHT, usable / maxSize);
    entries =
        Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumWeight(share < Entry.MIN_BYTES ? usable : share * maxSize)
            .weigher((RequestKey request, Entry entry) -> (int) Math.max(share, entry.bytes))
            .evictionListener((request, entry, cause) -> evicted.add(Objects.requireNonNull(entry)))
            .build();
  }

  /** Returns how large the reply to this read may be. */
  long maxReplyBytes(Entry load) {
    return largestBytes - load.bytes;
  }

  /** Returns the entry unless it is loading. */
  @Nullable Entry get(RequestKey request) {
    return entries.getIfPresent(request);
  }

  /**
   * Returns the entry, even if it is loading. Without the lock, it can miss one that is just being
   * stored.
   */
  @Nullable Entry find(RequestKey request) {
    Entry load = loading.get(request);
    return load != null ? load : entries.policy().getIfPresentQuietly(request);
  }

  /** Returns the existing entry if it is usable. Otherwise the new one replaces it. */
  Entry begin(Entry load, Predicate<Entry> isUsable) {
    return locked(
        () -> {
          Entry existing = find(load.request);
          if (existing != null && isUsable.test(existing)) {
            return existing;
          } else if (existing != null) {
            remove(existing);
          }
          loading.put(load.request, load);
          index(load);
          return load;
        });
  }

  /**
   * Stores the reply unless the entry was invalidated meanwhile.
   *
   * @param reply null if the read has failed
   */
  void finish(Entry load, @Nullable CachedReply reply) {
    lock.lock();
    try {
      if (loading.remove(load.request, load)) {
        unindex(load);
        if (reply != null && reply.isShared()) {
          put(new Entry(load, reply, load.bytes + reply.bytes()));
          counters.add(Count.LOADS, 1);
        } else if (reply != null && load.bytes <= largestBytes) {
          put(new Entry(load, null, load.bytes));
        }
      }
    } finally {
      lock.unlock();
    }
  }

  private void put(Entry entry) {
    index(entry);
    bytes += entry.bytes;
    entries.put(entry.request, entry);
    entries.cleanUp(); // The evictions happen now, so the limits hold when the lock is released.
    for (Entry victim = evicted.poll(); victim != null; victim = evicted.poll()) {
      unindex(victim);
      bytes -= victim.bytes;
      counters.add(Count.EVICTIONS, 1);
    }
  }

  /** Returns whether the entry was stored. */
  boolean delete(Entry entry) {
    return locked(() -> remove(entry));
  }

  private boolean remove(Entry entry) {
    unindex(entry);
    loading.remove(entry.request, entry);
    boolean stored = entries.asMap().remove(entry.request, entry);
    bytes -= stored ? entry.bytes : 0;
    return stored;
  }

  /** Removes all entries that depend on this key, and returns those that were stored. */
  List<Entry> invalidate(ByteBuffer key) {
    return locked(() -> withKey(key).stream().filter(this::remove).toList());
  }

  List<Entry> withKey(ByteBuffer key) {
    return locked(() -> List.copyOf(byRedisKey.getOrDefault(key, Set.of())));
  }

  /** Removes everything, and returns the number of entries that were stored. */
  int flush() {
    return locked(
        () -> {
          int size = size();
          entries.invalidateAll();
          loading.clear();
          byRedisKey.clear();
          bytes = 0;
          counters.add(Count.FLUSHES, 1);
          return size;
        });
  }

  List<Entry> all() {
    return locked(() -> List.copyOf(entries.asMap().values()));
  }

  int size() {
    return locked(() -> (int) entries.estimatedSize());
  }

  long bytes() {
    return locked(() -> bytes);
  }

  private void index(Entry entry) {
    entry.keys.forEach(key -> byRedisKey.computeIfAbsent(key, any -> new HashSet<>(2)).add(entry));
  }

  private void unindex(Entry entry) {
    for (ByteBuffer key : entry.keys) {
      Set<Entry> dependents = byRedisKey.get(key);
      if (dependents != null && dependents.remove(entry) && dependents.isEmpty()) {
        byRedisKey.remove(key);
      }
    }
  }

  private <T extends @Nullable Object> T locked(Supplier<T> action) {
    lock.lock();
    try {
      return action.get();
    } finally {
      lock.unlock();
    }
  }
}
