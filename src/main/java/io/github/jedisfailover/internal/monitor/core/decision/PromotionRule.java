package io.github.jedisfailover.internal.monitor.core.decision;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Which replica becomes master, as {@code sentinelSelectSlave} in Redis' sentinel.c, with one rule
 * more: a candidate that is provably ahead replaces Sentinel's choice. Sentinel compares priorities
 * first, and offsets without their replication IDs.
 */
final class PromotionRule {
  private static final Comparator<ReplicationStatus> BY_DATA =
      Comparator.comparing(ReplicationStatus::takesWrites)
          .reversed()
          .thenComparing(c -> c.info().priority())
          .thenComparing(c -> c.isMaster() ? 0 : -c.info().offset());
  private static final Comparator<ReplicationStatus> BY_NAME =
      Comparator.<ReplicationStatus, Boolean>comparing(c -> c.info().runId().isEmpty())
          .thenComparing(c -> c.info().runId().toLowerCase(Locale.ROOT))
          .thenComparing(ReplicationStatus::address);
  private static final Comparator<ReplicationStatus> ORDER =
      BY_DATA.thenComparing(ReplicationStatus::isDiverged).thenComparing(BY_NAME);

  private PromotionRule() {}

  static boolean isCandidate(ReplicationStatus node) {
    return node.obeys() && node.info().priority() != 0;
  }

  /** By priority, then offset, then run id. A diverged replica loses a tie of the first two. */
  static Optional<ReplicationStatus> sentinelChoice(List<ReplicationStatus> candidates) {
    return candidates.stream().min(ORDER);
  }

  /**
   * A switchover waits for its target, so any intact replica that can catch up and take writes
   * precedes a diverged one. If there is none, the verdicts do not count.
   */
  static Optional<ReplicationStatus> switchoverChoice(
      List<ReplicationStatus> candidates, @Nullable ReplicationStatus master) {
    Optional<ReplicationStatus> first = candidates.stream().min(BY_DATA.thenComparing(BY_NAME));
    if (master == null || first.filter(ReplicationStatus::isDiverged).isEmpty()) {
      return first;
    }
    return candidates.stream()
        .filter(c -> !c.isDiverged() && c.verdict() != AvoidReason.STALLED)
        .filter(c -> c.takesWrites() && c.isLinkedTo(master))
        .min(ORDER)
        .or(() -> first);
  }

  /** Replaces the first choice for as long as a candidate is ahead of it. */
  static ReplicationStatus best(ReplicationStatus first, List<ReplicationStatus> candidates) {
    ReplicationStatus best = first;
    for (int i = 0; i < candidates.size(); i++) {
      ReplicationStatus current = best;
      best =
          candidates.stream()
              .filter(c -> c != current && c.isAheadOf(current))
              .min(ORDER)
              .orElse(current);
    }
    return best;
  }

  /**
   * Sentinel's limit for a lost replication link. It is replaced by {@link
   * ReplicationStatus#isStale}, which does not depend on when this monitor started.
   *
   * @param masterDownMillis how long the master is subjectively down, 0 if it is not
   */
  static boolean lostLinkTooLongAgo(
      ReplicationStatus node, long masterDownMillis, long downAfterMillis) {
    return node.info().linkDownSeconds() * 1_000 > masterDownMillis + 10 * downAfterMillis;
  }
}
