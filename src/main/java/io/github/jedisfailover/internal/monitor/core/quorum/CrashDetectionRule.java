package io.github.jedisfailover.internal.monitor.core.quorum;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.MasterTerm;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/**
 * Detects that the master's process has exited, so that a failover need not wait for {@code
 * down-after-milliseconds}.
 *
 * <p>A firewall or a proxy can also close a connection and refuse new ones. The replicas reach the
 * master by another path, so each reachable replica must have lost its link too, and one of them
 * just now. A master that does not respond, has a full disk or is unreachable may still be running,
 * so it is left to the timeout.
 *
 * <p>A monitor that the nodes elect after the crash has had no connection that could close. It
 * relies on refused connections and on the replicas, whenever they lost their links.
 */
@NullMarked
public final class CrashDetectionRule {
  /** A replica notices the loss of its master within milliseconds, unless it is busy. */
  private static final long NOTICE_MILLIS = 300;

  /** Replicas report the downtime of their link in whole seconds. */
  private static final long ROUNDING_MILLIS = 1_000;

  private final CoreState s;

  public CrashDetectionRule(CoreState state) {
    this.s = state;
  }

  /**
   * Starts and ends {@code restartGrace}, also during TILT. The grace only delays a failover, so a
   * closed connection is enough evidence. A server that restarts quickly, or behind a proxy, never
   * refuses a connection.
   */
  public void trackRestart(Group g) {
    WatchedNode m = g.master();
    if (m.hasFreshInfo() && !m.loads() && !g.hasUnacceptedMaster()) {
      g.term().endRestart();
    } else if (s.departures.endedMaster() && m.link.wasClosed() && !g.term().isSilent()) {
      g.term().expectRestart(s.now);
    }
  }

  /** Called after each input that concerns the group. */
  public void afterInput(Group g) {
    MasterTerm term = g.term();
    if (term.hasExited() && g.master().link.answers()) {
      term.answerAgain();
    } else if (!term.hasExited() && s.departures.endedMaster() && !term.isSilent()) {
      long since = g.master().link.vacantSince(s.now);
      if (since != NEVER && replicasConfirm(g, since)) {
        boolean unobserved = g.master().link.isInherited();
        term.exit(unobserved ? Math.min(since, lastLinkLoss(g).orElse(since)) : since);
      }
    }
  }

  /** When the last replica lost the master; empty if one still has it or has not reported yet. */
  static OptionalLong lastLinkLoss(Group g) {
    boolean unknown =
        g.replicas.values().stream().anyMatch(r -> r.member() && r.usable() && r.info() == null);
    List<WatchedNode> replicas = SuspicionRule.replicas(g);
    if (unknown || replicas.stream().anyMatch(r -> r.info().linkUp() || r.info().syncing())) {
      return OptionalLong.empty();
    }
    return replicas.stream()
        .filter(r -> r.info().linkDownSeconds() >= 0)
        .mapToLong(
            r -> r.infoAt() - Math.max(0, r.info().linkDownSeconds() * 1_000 - ROUNDING_MILLIS))
        .max();
  }

  private boolean replicasConfirm(Group g, long since) {
    boolean allConfirm = true;
    boolean lost = false;
    for (WatchedNode r : g.replicas.values()) {
      if (r.aliasOf() != null || !r.usable()) {
        continue;
      }
      boolean fresh = r.infoAt() >= since;
      lost |= fresh && g.master().link.isInherited();
      if (fresh && !replicatesFromMaster(g, r)) {
        continue;
      }
      boolean linkDown = fresh && !r.info().linkUp() && !r.info().syncing();
      lost |= linkDown && lostSince(r, since);
      if (!linkDown) {
        allConfirm = false;
        askAgain(r, since);
      }
    }

    return allConfirm && lost;
  }

  private static boolean replicatesFromMaster(Group g, WatchedNode r) {
    return r.member() && !r.reportsMaster() && g.master().address().equals(r.reportedMaster());
  }

  /** A replica that lost its link earlier is no evidence of this crash. */
  private boolean lostSince(WatchedNode r, long since) {
    long seconds = r.info().linkDownSeconds();
    return seconds >= 0 && seconds * 1_000 <= s.now - since + NOTICE_MILLIS + ROUNDING_MILLIS;
  }

  private void askAgain(WatchedNode r, long since) {
    boolean soon = s.now - since < NOTICE_MILLIS;
    long period = soon ? Times.TICK : Times.INFO_PERIOD_AWAITED;
    if (r.infoAskedAt() < since || s.now - r.infoAskedAt() >= period) {
      s.askInfo(r);
    }
  }
}
