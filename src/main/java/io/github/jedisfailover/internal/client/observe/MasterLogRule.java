package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides which changes of a group's master are logged, and when. A very short outage is not
 * logged, and related events become one line once all of them are known. The class is pure, and
 * times are in milliseconds. Not thread-safe.
 */
@NullMarked
final class MasterLogRule {
  /** A shorter outage of the master, or a shorter wait of writes, is not logged. */
  static final long AWAY = 500;

  /** Replaces {@link #AWAY} at startup, when the monitors must check the master first. */
  static final long LOOKED_AT = 3_000;

  /**
   * Replaces {@link #AWAY} for a master that answers as a replica. In a switchover, a non-voting
   * client sees that before the monitors announce the successor.
   */
  static final long STEPPED_DOWN = 3_000;

  /** How long the line about a new master waits for the first write to that master. */
  static final long FIRST_WRITE = 1_000;

  /** How long an answered call shows that the master works, although no monitor reaches it. */
  static final long ANSWERED = 3_000;

  /** Stands for an unknown duration. */
  static final long NONE = -1;

  private final Function<NodeAddress, String> downReason;
  private final LongSupplier sinceLastAnswer;
  private final Output output;
  private boolean begun;
  private boolean everReachable; // whether any master has been reachable
  private @Nullable NodeAddress master; // the last known master
  private @Nullable Outage outage; // null while the master is reachable
  private @Nullable Change change; // null unless a change is waiting to be logged
  private @Nullable Unexplained unexplained; // null unless that change is waiting for its reason

  /** Writes the lines. */
  interface Output {
    /** Reports the first master of a client that started without one. */
    void found(NodeAddress master);

    /**
     * Reports an unavailable master.
     *
     * @param why the text that follows the address; empty if the reason is unknown
     */
    void lost(NodeAddress master, String why);

    /** Reports a master that answers this client's calls, but not the monitor. */
    void servesUnmonitored(NodeAddress master);

    /**
     * Reports that the same master is available again.
     *
     * @param waited how long writes waited, or {@link #NONE}
     */
    void back(NodeAddress master, long waited);

    /**
     * Reports a failover or a switchover.
     *
     * @param why the text that follows the address of the old master; empty if it was healthy
     * @param waited how long writes waited, or {@link #NONE}
     */
    void replaced(NodeAddress old, NodeAddress master, long epoch, String why, long waited);

    /**
     * Reports, as soon as it is known, that the switch at this time has replaced a failed master.
     */
    void failed(NodeAddress old, long millis);

    /** Reports a wait that was not known yet when the earlier lines were written. */
    void writesResumed(NodeAddress master, long waited);
  }

  /** A period in which the monitors consider the master unreachable. */
  private static final class Outage {
    private final long since;
    private boolean steppedDown;
    private boolean reported;
    private boolean reportedAsServing;
    private String reportedReason = "";
    private long waited = NONE; // known if calls noticed the master's return first

    private Outage(long since) {
      this.since = since;
    }
  }

  /**
   * A switch to another master, or the return of the same one.
   *
   * @param ended the outage that the return ended; {@code null} for a switch
   */
  private record Change(
      NodeAddress from, NodeAddress to, long epoch, String why, long at, @Nullable Outage ended) {}

  /**
   * A switch away from an unreachable master, for which no reason is known yet. A client can find
   * the new master on the nodes before the leader's heartbeat brings the reason.
   */
  private static final class Unexplained {
    private final String earlierReason; // with which the old master was logged as lost
    private long waited = NONE;

    private Unexplained(String earlierReason) {
      this.earlierReason = earlierReason;
    }
  }

  /**
   * Creates the rule.
   *
   * @param downReason gives the reason why a master is unavailable or was replaced; empty if
   *     unknown
   * @param sinceLastAnswer gives the time since the master last answered a call, or {@link #NONE}
   */
  MasterLogRule(
      Function<NodeAddress, String> downReason, LongSupplier sinceLastAnswer, Output output) {
    this.downReason = downReason;
    this.sinceLastAnswer = sinceLastAnswer;
    this.output = output;
  }

  /** Starts reporting. The state until now counts as already logged. */
  void begin() {
    begun = true;
    change = null;
    unexplained = null;
  }

  /** Processes a new snapshot. */
  void changed(TopologySnapshot now, long millis) {
    Optional<NodeView> known = now.master();
    boolean usable = known.filter(NodeView::reachable).isPresent();
    everReachable |= usable;
    NodeAddress next = known.map(NodeView::address).orElse(master);
    if (next != null && !next.equals(master)) {
      replace(next, now, millis);
    } else if (change != null && unexplained != null && !isUnreachable(change.from(), now)) {
      explain(usable ? downReason.apply(change.from()) : "");
    }
    if (!usable && outage == null && master != null) {
      Outage interrupted = endedOutage();
      outage = interrupted != null ? interrupted : new Outage(millis);
      outage.steppedDown = isReachableReplica(master, now);
      change = interrupted != null ? null : change;
    } else if (usable && outage != null && master != null) {
      Outage ended = outage;
      outage = null;
      change = change == null ? new Change(master, master, 0, "", millis, ended) : change;
      if (ended.waited != NONE) {
        reportChange(ended.waited);
      }
    }
  }

