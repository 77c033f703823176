package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * What people are told of a group's master, and when; pure. What was over before anybody could have
 * looked is left out, and what belongs together is told once, when all of it is known. Times are in
 * milliseconds. Not thread-safe.
 */
@NullMarked
final class MasterLogRule {
  /** A master that is gone for less is no news, nor are writes that waited for less. */
  static final long AWAY = 500;

  /** The same at the start, when the monitors have to look at it first. */
  static final long LOOKED_AT = 3_000;

  /** For so long a change of the master waits for the first write at the new one. */
  static final long FIRST_WRITE = 1_000;

  /** Where a time is asked for: there is none. */
  static final long NONE = -1;

  private final Function<NodeAddress, String> trouble;
  private final Teller teller;
  private boolean begun;
  private boolean used; // whether there was one that could be
  private NodeAddress master; // the last one that was known
  private Loss loss; // null while it can be used
  private Change change; // null unless there is one to be told of

  /** Writes the lines. */
  interface Teller {
    /** The first one, after a start without. */
    void found(NodeAddress master);

    /**
     * @param why follows the address; empty if nobody knows
     */
    void lost(NodeAddress master, String why);

    /**
     * @param waited how long writes did, or {@link #NONE}
     */
    void back(NodeAddress master, long waited);

    /**
     * @param why the old one was replaced, to follow its address; empty if it was well
     * @param waited how long writes did, or {@link #NONE}
     */
    void replaced(NodeAddress old, NodeAddress master, long epoch, String why, long waited);

    /** What the lines before could not tell yet. */
    void writesGoOn(NodeAddress master, long waited);
  }

  /** Of the master, for its monitors. */
  private static final class Loss {
    private final long since;
    private boolean told;
    private long waited = NONE; // known if calls noticed its return first

    private Loss(long since) {
      this.since = since;
    }
  }

  /**
   * To another master, or back to the same.
   *
   * @param ended what it ended; {@code null} if the master was another one
   */
  private record Change(
      NodeAddress from, NodeAddress to, long epoch, String why, long at, Loss ended) {}

  /**
   * @param trouble why a master cannot be used, or was replaced; empty if nobody knows
   */
  MasterLogRule(Function<NodeAddress, String> trouble, Teller teller) {
    this.trouble = trouble;
    this.teller = teller;
  }

  /** What was known until now is told already. */
  void begin() {
    begun = true;
    change = null;
  }

  /**
   * @return the master that was replaced just now by another one, as far as it was in trouble
   */
  Optional<NodeAddress> changed(TopologySnapshot now, long millis) {
    Optional<NodeView> known = now.master();
    boolean usable = known.filter(NodeView::reachable).isPresent();
    used |= usable;
    NodeAddress next = known.map(NodeView::address).orElse(master);
    Optional<NodeAddress> failed = Optional.empty();
    if (next != null && !next.equals(master)) {
      failed = replace(next, now.version().configEpoch(), millis);
    }
    if (!usable && loss == null && master != null) {
      boolean again = isReturn(change);
      loss = again ? change.ended() : new Loss(millis);
      change = again ? null : change;
    } else if (usable && loss != null) {
      Loss ended = loss;
      loss = null;
      change = change == null ? new Change(master, master, 0, "", millis, ended) : change;
      if (ended.waited != NONE) {
        tellChange(ended.waited);
      }
    }
    return failed;
  }

  private static boolean isReturn(Change change) {
    return change != null && change.ended() != null;
  }

  private Optional<NodeAddress> replace(NodeAddress next, long epoch, long millis) {
    if (!isReturn(change)) {
      tellChange(NONE); // an earlier one
    }
    NodeAddress old = master;
    master = next;
    loss = null;
    if (old == null) {
      if (begun) {
        teller.found(next);
      }
      return Optional.empty();
    }
    String why = trouble.apply(old);
    change = new Change(old, next, epoch, why, millis, null);
    return why.isEmpty() ? Optional.empty() : Optional.of(old);
  }

  /**
   * A master has answered the first call for it after others had to wait.
   *
   * @param waited for how long
   */
  void resumed(NodeAddress at, long waited) {
    if (change != null && change.to().equals(at)) {
      tellChange(waited);
    } else if (loss != null && at.equals(master)) {
      loss.waited = waited;
    } else if (begun && waited >= AWAY) {
      teller.writesGoOn(at, waited);
    }
  }

  private void tellChange(long waited) {
    Change told = change;
    change = null;
    if (told == null || !begun) {
      return;
    }
    if (!isReturn(told)) {
      teller.replaced(told.from(), told.to(), told.epoch(), told.why(), waited);
    } else if (told.ended().told || waited >= AWAY) {
      teller.back(told.to(), waited);
    }
  }

  /** Tells what is due. */
  void look(long millis) {
    if (change != null && millis - change.at() >= FIRST_WRITE) {
      tellChange(NONE);
    }
    long patience = used ? AWAY : LOOKED_AT;
    if (begun && loss != null && !loss.told && millis - loss.since >= patience) {
      loss.told = true;
      teller.lost(master, trouble.apply(master));
    }
  }

  /** Whether there will be something to tell without further news. */
  boolean isOpen() {
    return begun && (change != null || loss != null && !loss.told);
  }
}
