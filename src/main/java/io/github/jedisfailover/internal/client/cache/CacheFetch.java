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
  private final ReplyQueue reads;
  private final ReplyQueue invalidations;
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
    reads = session.reads.replies;
    invalidations = session.invalidations.replies;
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
    } else if (known != null && admits(known, provenAt, now)) {
      return join(known, provenAt);
    }
    if (known != null) {
      if (!barrier(now)) {
        return counted(Count.MISSES, null);
      }
      provenAt = session.provenAt();
      Entry kept = store.find(request);
      now = clock.nanos();
      if (kept != null && admits(kept, provenAt, now)) {
        return join(kept, provenAt);
      }
      invalidations.resume(); // The next invalidation may then arrive in time to save the barrier.
    }
    // Once a request is overdue, no further caller waits for the master.
    boolean ready =
        Math.max(reads.waitingNanos(now), invalidations.waitingNanos(now)) < quickNanos
            && !reads.isBlocked(null)
            && probe(now);
    return ready ? load(request, read, loader) : counted(Count.MISSES, null);
  }

  private boolean admits(Entry entry, long provenAt, long now) {
    return !entry.isTooLarge() && needs.admits(entry, provenAt, session.masterAt(), now);
  }

  /**
   * While a slow read runs, silence means nothing. It is therefore sent only after a sign of life.
   */
  private boolean probe(long now) {
    boolean heard = Math.min(now - reads.heardAt(), now - invalidations.heardAt()) < RECENT_NANOS;
    return !timeouts.slow() || heard || isAnswered(session.barriers.since(now));
  }

  /** A barrier uses only the connection for invalidations, so no miss is ahead of it. */
  private boolean barrier(long now) {
    if (invalidations.waitingNanos(now) >= quickNanos
        || reads.silentNanos(now) >= quickNanos && !reads.isBlocked(null)) {
      return false;
    }
    counters.add(Count.BARRIERS, 1);
    boolean roleKnown = session.masterAt() - needs.roleNeededAt(now) >= 0;
    return isAnswered(
        (roleKnown ? session.barriers : session.roleBarriers).since(needs.neededAt(now)));
  }

  private boolean isAnswered(Heartbeats.@Nullable Beat beat) {
    return beat != null && Boolean.TRUE.equals(await(invalidations, beat.answered, quickNanos));
  }

  /** A read leaves the queue behind a large reply, unless it is too expensive to run twice. */
  private <T> @Nullable T await(ReplyQueue replies, PendingResult<T> result, long patienceNanos) {
    replies.readFor(result, end);
    return result.await(
        clock,
        patienceNanos,
        end,
        () -> {
          if (patienceNanos == quickNanos) { // A slow read explains the master's silence.
            session.master.evidence().expectReply(clock.nanos());
          }
          return !timeouts.expensive() && replies.isBlocked(result);
        });
  }

  /** The role check that precedes the read ends the session if the node has been demoted. */
  private @Nullable CachedReply load(RequestKey request, CommandObject<?> read, MissLoader loader) {
    long provenAt = session.provenAt();
    long masterAt = session.masterAt();
    long roleNeeded = needs.roleNeededAt(timeouts.start());
    if (masterAt - roleNeeded < 0) {
      Heartbeats.Beat check = session.roleChecks.since(roleNeeded);
      if (check == null) {
        return counted(Count.MISSES, null);
      }
      masterAt = check.sentAt;
    }
    Entry own = new Entry(request, read, masterAt, clock.nanos());
    Entry entry = store.begin(own, other -> admits(other, provenAt, own.sentAt));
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
        reply != null && reply.isShared() && !reply.hasExpired(now) && admits(entry, provenAt, now);
    return hit ? counted(Count.HITS, reply) : counted(Count.MISSES, null);
  }

  /** The master's silence does not end the wait for a slow read, but the socket timeout does. */
  private @Nullable CachedReply replyOf(Entry entry) {
    if (entry.pending == null) {
      return entry.reply;
    }
    return await(reads, entry.pending, timeouts.slow() ? Long.MAX_VALUE / 2 : quickNanos);
  }

  private @Nullable CachedReply counted(Count count, @Nullable CachedReply reply) {
    counters.add(count, 1);
    return reply;
  }
}
