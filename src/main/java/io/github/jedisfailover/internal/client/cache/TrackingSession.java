package io.github.jedisfailover.internal.client.cache;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.cache.CacheCounters.Count;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.RawConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.util.SafeEncoder;

/**
 * The two connections over which one master tracks the cache's keys. If either is lost, Redis may
 * drop invalidations, so the session ends. Thread-safe.
 */
@NullMarked
final class TrackingSession implements AutoCloseable {
  private static final byte[] INVALIDATE = SafeEncoder.encode("invalidate");

  final NodePool master;
  final PipelinedConnection reads;
  final PipelinedConnection invalidations;

  private final long roundTripNanos;
  private final EntryStore store;
  private final CacheCounters counters;
  private volatile boolean ended;

  /**
   * Connects and enables tracking.
   *
   * @throws JedisDataException if the master rejects a command
   */
  TrackingSession(NodePool master, EntryStore store, CacheCounters counters, MonotonicClock clock)
      throws IOException {
    this.master = master;
    this.store = store;
    this.counters = counters;
    List<RawConnection> sockets = new ArrayList<>();
    try {
      sockets.add(master.dialRaw());
      invalidations = new PipelinedConnection(sockets.get(0), clock, this::pushed);
      invalidations.call(new CommandArguments(Command.HELLO).add(3));
      Object id = invalidations.call(new CommandArguments(Command.CLIENT).add("ID"));
      roundTripNanos = clock.nanos() - invalidations.provenAt();
      sockets.add(master.dialRaw());
      reads = new PipelinedConnection(sockets.get(1), clock, any -> {});
      reads.call(new CommandArguments(Command.CLIENT).addObjects("TRACKING", "ON", "REDIRECT", id));
      sockets.clear();
    } finally {
      sockets.forEach(RawConnection::close);
    }
  }

  /** A flush of the server arrives as an invalidation without keys. */
  private void pushed(List<@Nullable Object> parts) {
    if (parts.size() != 2 || !Objects.deepEquals(parts.get(0), INVALIDATE) || ended) {
      return;
    }
    if (parts.get(1) instanceof List<?> keys) {
      for (Object key : keys) {
        counters.add(Count.INVALIDATION_MESSAGES, 1);
        counters.add(Count.INVALIDATIONS, store.invalidate(Entry.key(key)).size());
      }
    } else {
      store.flush();
    }
  }

  /** The pool is retired before any call can use the next master. */
  boolean isOpen() {
    return !ended && !master.isRetired();
  }

  /** Returns the time up to which every write has invalidated its entries. */
  long provenAt() {
    long one = reads.provenAt();
    long other = invalidations.provenAt();
    return one - other < 0 ? one : other;
  }

  /** Returns how long the oldest request has waited for the master. */
  long waitingNanos(long now) {
    return Math.max(reads.waitingNanos(now), invalidations.waitingNanos(now));
  }

  /**
   * Returns when a caller stops waiting. If the master has left a request unanswered for longer
   * than the patience, that time has passed already, so that no further caller waits.
   */
  long waitEnd(long now, long patienceNanos, long deadline) {
    return now + Math.min(deadline - now, patienceNanos + roundTripNanos - waitingNanos(now));
  }

  /** Makes {@link #provenAt} reach this time, unless a connection fails. Does not wait. */
  CompletableFuture<Void> prove(long since) {
    return CompletableFuture.allOf(invalidations.prove(since), reads.prove(since));
  }

  @Override
  public void close() {
    ended = true;
    reads.close();
    invalidations.close();
  }
}
