package io.github.jedisfailover.internal.monitor.core.quorum;

import io.github.jedisfailover.internal.monitor.core.decision.FailureTable;
import io.github.jedisfailover.internal.monitor.core.decision.FailureTable.Verdict;
import io.github.jedisfailover.internal.monitor.core.decision.HangRule;
import io.github.jedisfailover.internal.monitor.core.decision.ScriptSigns;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.HostSigns;
import io.github.jedisfailover.internal.monitor.core.state.LinkHealth;
import io.github.jedisfailover.internal.monitor.core.state.MasterTerm;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import org.jspecify.annotations.NullMarked;

/**
 * Applies {@link FailureTable} to a group: collects its inputs, and records a master that is gone.
 */
@NullMarked
public final class FailureRule {
  private final CoreState s;
  private final ReplicaInquiry replicas;

  public FailureRule(CoreState state) {
    this.s = state;
    this.replicas = new ReplicaInquiry(state);
  }

  /** The table for what the monitor sees itself. */
  public static FailureTable observe(CoreState s, Group g) {
    WatchedNode m = g.master();
    HostSigns host = m.link.host;
    long unanswered = m.link.silence(s.now);
    if (s.departures.patience()) {
      // All clients reconnect to a new master at once, so it gets a second downAfter.
      unanswered =
          Math.min(unanswered, s.now - g.term().patientSince() - g.settings.downAfterMillis());
    }
    // A crash closes the listening socket at once. A load balancer drops a busy server later.
    boolean listenedWhileSilent =
        host.unrefusedDialAt() > s.now - m.link.silence(s.now) + Times.TICK;
    boolean refusing =
        !listenedWhileSilent
            && (host.refusesSince(s.now) != Times.NEVER || host.dialsRefusedSince() != Times.NEVER);
    FailureTable.Master master =
        new FailureTable.Master(
            m.hasFreshInfo() && m.process().isStopping(),
            host.rejects() && !g.term().hasMoved(),
            host.closedAt() != Times.NEVER || wasGivenUp(g),
            host.refusesSince(s.now) != Times.NEVER,
            host.idle(),
            refusing ? m.link.silence(s.now) : 0,
            unanswered,
            hungMillis(s, g),
            s.now - host.aliveAt(),
            host.failedDials(),
            script(s, g));
    return new FailureTable(
        g.settings, s.departures, s.elected, master, FailureTable.Replicas.NOT_ASKED);
  }

  /** In a pause, the replicas keep their links, so that they can still show an exit. */
  private static long hungMillis(CoreState s, Group g) {
    LinkHealth link = g.master().link;
    HangRule rule =
        new HangRule(
            link.silence(s.now),
            s.now - link.lastError(),
            s.now - link.watchedSince,
            s.now - g.term().newSince());
    return s.paused ? 0 : rule.countedMillis(g.settings);
  }

  /**
   * A {@code BUSY} reply withdraws no verdict on which a failover may rest, because an aborted
   * failover delays the next one.
   */
  private static FailureTable.Script script(CoreState s, Group g) {
    ScriptSigns script = g.master().link.script;
    boolean running = script.isRunning();
    boolean mayEnd = script.killSent() ? script.awaitsKill(s.now) : running;
    boolean decided = s.elected ? g.term().isObjectivelyDown() : g.term().isSilent();
    if (mayEnd && !decided && s.departures.livingMaster()) {
      return FailureTable.Script.MAY_END;
    }
    return running ? FailureTable.Script.CONTINUES : FailureTable.Script.NONE;
  }

  /**
   * Whether an earlier leader has detached the replicas, as it does after an exit in a pause. If
   * the master's address has vanished since, this monitor sees no other sign of that exit.
   */
  private static boolean wasGivenUp(Group g) {
    return g.master().link.host.isInherited()
        && g.replicas.values().stream().anyMatch(g::isSetAside);
  }

