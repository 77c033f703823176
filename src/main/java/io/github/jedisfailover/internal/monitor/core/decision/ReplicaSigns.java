package io.github.jedisfailover.internal.monitor.core.decision;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.JudgedErrors;
import io.github.jedisfailover.topology.NodeRole;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The table that decides whether reads avoid a replica, and the evidence for one node. Without
 * evidence for or against a verdict, the verdict stays. Not thread-safe.
 *
 * <pre>
 *              Begins                                   Ends
 * DIVERGED     a replicated command fails only here     the counter is reset
 * STALLED      behind, and no progress for 5 s          the offset moves, or is the master's
 * WRONG_CLOCK  certainly over 5 s from the master's     certainly within 5 s
 * HIDDEN       replica-announced no                     replica-announced yes
 * </pre>
 */
@NullMarked
public final class ReplicaSigns {
  private static final long STALL_MILLIS = 5_000;
  private static final long SKEW_MILLIS = 5_000;

  /**
   * The most that the time between two replies of the master counts. A longer gap shows a stall of
   * the master or the monitor, after which the acknowledgements may only be unread.
   */
  private static final long GAP_MILLIS = 1_250;

  /** A clock that has changed by more than this between two replies was set. */
  private static final long STEP_MILLIS = 1_000;

  private final Set<AvoidReason> reasons = EnumSet.noneOf(AvoidReason.class);
  private final Divergence divergence = new Divergence();
  private @Nullable Progress progress;
  private @Nullable Clock clock;
  private long clockSetAt = Long.MIN_VALUE;

  /**
   * @param waitedMillis how long the offset has been unchanged while it was behind
   */
  private record Progress(long offset, boolean behind, long at, long waitedMillis) {}

  /** The server's clock minus the monitor's lies between {@code least} and {@code most}. */
  private record Clock(long least, long most, long at) {
    long leastDistance(Clock other) {
      return Math.max(least - other.most, other.least - most);
    }

    long mostDistance(Clock other) {
      return Math.max(most - other.least, other.most - least);
    }
  }

  public Optional<AvoidReason> verdict() {
    if (divergence.isDiverged()) {
      return Optional.of(AvoidReason.DIVERGED);
    }
    return reasons.isEmpty() ? Optional.empty() : Optional.of(reasons.iterator().next());
  }

  /** Returns the verdict that applies to a node in this role. */
  public Optional<AvoidReason> verdict(NodeRole role) {
    return role == NodeRole.REPLICA
        ? verdict()
        : Optional.of(AvoidReason.DIVERGED_MASTER).filter(any -> isDiverged());
  }

  public boolean isDiverged() {
    return divergence.isDiverged();
  }

  /** Returns what the next leader needs to tell new errors from those that were harmless. */
  public Optional<JudgedErrors> judgedErrors() {
    return divergence.judged();
  }

  /**
   * Judges the errors that the master's failures may explain.
   *
   * @param replied whether the master's counters have just been read
   */
  public void compareErrors(ReplicaSigns master, boolean replied) {
    divergence.compare(master.divergence, replied);
  }

  /** Continues with a leader's counters. Its verdict must be inherited afterwards. */
  public void inherit(JudgedErrors judged) {
    divergence.inherit(judged);
  }

  /** Continues with a verdict that another monitor has reached. */
  public void inherit(AvoidReason reason) {
    if (reason == AvoidReason.DIVERGED || reason == AvoidReason.DIVERGED_MASTER) {
      divergence.inherit();
    } else {
      reasons.add(reason);
    }
  }

  /** Drops a verdict other than a divergence, and keeps the evidence. */
  public void forget(AvoidReason reason) {
    reasons.remove(reason);
  }

  /** Whether the node has had only harmless errors since its counter was 0. */
  public boolean hasNoErrors() {
    return divergence.isIntact();
  }

  /** Takes the node's own reply, whatever its role is. */
  public void read(InfoReport info) {
    divergence.read(info);
    if (info.master()) {
      reasons.remove(AvoidReason.STALLED);
      progress = null;
    } else if (info.announced()) {
      reasons.remove(AvoidReason.HIDDEN);
    } else {
      reasons.add(AvoidReason.HIDDEN);
    }
    Progress last = progress;
    if (last != null && info.offset() > last.offset()) {
      reasons.remove(AvoidReason.STALLED);
      progress = new Progress(info.offset(), last.behind(), last.at(), 0);
    }
  }

  /** Takes the time in a reply that the node has made between these two times of the monitor. */
  public void readClock(InfoReport info, long askedAt, long now) {
    long time = info.signs().clockMillis();
    if (time > 0) {
      Clock next = new Clock(time - now, time - askedAt, now);
      if (clock != null && next.leastDistance(clock) > STEP_MILLIS) {
        clockSetAt = now;
      }
      clock = next;
    }
  }

  /**
   * Compares only readings that are newer than the last step of either clock. All clocks seem to
   * step together if the monitor's host was suspended.
   */
  public void compareClock(ReplicaSigns master) {
    Clock own = clock;
    Clock other = master.clock;
    if (own == null || other == null || own.at() < master.clockSetAt || other.at() < clockSetAt) {
      return;
    }
    if (own.leastDistance(other) > SKEW_MILLIS) {
      reasons.add(AvoidReason.WRONG_CLOCK);
    } else if (own.mostDistance(other) <= SKEW_MILLIS) {
      reasons.remove(AvoidReason.WRONG_CLOCK);
    }
  }

  /**
   * Takes the highest known offset of a linked replica after a reply of the master.
   *
   * @return whether it is behind and has not moved since the previous reply
   */
  public boolean readOffset(long offset, long masterOffset, long now) {
    Progress before = progress;
    boolean behind = offset < masterOffset;
    long waited = 0;
    if (!behind || before != null && before.offset() != offset) {
      reasons.remove(AvoidReason.STALLED);
    } else if (before != null && before.behind()) {
      waited = before.waitedMillis() + Math.min(now - before.at(), GAP_MILLIS);
    }
    if (waited >= STALL_MILLIS) {
      reasons.add(AvoidReason.STALLED);
    }
    progress = new Progress(offset, behind, now, waited);
    return waited > 0;
  }

  /** Restarts the wait for progress, which cannot be expected without a link to the master. */
  public void awaitLink() {
    Progress before = progress;
    if (before != null) {
      progress = new Progress(before.offset(), false, before.at(), 0);
    }
  }
}
