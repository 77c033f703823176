package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.client.execution.offsets.NodeOffset;
import io.github.jedisfailover.internal.client.lag.Need;
import io.github.jedisfailover.internal.client.lag.Position;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.probe.Probes;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Requires the master's offset from a replica if one read depends on events that no replica has
 * acknowledged. Not thread-safe.
 *
 * <pre>
 * Event                                            The requirement ends
 * An unreplicated write of a session, or a token   never
 * A write that has returned without a replica      when the master has failed
 * Any other event                                  when the master does not respond
 * </pre>
 */
@NullMarked
final class UnreplicatedNeed {
  private final Dependencies events;
  private final Need session;
  private final MasterSilence master;
  private final Probes probes;
  private boolean masterGone;
  private @Nullable CompletableFuture<NodeOffset> query;
  private @Nullable Position position;
  private long positionAt;

  /**
   * @param session it needs nothing unless the read belongs to a session
   */
  UnreplicatedNeed(Dependencies events, Need session, MasterSilence master, Probes probes) {
    this.events = events;
    this.session = session;
    this.master = master;
    this.probes = probes;
  }

  /** Notes that no process has listened at the master's address since the read began. */
  void masterIsGone() {
    masterGone = true;
  }

  boolean isMasterSilent() {
    return masterGone || master.isSilent();
  }

  boolean isMasterDown() {
    return masterGone || master.isSilent() && master.isDown();
  }

  /** Whether the read depends on an own write that a master which is only slow may alone have. */
  boolean awaitsOwnWrite(boolean evenIfReplicated) {
    boolean wrote =
        events.alone() != LastWriteTimes.NEVER
            || evenIfReplicated && events.replicated() != LastWriteTimes.NEVER;
    return wrote && !isMasterDown();
  }

  /** Returns the latest event that still counts when the master does not respond. */
  private long lastingSince(@Nullable Progress own) {
    Position token = session.position();
    boolean tokenSuffices = token != null && (own == null || own.contains(token));
    long since = session.since() && !tokenSuffices ? session.sinceNanos() : LastWriteTimes.NEVER;
    return awaitsOwnWrite(false) ? LastWriteTimes.later(since, events.alone()) : since;
  }

  /**
   * @param earlierReads a further event
   * @param own null before the replica has reported
   */
  private long since(long earlierReads, @Nullable Progress own) {
    long since = lastingSince(own);
    long observed = LastWriteTimes.later(events.observed(), earlierReads);
    return observed == LastWriteTimes.NEVER || isMasterSilent()
        ? since
        : LastWriteTimes.later(since, observed);
  }

  /** Whether the master's offset is not needed, is known, or can be queried. */
  boolean isProvable(WitnessSet set) {
    long since = since(LastWriteTimes.NEVER, null);
    Witness node = set.master();
    return since == LastWriteTimes.NEVER
        || position(set, since) != null
        || node != null && node.known().failure() == null && !isMasterSilent();
  }

  /** Whether the master's offset is no longer needed once the master does not respond. */
  boolean endsWithSilence() {
    return lastingSince(null) == LastWriteTimes.NEVER;
  }

  /** Queries the master's offset if it is needed and unknown. Never blocks. */
  void ask(WitnessSet set) {
    ask(set, since(LastWriteTimes.NEVER, null));
  }

  /** Returns whether a query is under way. */
  private boolean ask(WitnessSet set, long since) {
    Witness node = set.master();
    if (since == LastWriteTimes.NEVER
        || position(set, since) != null
        || node == null
        || node.known().failure() != null) {
      return false;
    }
    query = node.report(since);
    return true;
  }

  /**
   * Waits for the master's offset if it is needed, and has a master probed that does not report it.
   *
   * @param own null to wait without a comparison
   * @return whether the replica has reached that offset
   */
  boolean isMetBy(@Nullable Progress own, WitnessSet set, long earlierReads, long waitNanos) {
    long since = since(earlierReads, own);
    if (since == LastWriteTimes.NEVER) {
      return true;
    }
    if (!isMasterSilent() && ask(set, since)) {
      master.expectReply();
      Reports.await(Objects.requireNonNull(query), waitNanos);
    }
    Position needed = position(set, since);
    if (needed == null) {
      master.suspect(waitNanos);
      return since(earlierReads, own) == LastWriteTimes.NEVER;
    }
    return own == null || own.hasPosition() && own.contains(needed);
  }

  /** Returns the earliest known position of the master since this time, or null. */
  private @Nullable Position position(WitnessSet set, long since) {
    if (position != null && positionAt - since >= 0) {
      return position;
    }
    Position sampled = probes.proofs().masterSince(since);
    Witness node = set.master();
    if (sampled != null || node == null) {
      return sampled;
    }
    NodeOffset.Reading reading = query != null && query.isDone() ? query.join().since(since) : null;
    reading = reading == null ? node.known().since(since) : reading;
    if (reading == null || reading.progress().kind() != Progress.Kind.MASTER) {
      return null;
    }
    position = reading.progress().position();
    positionAt = reading.askedAt();
    return position;
  }

  /** Forgets the offset, which another master does not continue. */
  void forget() {
    query = null;
    position = null;
  }
}
