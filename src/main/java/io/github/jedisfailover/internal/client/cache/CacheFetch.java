package io.github.jedisfailover.internal.client.cache;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.cache.CacheCounters.Count;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandObject;

/**
 * Serves one read that was no hit, with the master's help. If an entry only lacks proof that it is
 * current, a barrier brings the outstanding invalidations. Otherwise the read is sent, unless
 * another caller has just sent it. An instance is used once, by one thread.
 */
@NullMarked
final class CacheFetch {
  /** A master that has replied within this time is not probed before a slow read. */
  private static final long RECENT_NANOS = 500_000;

  private final TrackingSession session;
  private final EntryStore store;
  private final CacheCounters counters;
  private final MonotonicClock clock;
  private final Freshness needs;
  private final FetchTimeouts timeouts;
  private final long quickNanos;
  private final long end;

  CacheFetch(
      TrackingSession session,
      EntryStore store,
      CacheCounters counters,
      MonotonicClock clock,
      Freshness needs,
      FetchTimeouts timeouts) {
    this.session = session;
    this.store = store;
    this.counters = counters;
    this.clock = clock;
    this.needs = needs;
    this.timeouts = timeouts;
    long roundTrip = session.roleChecks.roundTripNanos();
    quickNanos = timeouts.silenceNanos() + roundTrip;
    end = timeouts.end(roundTrip);
  }

  /** Returns null if a node must run the read. */
  @Nullable CachedReply run(CommandObject<?> read, MissLoader loader) {
    RequestKey request = new RequestKey(read.getArguments());
    long provenAt = session.provenAt();
    Entry found = store.find(request);
    long now = clock.nanos();
    Entry known = found == null || needs.isOutdated(found, now) ? null : found;
    if (known != null && known.isTooLarge()) {
      return counted(Count.NON_CACHEABLE, null);
    } else if (known != null && needs.admits(known, provenAt, now)) {
      return join(known, provenAt);
    }
    // Once a request is overdue, no further caller waits for the master.
    boolean ready =
        session.waitingNanos(now) < quickNanos && (known == null ? probe(now) : barrier(now));
    return ready ? load(request, read, loader) : counted(Count.MISSES, null);
  }

  /**
   * While a slow read runs, silence means nothing. It is therefore sent only after a sign of life.
   */
  private boolean probe(long now) {
    boolean heard =
        Math.min(now - session.reads.heardAt(), now - session.invalidations.heardAt())
            < RECENT_NANOS;
    return !timeouts.slow() || heard || isAnswered(session.pings.since(now));
  }

  private boolean barrier(long now) {
    counters.add(Count.BARRIERS, 1);
    long needed = needs.neededAt(now);
    Heartbeats.Beat ping = session.pings.since(needed);
    return isAnswered(session.roleChecks.since(needed)) && isAnswered(ping);
  }

  private boolean isAnswered(Heartbeats.@Nullable Beat beat) {
    return beat != null && Boolean.TRUE.equals(beat.answered.await(clock, quickNanos, end));
  }

  /** The role check that precedes the read ends the session if the node has been demoted. */
  private @Nullable CachedReply load(RequestKey request, CommandObject<?> read, MissLoader loader) {
    long provenAt = session.provenAt();
    Heartbeats.Beat check = session.roleChecks.since(needs.neededAt(timeouts.start()));
    if (check == null) {
      return counted(Count.MISSES, null);
    }
    Entry own = new Entry(request, read, check.sentAt, clock.nanos());
    Entry entry = store.begin(own, e -> !e.isTooLarge() && needs.admits(e, provenAt, own.sentAt));
    if (entry != own) {
      return join(entry, provenAt);
    }
    Supplier<@Nullable CachedReply> loading =
        () -> {
          loader.send(session, own);
          return replyOf(own);
        };
    return counted(Count.MISSES, timeouts.whileLoading().apply(loading));
  }

  private @Nullable CachedReply join(Entry entry, long provenAt) {
    CachedReply reply = replyOf(entry);
    long now = clock.nanos();
    boolean hit =
        reply != null
            && reply.isShared()
            && !reply.hasExpired(now)
            && needs.admits(entry, provenAt, now);
    return hit ? counted(Count.HITS, reply) : counted(Count.MISSES, null);
  }

  /** The master's silence does not end the wait for a slow read, but the socket timeout does. */
  private @Nullable CachedReply replyOf(Entry entry) {
    if (entry.pending == null) {
      return entry.reply;
    }
    return entry.pending.await(clock, timeouts.slow() ? Long.MAX_VALUE / 2 : quickNanos, end);
  }

  private @Nullable CachedReply counted(Count count, @Nullable CachedReply reply) {
    counters.add(count, 1);
    return reply;
  }
}
