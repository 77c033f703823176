package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.Optional;
import java.util.function.Function;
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

  /** How long the line about a new master waits for the first write to that master. */
  static final long FIRST_WRITE = 1_000;

  /** Stands for an unknown duration. */
  static final long NONE = -1;

  private final Function<NodeAddress, String> downReason;
  private final Output output;
  private boolean begun;
  private boolean everReachable; // whether any master has been reachable
  private @Nullable NodeAddress master; // the last known master
  private @Nullable Outage outage; // null while the master is reachable
  private @Nullable Change change; // null unless a change is waiting to be logged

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

    /** Reports a wait that was not known yet when the earlier lines were written. */
    void writesResumed(NodeAddress master, long waited);
  }

  /** A period in which the monitors consider the master unreachable. */
  private static final class Outage {
    private final long since;
    private boolean reported;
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
   * Creates the rule.
   *
   * @param downReason gives the reason why a master is unavailable or was replaced; empty if
   *     unknown
   */
  MasterLogRule(Function<NodeAddress, String> downReason, Output output) {
    this.downReason = downReason;
    this.output = output;
  }

  /** Starts reporting. The state until now counts as already logged. */
  void begin() {
    begun = true;
    change = null;
  }

  /**
   * Processes a new snapshot.
   *
   * @return the old master, if this snapshot replaced it because it had failed
   */
  Optional<NodeAddress> changed(TopologySnapshot now, long millis) {
    Optional<NodeView> known = now.master();
    boolean usable = known.filter(NodeView::reachable).isPresent();
    everReachable |= usable;
    NodeAddress next = known.map(NodeView::address).orElse(master);
    Optional<NodeAddress> failed = Optional.empty();
    if (next != null && !next.equals(master)) {
      failed = replace(next, now.version().configEpoch(), millis);
    }
    if (!usable && outage == null && master != null) {
      Outage interrupted = endedOutage();
      outage = interrupted != null ? interrupted : new Outage(millis);
      change = interrupted != null ? null : change;
    } else if (usable && outage != null && master != null) {
      Outage ended = outage;
      outage = null;
      change = change == null ? new Change(master, master, 0, "", millis, ended) : change;
      if (ended.waited != NONE) {
        reportChange(ended.waited);
      }
    }
    return failed;
  }

  /** Returns the outage that the unreported change ended, if that change is a return. */
  private @Nullable Outage endedOutage() {
    return change == null ? null : change.ended();
  }

  private Optional<NodeAddress> replace(NodeAddress next, long epoch, long millis) {
    if (endedOutage() == null) {
      reportChange(NONE); // An earlier switch may still be unreported.
    }
    NodeAddress old = master;
    master = next;
    outage = null;
    if (old == null) {
      if (begun) {
        output.found(next);
      }
      return Optional.empty();
    }
    String why = downReason.apply(old);
    change = new Change(old, next, epoch, why, millis, null);
    return why.isEmpty() ? Optional.empty() : Optional.of(old);
  }

  /**
   * Records that a master answered a call after calls had to wait.
   *
   * @param waited how long they waited
   */
  void resumed(NodeAddress at, long waited) {
    if (change != null && change.to().equals(at)) {
      reportChange(waited);
    } else if (outage != null && at.equals(master)) {
      outage.waited = waited;
    } else if (begun && waited >= AWAY) {
      output.writesResumed(at, waited);
    }
  }

  private void reportChange(long waited) {
    Change pending = change;
    change = null;
    if (pending == null || !begun) {
      return;
    }
    Outage ended = pending.ended();
    if (ended == null) {
      output.replaced(pending.from(), pending.to(), pending.epoch(), pending.why(), waited);
    } else if (ended.reported || waited >= AWAY) {
      output.back(pending.to(), waited);
    }
  }

  /** Writes the lines that are due. */
  void reportDue(long millis) {
    if (change != null && millis - change.at() >= FIRST_WRITE) {
      reportChange(NONE);
    }
    long delay = everReachable ? AWAY : LOOKED_AT;
    if (begun
        && master != null
        && outage != null
        && !outage.reported
        && millis - outage.since >= delay) {
      outage.reported = true;
      output.lost(master, downReason.apply(master));
    }
  }

  /** Whether a line will become due without any further event. */
  boolean hasPendingReport() {
    return begun && (change != null || outage != null && !outage.reported);
  }
}
