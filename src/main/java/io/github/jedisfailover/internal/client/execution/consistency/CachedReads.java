package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.config.CacheLimits;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.internal.client.cache.CachedReply;
import io.github.jedisfailover.internal.client.cache.ClientCache;
import io.github.jedisfailover.internal.client.cache.FetchTimeouts;
import io.github.jedisfailover.internal.client.cache.Freshness;
import io.github.jedisfailover.internal.client.execution.stats.CallTrace;
import io.github.jedisfailover.internal.client.lag.Need;
import io.github.jedisfailover.internal.client.routing.CommandIntent;
import io.github.jedisfailover.internal.client.routing.CommandTraits;
import io.github.jedisfailover.internal.client.routing.CommandTraits.Trait;
import io.github.jedisfailover.internal.client.routing.ReadCost;
import io.github.jedisfailover.internal.client.touch.KeyTouches;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;

/**
 * Offers the reads of one client, view or session to the cache, with the consistency that a replica
 * would have to give them. Thread-safe.
 */
@NullMarked
public final class CachedReads {
  private static final long PATIENCE_NANOS = MasterSilence.PATIENCE_MILLIS * 1_000_000L;

  /** {@code withinBytes} holds if a replica has had no lag at some time in the last second. */
  private static final Duration LAG_BYTES_PERIOD = Duration.ofSeconds(1);

  private static final Need UNBOUNDED = Need.within(-1, -1);

  private final ClientCache cache;
  private final CausalReads following;
  private final KeyTouches touches;
  private final @Nullable SessionState session;
  private final MasterSilence master;
  private final Supplier<ResolvedConfig> settings;
  private final long maxStalenessNanos;
  private final long maxAgeNanos;

  public CachedReads(
      ClientCache cache,
      CausalReads following,
      KeyTouches touches,
      @Nullable SessionState session,
      MasterSilence master,
      Supplier<ResolvedConfig> settings,
      ReadFrom policy) {
    this.cache = cache;
    this.following = following;
    this.touches = touches;
    this.session = session;
    this.master = master;
    this.settings = settings;
    CacheLimits limits = settings.get().cacheLimits();
    List<Duration> bounds = new ArrayList<>(List.of(limits.maxStaleness()));
    policy.maxLag().ifPresent(bounds::add);
    policy.maxLagBytes().ifPresent(any -> bounds.add(LAG_BYTES_PERIOD));
    maxStalenessNanos = Collections.min(bounds).toNanos();
    maxAgeNanos = limits.maxAge().toNanos();
  }

  /**
   * Returns the reply from the cache, or null if a node must run the command.
   *
   * @param start when the call began
   * @param trace null unless the call is observed
   */
  public @Nullable CachedReply read(
      CommandObject<?> command, CommandIntent intent, long start, @Nullable CallTrace trace) {
    boolean isRead = intent == CommandIntent.ANY_NODE && (session == null || !session.isOpen());
    if (!cache.accepts(command, isRead)) {
      return null;
    }
    Freshness needs = freshness(command.getArguments(), start);
    CachedReply reply = cache.hit(command.getArguments(), needs, start);
    if (reply == null) {
      reply = fetch(command, needs, start, trace);
    }
    if (reply != null) {
      following.readFromCache(reply.receivedAt());
      if (reply.receivedAt() - start <= 0) { // Otherwise the master has just run this read.
        touches.served(command.getArguments(), reply.outline(), start);
      }
    }
    return reply;
  }

  private Freshness freshness(CommandArguments read, long start) {
    long since = LastWriteTimes.later(following.sinceForCache(read), start - maxStalenessNanos);
    if (session != null) {
      Need need = session.need(UNBOUNDED, read);
      since = need.since() ? LastWriteTimes.later(since, need.sinceNanos()) : since;
    }
    long loadedSince = LastWriteTimes.later(following.lastUntrackedWrite(), start - maxAgeNanos);
    long masterSince =
        session != null
            ? since
            : LastWriteTimes.later(following.roleSinceForCache(since), start - maxStalenessNanos);
    return new Freshness(since, masterSince, maxStalenessNanos, loadedSince);
  }

  /** The cache replaces the reads at the master, so it reports the round trip in their place. */
  private @Nullable CachedReply fetch(
      CommandObject<?> read, Freshness needs, long start, @Nullable CallTrace trace) {
    ClientCache.Source source = cache.source();
    CachedReply reply = cache.fetch(read, needs, timeouts(read.getArguments(), start));
    if (source != null) {
      master.measured(source.roundTripNanos());
      if (trace != null && reply != null && reply.receivedAt() - start > 0) {
        trace.at(source.master());
      }
    }
    return reply;
  }

  /** As for any read at the master, other reads wait while an expensive one may keep it busy. */
  private FetchTimeouts timeouts(CommandArguments read, long start) {
    boolean expensive = CommandTraits.has(read, Trait.EXPENSIVE_READ);
    return new FetchTimeouts(
        PATIENCE_NANOS,
        start,
        start + settings.get().callTimeout().toNanos(),
        ReadCost.of(read) != ReadCost.QUICK,
        expensive,
        expensive ? master::whileBusy : Supplier::get);
  }
}
