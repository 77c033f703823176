package io.github.jedisfailover.internal.client.cache;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.csc.Cache;
import redis.clients.jedis.csc.CacheEntry;
import redis.clients.jedis.csc.CacheKey;
import redis.clients.jedis.csc.CacheStats;
import redis.clients.jedis.csc.EvictionPolicy;

/** Presents the store as Jedis' {@link Cache}, for inspection and deletion. Thread-safe. */
@NullMarked
@SuppressWarnings("rawtypes") // Jedis' interface has raw types.
final class JedisCache implements Cache {
  private final EntryStore store;
  private final int maxSize;
  private final CacheableReads cacheable;
  private final ReentrantLock resetting = new ReentrantLock();
  private volatile JedisCacheStats stats;

  JedisCache(EntryStore store, int maxSize, CacheableReads cacheable, CacheCounters counters) {
    this.store = store;
    this.maxSize = maxSize;
    this.cacheable = cacheable;
    stats = new JedisCacheStats(counters, counters.snapshot());
  }

  /** Jedis' own entry would serialize the value, which not every result supports. */
  private static final class LazyEntry<T> extends CacheEntry<T> {
    private final CommandObject<T> command;
    private final CachedReply reply;

    LazyEntry(CommandObject<T> command, CachedReply reply) {
      super(new CacheKey<>(command), null, null);
      this.command = command;
      this.reply = reply;
    }

    @Override
    public T getValue() {
      return reply.resultOf(command);
    }
  }

  private static CacheKey keyOf(Entry entry) {
    return new CacheKey<>(entry.command);
  }

  private static CacheEntry entryOf(Entry entry) {
    return new LazyEntry<>(entry.command, Objects.requireNonNull(entry.reply));
  }

  /**
   * A {@link CacheKey} does not reveal its arguments, so its first Redis key leads to the entry.
   */
  private Optional<Entry> find(CacheKey<?> key) {
    return key.getRedisKeys().stream()
        .limit(1)
        .flatMap(first -> store.withKey(Entry.key(first)).stream())
        .filter(entry -> entry.reply != null && keyOf(entry).equals(key))
        .findFirst();
  }

  @Override
  public int getMaxSize() {
    return maxSize;
  }

  @Override
  public int getSize() {
    return store.size();
  }

  @Override
  public Collection<CacheEntry> getCacheEntries() {
    return store.all().stream().filter(e -> e.reply != null).map(JedisCache::entryOf).toList();
  }

  @Override
  public @Nullable CacheEntry get(CacheKey key) {
    return find(key).map(JedisCache::entryOf).orElse(null);
  }

  @Override
  public CacheEntry set(CacheKey key, CacheEntry value) {
    throw new UnsupportedOperationException(
        "Entries cannot be added, because Redis would not invalidate them. Read the key instead");
  }

  @Override
  public boolean delete(CacheKey key) {
    return find(key).filter(store::delete).isPresent();
  }

  @Override
  public List<Boolean> delete(List<CacheKey> keys) {
    return keys.stream().map(this::delete).toList();
  }

  @Override
  public List<CacheKey> deleteByRedisKey(Object key) {
    return store.invalidate(Entry.key(key)).stream().map(JedisCache::keyOf).toList();
  }

  /** As in Jedis, null stands for all keys. */
  @Override
  public List<CacheKey> deleteByRedisKeys(@Nullable List keys) {
    if (keys == null) {
      flush();
      return List.of();
    }
    return ((List<?>) keys).stream().flatMap(key -> deleteByRedisKey(key).stream()).toList();
  }

  @Override
  public int flush() {
    return store.flush();
  }

  @Override
  public boolean isCacheable(CacheKey key) {
    CacheKey<?> typed = key;
    return cacheable.allows(typed.getRedisCommand(), typed.getRedisKeys());
  }

  @Override
  public boolean hasCacheKey(CacheKey key) {
    return find(key).isPresent();
  }

  @Override
  public EvictionPolicy getEvictionPolicy() {
    throw new UnsupportedOperationException(
        "The cache has no EvictionPolicy object, because Caffeine chooses the entries to evict");
  }

  @Override
  public CacheStats getStats() {
    return stats;
  }

  @Override
  public CacheStats getAndResetStats() {
    resetting.lock();
    try {
      JedisCacheStats ended = stats;
      stats = ended.next();
      return ended;
    } finally {
      resetting.unlock();
    }
  }

  /** The cache also works with Redis before 7.4, and with Valkey. */
  @Override
  public boolean compatibilityMode() {
    return true;
  }
}
