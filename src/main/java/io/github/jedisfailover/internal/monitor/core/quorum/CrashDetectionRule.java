package io.github.jedisfailover.internal.monitor.core.quorum;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.MasterTerm;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import org.jspecify.annotations.NullMarked;

/**
 * Whether the master's process has ended: then nobody need wait for its silence.
 *
 * <p>A connection that was closed and new ones that are refused may be a firewall's doing, or that
 * of a proxy. The replicas come another way: each that can be asked must have lost its master too,
 * and one of them just now. Whatever else there is to see, such as a master that is silent, or
 * full, or cannot be reached, says nothing of its process, and is left to {@code
 * down-after-milliseconds}.
 */
@NullMarked
public final class CrashDetectionRule {
  /** A replica notices its loss within milliseconds, unless it is busy. */
  private static final long SOON = 300;

  /** Replicas tell whole seconds. */
  private static final long ROUNDED = 1_000;

  private final CoreState s;

  public CrashDetectionRule(CoreState state) {
    this.s = state;
  }

  /** After each input that concerns the group. */
  public void look(Group g) {
    MasterTerm term = g.term();
    if (term.hasExited() && g.master().link.answers()) {
      term.answerAgain();
    } else if (!term.hasExited() && s.departures.endedMaster() && !term.isSilent()) {
      long since = g.master().link.vacantSince(s.now);
      if (since != NEVER && replicasConfirm(g, since)) {
        term.exit(since);
      }
    }
  }

  private boolean replicasConfirm(Group g, long since) {
    boolean allTold = true;
    boolean lost = false;
    for (WatchedNode r : g.replicas.values()) {
      if (r.aliasOf() != null || !r.usable()) {
        continue;
      }
      boolean told = r.infoAt() >= since;
      if (told && !copies(g, r)) {
        continue;
      }
      boolean lostIt = told && !r.info().linkUp() && !r.info().syncing();
      lost |= lostIt && lostSince(r, since);
      if (!lostIt) {
        allTold = false;
        askAgain(r, since);
      }
    }

    return allTold && lost;
  }

  private static boolean copies(Group g, WatchedNode r) {
    return r.member() && !r.reportsMaster() && g.master().address().equals(r.reportedMaster());
  }

  /** One that has been without its master for longer knows nothing of this. */
  private boolean lostSince(WatchedNode r, long since) {
    long seconds = r.info().linkDownSeconds();
    return seconds >= 0 && seconds * 1_000 <= s.now - since + SOON + ROUNDED;
  }

  private void askAgain(WatchedNode r, long since) {
    boolean soon = s.now - since < SOON;
    long period = soon ? Times.TICK : Times.INFO_PERIOD_AWAITED;
    if (r.infoAskedAt() < since || s.now - r.infoAskedAt() >= period) {
      s.askInfo(r);
    }
  }
}
