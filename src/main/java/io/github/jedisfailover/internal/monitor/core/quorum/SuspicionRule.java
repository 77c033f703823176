package io.github.jedisfailover.internal.monitor.core.quorum;

import io.github.jedisfailover.internal.monitor.core.decision.FailureTable;
import io.github.jedisfailover.internal.monitor.core.decision.MasterTable;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.LinkHealth;
import io.github.jedisfailover.internal.monitor.core.state.Suspicion;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import org.jspecify.annotations.NullMarked;

/**
 * Takes the place of the quorum for a monitor that the nodes have elected. Such a monitor replaces
 * a master that may still accept writes only after it has stored its suspicion on the nodes, and
 * the clients' leases have expired since.
 */
@NullMarked
public final class SuspicionRule {
  private final CoreState s;

  public SuspicionRule(CoreState state) {
    this.s = state;
  }

  /** Whether the master may be marked as objectively down. */
  static boolean permitsFailover(Group g) {
    WatchedNode m = g.master();
    // A new process at the address does not prove that the previous one has exited.
    boolean exitUnseen =
        g.term().decision().row() == MasterTable.Row.EXITED && !g.term().expectsRestart();
    boolean takesNoWrites =
        g.term().isGone()
            || m.hasFreshInfo()
                && (g.hasUnacceptedMaster() || !m.reportsMaster())
                && !g.mayHaveTwoMasters()
                && !exitUnseen;
    boolean confirmed = !g.term().isSilent() || g.suspicion.verdict == FailureTable.Verdict.HUNG;
    return takesNoWrites || g.promotionSeen() || g.suspicion.leasesExpired && confirmed;
  }

  /** Called after each input that concerns the group. */
  public void afterInput(Group g) {
    boolean failed = g.master().sDown() && !g.term().isSilent() || g.mayHaveTwoMasters();
    boolean presumed = g.term().isGone() && g.term().goneBy() != FailureTable.Verdict.EXITED;
    store(
        g, !g.promotionSeen() && (g.failingOver() || failed || presumed || g.suspicion.suspected));
    if (g.suspicion.verdict == FailureTable.Verdict.ALIVE && !g.failingOver()) {
      keepMaster(g);
    }
  }

  /** How long neither this monitor nor a replica has heard from the master. */
  public long silence(Group g) {
    LinkHealth link = g.master().link;
    if (link.script.isRunning()) {
      return link.silence(s.now);
    }
    return Math.min(link.host.rejects() ? 0 : link.silence(s.now), s.now - g.suspicion.heardAt());
  }

  /**
   * Continues the predecessor's count. The fault may have been in that monitor's network, so the
   * master has one lease to answer this one. A failover would have to wait that long anyway.
   */
  public void continueSilence(Group g, long millis) {
    long limit = g.settings.downAfterMillis() - g.settings.leaseMillis();
    g.master().link.silentSince(s.now - Math.min(millis, limit));
  }

  /**
   * The monitor yields only on new evidence, because the master may have failed since a replica
   * heard it.
   */
  private void keepMaster(Group g) {
    if (silence(g) > 0 || s.now - g.suspicion.keptAt <= FailureRule.observe(s, g).limitMillis()) {
      return;
    }
    LinkHealth link = g.master().link;
    String reason =
        link.host.rejects()
            ? "rejects this monitor's connections (" + link.lostBy() + ")"
            : "does not answer this monitor, but a replica reaches it";
    s.logWarning(
        g,
        "Master %s %s. It is alive and is not replaced. Check the network, the credentials and maxclients"
            .formatted(g.master().address(), reason));
    g.suspicion.keptAt = s.now;
    s.act(new CoreAction.YieldLeadership());
  }

  /** The previous leader's suspicion stays until there is a sign that the master is alive. */
  private void store(Group g, boolean suspect) {
    Suspicion state = g.suspicion;
    boolean undecided = state.stored == null && !suspect && !g.master().link.answers();
    if (!undecided && !Boolean.valueOf(suspect).equals(state.stored)) {
      state.stored = suspect;
      state.leasesExpired = false;
      s.act(new CoreAction.Suspect(suspect));
    }
  }
}
