package io.github.jedisfailover.internal.client.execution.marking;

import io.github.jedisfailover.internal.client.pool.marker.AcknowledgedWrites;
import io.github.jedisfailover.internal.client.pool.marker.AcknowledgedWrites.Loss;
import io.github.jedisfailover.internal.client.pool.marker.MarkerKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides which marker keys a master must be asked for, and what its replies show about lost
 * writes. Each write is reported once. Pure, and not thread-safe.
 *
 * <p>A key is remembered until it can have expired, also after its deletion. That deletion may have
 * reached only a master that was already partitioned.
 */
@NullMarked
final class LossAudit {
  /** A client creates at most 120 keys in their lifetime, unless something keeps removing them. */
  private static final int MOST_KEYS = 200;

  private static final long LIFETIME_NANOS = MarkerKey.TTL_MILLIS * 1_000_000;

  /** One process as the master. It has another epoch if it has been a replica in between. */
  record Reign(String runId, long epoch) {}

  /**
   * @param proven the writes of which the master lacks at least one
   * @param possible the writes whose key it lacks
   */
  record Findings(Optional<Loss> proven, Optional<Loss> possible) {}

  private static final class Entry {
    final MarkerKey key;
    final long addedAt;

    /** The master of this reign has the key's writes, so it is not asked. */
    Reign home;

    @Nullable Reign askedIn;
    long askedStamp;
    long stamp;
    boolean deleted;

    Entry(MarkerKey key, Reign home, long addedAt) {
      this.key = key;
      this.home = home;
      this.addedAt = addedAt;
    }

    /** A former master can still acknowledge writes after its successor was asked. */
    boolean isOpenIn(Reign reign) {
      return stamp > 0 && !reign.equals(home) && !(reign.equals(askedIn) && stamp == askedStamp);
    }
  }

  private final List<Entry> entries = new ArrayList<>(); // The oldest key comes first.

  void add(MarkerKey key, long epoch, long now) {
    if (entries.size() == MOST_KEYS) {
      entries.remove(0);
    }
    entries.add(new Entry(key, new Reign(key.runId(), epoch), now));
  }

  /** Must precede each decision, and be repeated as often as periods are to be told apart. */
  void sample(long now) {
    entries.removeIf(entry -> now - entry.addedAt > LIFETIME_NANOS);
    entries.forEach(entry -> entry.stamp = entry.key.acknowledged().sample(now));
  }

  /** Records whether a deletion of these keys may have run, so that their absence is expected. */
  void deleted(List<MarkerKey> keys, boolean possibly) {
    entries.stream()
        .filter(entry -> keys.contains(entry.key))
        .forEach(entry -> entry.deleted = possibly);
  }

  boolean hasWrites() {
    return entries.stream().anyMatch(entry -> entry.stamp > 0);
  }

  /** Returns the keys to read at the master of this reign. */
  List<MarkerKey> openIn(Reign reign) {
    return entries.stream().filter(entry -> entry.isOpenIn(reign)).map(entry -> entry.key).toList();
  }

  /**
   * @param expiries the master's replies to {@code PEXPIRETIME}. They were requested after the last
   *     sample, and after the master had reported its role.
   */
  Findings judge(Reign reign, Map<MarkerKey, Long> expiries) {
    List<Loss> proven = new ArrayList<>();
    List<Loss> possible = new ArrayList<>();
    List<Reign> interrupted = new ArrayList<>();
    for (Entry entry : entries) {
      if (!entry.isOpenIn(reign)) {
        continue;
      }
      entry.askedIn = reign;
      entry.askedStamp = entry.stamp;
      Long expiry = expiries.get(entry.key);
      if (expiry == null) {
        continue; // The user lacks a permission on this master.
      }
      AcknowledgedWrites writes = entry.key.acknowledged();
      boolean sameProcess = reign.runId.equals(entry.home.runId);
      if (writes.isCounter(expiry)) {
        writes.takeAbove(expiry).ifPresent(proven::add);
        if (expiry < entry.stamp) {
          interrupted.add(entry.home);
        }
      } else if (interrupted.contains(entry.home)) {
        // The master's data end before this key was created.
        writes.takeAbove(0).ifPresent(proven::add);
      } else if (!entry.deleted && !sameProcess) {
        writes.takeAbove(0).ifPresent(possible::add);
      }
      entry.home = sameProcess ? reign : entry.home;
    }
    return new Findings(proven.stream().reduce(Loss::plus), possible.stream().reduce(Loss::plus));
  }
}
