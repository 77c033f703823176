package io.github.jedisfailover.internal.client.cache;

import org.jspecify.annotations.NullMarked;

/**
 * What one read demands of an entry. All times are of the monotonic clock, in nanoseconds.
 *
 * @param writesUntil the entry must reflect every write that ended before this time
 * @param masterSince the node must have been a master at this time or later
 * @param maxStaleness the entry must also reflect every write that ended this long ago
 * @param loadedSince the entry must have been read after this time
 */
@NullMarked
public record Freshness(long writesUntil, long masterSince, long maxStaleness, long loadedSince) {
  /** Returns the time up to which all invalidations must have arrived. */
  long neededAt(long now) {
    long bound = now - maxStaleness;
    return writesUntil - bound > 0 ? writesUntil : bound;
  }

  /** Returns the time since which the node's role must have been checked. */
  long roleNeededAt(long now) {
    long bound = now - maxStaleness;
    return masterSince - bound > 0 ? masterSince : bound;
  }

  /**
   * Returns whether an entry may serve the read.
   *
   * @param provenAt all invalidations up to this time had been applied before the entry was found
   * @param masterAt the node was a master at this time
   */
  boolean admits(Entry entry, long provenAt, long masterAt, long now) {
    long needed = neededAt(now);
    long roleNeeded = roleNeededAt(now);
    return !isOutdated(entry, now)
        && (provenAt - needed >= 0 || entry.sentAt - needed >= 0)
        && (masterAt - roleNeeded >= 0 || entry.masterAt - roleNeeded >= 0);
  }

  /** Returns whether an entry is useless even if no invalidation arrives. */
  boolean isOutdated(Entry entry, long now) {
    return entry.sentAt - loadedSince < 0 || entry.reply != null && entry.reply.hasExpired(now);
  }
}