  /** Returns the outage that the unreported change ended, if that change is a return. */
  private @Nullable Outage endedOutage() {
    return change == null ? null : change.ended();
  }

  private void replace(NodeAddress next, TopologySnapshot now, long millis) {
    if (endedOutage() == null) {
      reportChange(NONE); // An earlier switch may still be unreported.
    }
    NodeAddress old = master;
    String earlierReason = outage == null ? "" : outage.reportedReason;
    master = next;
    outage = null;
    if (old == null) {
      if (begun) {
        output.found(next);
      }
      return;
    }
    String why = downReason.apply(old);
    noteSwitch(new Change(old, next, now.version().configEpoch(), why, millis, null));
    unexplained = why.isEmpty() && isUnreachable(old, now) ? new Unexplained(earlierReason) : null;
  }

  private void noteSwitch(Change next) {
    change = next;
    if (!next.why().isEmpty()) {
      output.failed(next.from(), next.at());
    }
  }

  private static boolean isUnreachable(NodeAddress node, TopologySnapshot now) {
    return now.nodes().stream().anyMatch(view -> view.address().equals(node) && !view.reachable());
  }

  private static boolean isReachableReplica(NodeAddress node, TopologySnapshot now) {
    return now.replicas().stream()
        .anyMatch(view -> view.address().equals(node) && view.reachable());
  }

  /** Ends the wait for a reason, and writes the line if a call has reached the new master. */
  private void explain(String why) {
    Change pending = change;
    Unexplained awaited = unexplained;
    unexplained = null;
    if (pending != null && awaited != null) {
      noteSwitch(
          new Change(pending.from(), pending.to(), pending.epoch(), why, pending.at(), null));
      if (awaited.waited != NONE) {
        reportChange(awaited.waited);
      }
    }
  }

  /**
   * Records that a master answered a call after calls had to wait.
   *
   * @param waited how long they waited
   */
  void resumed(NodeAddress at, long waited) {
    if (change != null && change.to().equals(at)) {
      if (unexplained == null) {
        reportChange(waited);
      } else {
        unexplained.waited = Math.max(unexplained.waited, waited);
      }
    } else if (outage != null && at.equals(master)) {
      outage.waited = waited;
    } else if (begun && waited >= AWAY) {
      output.writesResumed(at, waited);
    }
  }

  private void reportChange(long waited) {
    if (unexplained != null) {
      explain(unexplained.earlierReason);
    }
    Change pending = change;
    change = null;
    if (pending == null || !begun) {
      return;
    }
    Outage ended = pending.ended();
    if (ended == null) {
      output.replaced(pending.from(), pending.to(), pending.epoch(), pending.why(), waited);
    } else if (ended.reported || ended.reportedAsServing || waited >= AWAY) {
      output.back(pending.to(), waited);
    }
  }

  /** Writes the lines that are due. */
  void reportDue(long millis) {
    if (change != null && unexplained != null && outage == null) {
      Optional.of(downReason.apply(change.from()))
          .filter(why -> !why.isEmpty())
          .ifPresent(this::explain);
    }
    if (change != null && millis - change.at() >= FIRST_WRITE) {
      reportChange(NONE);
    }
    long delay = everReachable ? AWAY : LOOKED_AT;
    if (begun
        && master != null
        && outage != null
        && !outage.reported
        && millis - outage.since >= (outage.steppedDown ? STEPPED_DOWN : delay)) {
      reportOutage(master, outage, millis);
    }
  }

  private void reportOutage(NodeAddress node, Outage current, long millis) {
    String why = downReason.apply(node);
    long ago = sinceLastAnswer.getAsLong();
    // A reply that was in flight when the master failed proves nothing.
    boolean answers = ago != NONE && ago < ANSWERED && millis - ago >= current.since + AWAY / 2;
    if (!answers || !(why.isEmpty() || why.startsWith("does not answer"))) {
      current.reported = true;
      current.reportedReason = why;
      output.lost(node, why.isEmpty() && current.steppedDown ? "has been made a replica" : why);
    } else if (!current.reportedAsServing) {
      current.reportedAsServing = true;
      output.servesUnmonitored(node);
    }
  }

  /** Whether a line will become due without any further event. */
  boolean hasPendingReport() {
    return begun && (change != null || outage != null && !outage.reported);
  }
}
