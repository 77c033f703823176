package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a master that reports the role of a replica is an outage, or only a step of a
 * switchover. Pure.
 *
 * <p>Health may be requested seldom, so time alone cannot decide. A switchover promotes the
 * successor first, and an operator who demotes first names the successor as the new upstream.
 */
@NullMarked
final class DemotionRule {
  /** The time for the monitors to adopt a promoted node, and for this client to learn of it. */
  private static final Duration WITH_SUCCESSOR = Duration.ofSeconds(10);

  /** The time between the two commands of a manual promotion. */
  private static final Duration BEFORE_PROMOTION = Duration.ofSeconds(5);

  private DemotionRule() {}

  static boolean rejectsWrites(NodeInfo master) {
    return master.replica() && master.number("slave_read_only").orElse(1) != 0;
  }

  /**
   * @param followsMember whether the master replicates from another node of the group
   * @param hasSuccessor whether another node of the group is a master
   * @param seenFor the time since this client first saw that role
   */
  static boolean isOutage(
      NodeInfo master, boolean followsMember, boolean hasSuccessor, Duration seenFor) {
    if (!rejectsWrites(master)) {
      return false;
    }
    if (hasSuccessor || master.inFailover()) {
      return seenFor.compareTo(WITH_SUCCESSOR) >= 0;
    }
    return !followsMember || seenFor.compareTo(BEFORE_PROMOTION) >= 0;
  }
}