  /**
   * Starts and ends {@code restartGrace}, also during TILT. The grace only delays a failover, so a
   * closed connection is enough evidence. A server that restarts quickly, or behind a proxy, never
   * refuses a connection.
   */
  public void trackRestart(Group g) {
    WatchedNode m = g.master();
    if (m.hasFreshInfo() && !m.loads() && !g.hasUnacceptedMaster() && !hasExited(g)) {
      g.term().endRestart();
    } else if (s.departures.endedMaster() && m.link.host.wasClosed() && !g.term().isSilent()) {
      g.term().expectRestart(s.now);
    }
  }

  /** The connection to a process that has exited can stay open, so its last INFO looks fresh. */
  private static boolean hasExited(Group g) {
    return g.term().goneBy() == Verdict.PROBABLY_EXITED;
  }

  /** Called after each input that concerns the group. */
  public void afterInput(Group g) {
    MasterTerm term = g.term();
    WatchedNode m = g.master();
    if (m.link.host.isInherited() && !m.link.isExpected()) {
      // The master may have failed long before this monitor was elected. Its replicas know when.
      ReplicaInquiry.lastLinkLoss(g).ifPresent(m.link::silentSince);
    }
    if (term.isGone() && m.link.answers()) {
      term.answerAgain();
    }
    FailureTable table = observe(s, g);
    boolean open = !g.promotionSeen() && term.goneBy() != Verdict.EXITED;
    if (open && table.needsDials() && m.link.host.beginDial(s.now, FailureTable.PROBE_MILLIS)) {
      s.act(new CoreAction.Dial(m.target, s.now));
    }
    boolean heard = s.elected && !m.link.answers() && g.suspicion.heardAt() != Times.NEVER;
    if (open && (heard || table.needsReplicas())) {
      boolean exit = table.mayHaveExited() || table.hasStoppedListening();
      table = table.with(replicas.ask(g, exit ? exitedSince(g) : Times.NEVER));
    } else {
      g.suspicion.witnesses.clear();
    }
    if (table.needsReconnects()) {
      replicas.reconnect(g);
    }
    g.suspicion.verdict = table.verdict();
    g.suspicion.suspected = table.suspects();
    if (!term.isGone()) {
      apply(g, g.suspicion.verdict);
    } else if (hasReappeared(g)) {
      term.answerAgain();
    }
  }

  /** A verdict without proof of an exit is withdrawn if it has not led to a failover. */
  private static boolean hasReappeared(Group g) {
    Verdict verdict = g.suspicion.verdict;
    return g.term().goneBy() != Verdict.EXITED
        && !g.failingOver()
        && !g.suspicion.suspected
        && verdict != Verdict.HUNG;
  }

  private long exitedSince(Group g) {
    HostSigns host = g.master().link.host;
    long refused = host.refusesSince(s.now);
    long closed = refused == Times.NEVER ? host.closedAt() : refused;
    return closed == Times.NEVER ? host.dialsRefusedSince() : closed;
  }

  /** Unless its exit is certain, the master may still serve clients that hold a lease. */
  private void apply(Group g, Verdict verdict) {
    boolean presumed = verdict == Verdict.PROBABLY_EXITED || verdict.isEarlyTimeout();
    if (verdict != Verdict.EXITED && !(presumed && g.suspicion.leasesExpired)) {
      return;
    }
    LinkHealth link = g.master().link;
    long since = presumed ? link.lastPong() : exitedSince(g);
    if (verdict == Verdict.HUNG_EARLY) {
      // The master may have served clients long after its replicas lost their links.
      since = Math.min(since, s.now - hungMillis(s, g));
    } else if (link.host.isInherited()) {
      since = Math.min(since, ReplicaInquiry.goneSince(g).orElse(since));
    }
    g.term().markGone(verdict, since);
    if (!verdict.isEarlyTimeout()) {
      g.term().expectRestart(link.host.isInherited() ? since : exitedSince(g));
    }
  }
}
