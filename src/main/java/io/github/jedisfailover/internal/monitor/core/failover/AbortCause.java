package io.github.jedisfailover.internal.monitor.core.failover;

import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Handover;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * Why a failover or a switchover is aborted. Sentinel has one event for many causes, so an operator
 * needs a sentence in addition.
 *
 * <p>A sentence states only what the monitor has observed. A missing reply does not blame the node,
 * because a starved monitor also sends its commands and reads the replies late.
 *
 * @param event the name of the event for Sentinel's clients
 * @param text one or more sentences, without the last full stop
 */
@NullMarked
record AbortCause(String event, String text) {
  private static final String TIMEOUT = "-failover-abort-slave-timeout";
  private static final String NOT_ELECTED = "-failover-abort-not-elected";
  private static final String MASTER_STAYS = "-failover-abort-master-is-back";
  private static final String SLOW = ". That node, the network or this monitor's process is slow";

  static final AbortCause SPLIT_VOTE =
      new AbortCause(NOT_ELECTED, "Another monitor started an election at the same time");
  static final AbortCause SUPERSEDED =
      new AbortCause(NOT_ELECTED, "This monitor lost the lead to another one in a later election");
  static final AbortCause SETTLED =
      new AbortCause(NOT_ELECTED, "An operator has forced a master with settle");
  static final AbortCause STALLED =
      new AbortCause(
          NOT_ELECTED, "This monitor's process was paused. Check for GC pauses and CPU starvation");
  static final AbortCause VOTE_NOT_SAVED =
      new AbortCause(NOT_ELECTED, "This monitor could not save its vote. Check its disk");
  static final AbortCause NO_CANDIDATE =
      new AbortCause("-failover-abort-no-good-slave", "No replica is eligible for promotion");
  static final AbortCause MASTER_IS_BACK =
      new AbortCause(MASTER_STAYS, "The master has returned, and keeps its role");
  static final AbortCause MASTER_UNCONFIRMED =
      new AbortCause(MASTER_STAYS, "No leader has confirmed the group's first master yet");

  static AbortCause noMajority(long millis) {
    String text = "A majority of the monitors did not vote for this one within %s ms";
    return new AbortCause(NOT_ELECTED, text.formatted(millis));
  }

  /** The master is disconnected or marked as down. */
  static AbortCause masterLost(Group g) {
    WatchedNode master = g.master();
    return master.link.up()
        ? timeout("This monitor has marked the master %s as down", master.address())
        : disconnected("master", master);
  }

  /** The pause has not led to a replica with all writes. */
  static AbortCause notCaughtUp(Group g, Handover h) {
    WatchedNode next = selected(g);
    if (!h.refusal.isEmpty()) {
      return timeout("The master %s rejected CLIENT PAUSE (%s)", h.master.address(), h.refusal);
    } else if (!g.master().usable()) {
      return masterLost(g);
    } else if (h.offset == Times.NEVER) {
      return timeout(
          "This monitor received no confirmation of the write pause from the master %s within %s ms"
              + SLOW,
          h.master.address(),
          h.orderMillis());
    } else if (h.caughtUp(next) || !next.link.up()) {
      return promotionNotSent(g, h);
    } else if (next.infoAt() <= h.since) {
      return timeout(
          "This monitor received no replication offset from the replica %s within %s ms" + SLOW,
          next.address(),
          h.orderMillis());
    } else if (!next.follows(h.master.address())) {
      return timeout("The replica %s has stopped replicating from the master", next.address());
    }
    return timeout(
        "The replica %s did not catch up within %s ms. It was %s bytes behind in its last reply",
        next.address(), h.orderMillis(), h.offset - next.info().offset());
  }

  /** Too little of the pause is left for a promotion. */
  static AbortCause promotionNotSent(Group g, Handover h) {
    WatchedNode next = selected(g);
    return next.link.up()
        ? timeout(
            "The replica %s caught up, but this monitor could not start its promotion within %s ms. Check for GC pauses and CPU starvation",
            next.address(), h.orderMillis())
        : disconnected("replica", next);
  }

  static AbortCause promotionRejected(Group g) {
    return timeout(
        "The replica %s rejected its promotion. Check the ACL permissions of the monitors' user, and renamed commands",
        selected(g).address());
  }

  static AbortCause replicaChanged(Group g) {
    return timeout(
        "The replica %s may have restarted or lost its data since it was selected",
        selected(g).address());
  }

  static AbortCause promotionLate(Group g) {
    return timeout(
        "The write pause of %s ms ended before this monitor saw the promotion of the replica %s",
        pauseMillis(g), selected(g).address());
  }

  /** The replica was promoted, and the master is not known to have stepped down. */
  static AbortCause notDemoted(Group g) {
    WatchedNode master = g.master();
    if (!master.usable()) {
      return masterLost(g);
    }
    return master.obeys()
        ? timeout(
            "The write pause of %s ms ended before this monitor saw the demotion of the master %s",
            pauseMillis(g), master.address())
        : timeout(
            "The master %s rejected its demotion. Check the ACL permissions of the monitors' user, and renamed commands",
            master.address());
  }

  /** One phase has lasted for {@code failoverTimeout}. */
  static AbortCause phaseTimedOut(Group g) {
    long millis = g.settings.failoverTimeoutMillis();
    return switch (g.failover().phase()) {
      case SEND_SLAVEOF_NOONE -> disconnected("replica", selected(g));
      case WAIT_PROMOTION ->
          timeout(
              "This monitor did not see the promotion of the replica %s within %s ms",
              selected(g).address(), millis);
      default -> timeout("This monitor could not select a master within %s ms", millis);
    };
  }

  private static AbortCause disconnected(String role, WatchedNode node) {
    String why = node.link.lostBy();
    return timeout(
        "This monitor lost its connection to the %s %s%s",
        role, node.address(), why.isEmpty() ? "" : " (" + why + ")");
  }

  private static AbortCause timeout(String format, Object... values) {
    return new AbortCause(TIMEOUT, format.formatted(values));
  }

  private static WatchedNode selected(Group g) {
    return Objects.requireNonNull(g.failover().promoted());
  }

  private static long pauseMillis(Group g) {
    Handover h = Objects.requireNonNull(g.failover().handover());
    return h.pausedUntil - h.since;
  }
}
