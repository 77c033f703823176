package io.github.jedisfailover.internal.client.cache;

import io.github.jedisfailover.config.CacheLimits;
import io.github.jedisfailover.internal.base.meters.FailoverMeter;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.OptionalModules;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.internal.client.cache.CacheCounters.Count;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.probe.Probes;
import io.github.jedisfailover.metrics.FailoverMetrics;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.csc.Cache;
import redis.clients.jedis.csc.CacheConfig;
import redis.clients.jedis.exceptions.JedisCacheException;

/**
 * The cache of one client. If it cannot serve a read in time, it returns null, and the read goes to
 * a node. Thread-safe.
 */
@NullMarked
public final class ClientCache implements AutoCloseable {
  private static final String CAFFEINE = "com.github.benmanes.caffeine.cache.Caffeine";

  private final MonotonicClock clock;
  private final CacheCounters counters = new CacheCounters();
  private final EntryStore store;
  private final CacheableReads cacheable;
  private final MissLoader loader;
  private final TrackingLoop tracking;
  private final JedisCache forJedis;
  private final CacheLimits limits;

  /** Starts nothing. */
  public ClientCache(
      Supplier<ResolvedConfig> settings,
      Probes probes,
      MonotonicClock clock,
      DaemonThreads threads,
      FailoverMetrics metrics) {
    ResolvedConfig config = settings.get();
    CacheConfig wanted = config.cacheConfig().orElseThrow();
    this.clock = clock;
    limits = config.cacheLimits();
    store = new EntryStore(wanted.getMaxSize(), limits.maxBytes(), counters);
    cacheable = new CacheableReads(config.clientName(), wanted.getCacheable());
    loader = new MissLoader(config.clientName(), store, clock, limits.maxStaleness().toNanos());
    tracking = new TrackingLoop(settings, probes, store, counters, clock, threads, metrics);
    forJedis = new JedisCache(store, wanted.getMaxSize(), cacheable, counters);
    metrics.gauge(FailoverMeter.CACHE_SIZE, store::size);
    metrics.gauge(FailoverMeter.CACHE_BYTES, store::bytes);
    metrics.gauge(FailoverMeter.CACHE_TRACKING, () -> tracking.session() == null ? 0 : 1);
  }

  /**
   * Must be called before the constructor.
   *
   * @throws JedisCacheException if Caffeine is missing
   */
  public static void requireCaffeine() {
    try {
      OptionalModules.makeReadable();
      Class.forName(CAFFEINE, false, ClientCache.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new JedisCacheException(
          "Client-side caching needs Caffeine. Add the dependency com.github.ben-manes.caffeine:caffeine, version 3 or later",
          e);
    }
  }

  /**
   * Connects to the master, and waits for the first attempt.
   *
   * @throws JedisCacheException if the master refuses to track keys
   */
  public void start(Duration maxWait) {
    tracking.start();
    String refusal =
        tracking
            .firstAttempt()
            .await(clock, Long.MAX_VALUE / 2, clock.nanos() + maxWait.toNanos(), () -> false);
    if (refusal != null && !refusal.isEmpty()) {
      throw new JedisCacheException(refusal);
    }
  }

  /** Tells the cache the master's pool, or null if there is no master. Never blocks. */
  public void follow(@Nullable NodePool master) {
    tracking.follow(master);
  }

  /**
   * Returns whether the command is cached, and counts it if not.
   *
   * @param isRead whether a replica could run the command
   */
  public boolean accepts(CommandObject<?> command, boolean isRead) {
    boolean accepted = isRead && cacheable.contain(command);
    if (!accepted) {
      counters.add(Count.NON_CACHEABLE, 1);
    }
    return accepted;
  }

  /** Returns the reply if the cache can serve the read at once. Takes no lock and does no I/O. */
  public @Nullable CachedReply hit(CommandArguments read, Freshness needs, long now) {
    TrackingSession session = tracking.session();
    if (session == null) {
      return null;
    }
    tracking.use();
    long provenAt = session.provenAt(); // First, so that the store reflects this time.
    Entry entry = store.get(new RequestKey(read));
    if (entry == null
        || entry.reply == null
        || !needs.admits(entry, provenAt, session.masterAt(), now)) {
      return null;
    }
    counters.add(Count.HITS, 1);
    return entry.reply;
  }

  /** Serves a read that was no hit with the master's help, or returns null. */
  public @Nullable CachedReply fetch(
      CommandObject<?> read, Freshness needs, FetchTimeouts timeouts) {
    TrackingSession session = tracking.session();
    if (session == null) {
      counters.add(Count.MISSES, 1);
      return null;
    }
    return new CacheFetch(session, store, counters, clock, needs, timeouts).run(read, loader);
  }

  /** The master that fills the cache, and how long it takes to reply. */
  public record Source(NodePool master, long roundTripNanos) {}

  /** Returns null while the cache is not connected. */
  public @Nullable Source source() {
    TrackingSession session = tracking.session();
    return session == null ? null : new Source(session.master, session.roleChecks.roundTripNanos());
  }

  public Cache forJedis() {
    return forJedis;
  }

  /** Returns the lines for the dump, without keys or values. */
  public List<String> describe() {
    TrackingSession session = tracking.session();
    return List.of(
        session == null
            ? "not in use, because " + tracking.trouble()
            : "tracked by %s, which last replied to a request from %d ms ago"
                .formatted(
                    session.master.address(),
                    TimeUnit.NANOSECONDS.toMillis(clock.nanos() - session.provenAt())),
        "%d of %d entries, %d of %d bytes, maxStaleness %d ms, maxAge %d ms"
            .formatted(
                store.size(),
                forJedis.getMaxSize(),
                store.bytes(),
                limits.maxBytes(),
                limits.maxStaleness().toMillis(),
                limits.maxAge().toMillis()),
        counters.toString());
  }

  @Override
  public void close() {
    tracking.close();
  }
}
