package io.github.jedisfailover.internal.monitor.core.safety;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import io.github.jedisfailover.internal.monitor.core.decision.MasterTable;
import io.github.jedisfailover.internal.monitor.core.decision.ReplicationStatus;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord.Member;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord.Role;
import io.github.jedisfailover.internal.monitor.core.message.MasterOffset;
import io.github.jedisfailover.internal.monitor.core.quorum.MasterDownReason;
import io.github.jedisfailover.internal.monitor.core.quorum.VoterWatch;
import io.github.jedisfailover.internal.monitor.core.settings.Period;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.ElectionState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.MasterTerm;
import io.github.jedisfailover.internal.monitor.core.state.SettleEpochs;
import io.github.jedisfailover.internal.monitor.core.state.Texts;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Applies {@link MasterTable} to a group: collects its inputs, accepts a restarted master, detaches
 * endangered replicas, and keeps the group's record up to date.
 */
@NullMarked
public final class MasterRule {
  /** A replica is stale if its link is down for this many {@code downAfter}, as in Sentinel. */
  private static final int STALE_PERIODS = 9;

  private final CoreState s;
  private final RecordExchange records;
  private final VoterWatch voters;
  private final MovedMasterRule moved;

  public MasterRule(CoreState state, RecordExchange records, VoterWatch voters) {
    this.voters = voters;
    this.s = state;
    this.records = records;
    this.moved = new MovedMasterRule(state);
  }

  /** Called after each input that concerns the group. */
  public void review(Group g) {
    if (moved.observe(g)) {
      masterChanged(g);
    }
    MasterTable.Decision decision = isSteady(g) ? MasterTable.Decision.UNCHANGED : decide(g);
    if (decision.row() == MasterTable.Row.IN_USE && mayBeHeld(g)) {
      decision = MasterTable.Decision.of(MasterTable.Row.UNDECIDED);
    }
    if (s.paused && !g.failingOver()) {
      decision = PauseRule.apply(g, decision, () -> table(g));
    }
    if (decision.row().accepts() && mayAccept(g)) {
      if (!MasterDownReason.ofRestart(g).isEmpty()) {
        note(g, "It remains the master and overwrites its replicas (possible data loss)");
      }
      accept(g);
      decision = MasterTable.Decision.UNCHANGED;
    }
    boolean wasFailed = g.term().hasFailed();
    g.term().decide(decision, holdMillis(g, decision.row()), s.now);
    if (!wasFailed && g.term().hasFailed()) {
      announce(g, decision.row());
    }
    decision.detach().forEach(address -> detach(g, g.node(address)));
  }

  /** A new leader learns only from the replicas' replies that its predecessor has detached them. */
  private boolean mayBeHeld(Group g) {
    return s.elected
        && s.now - g.term().changedAt() < MasterTable.MEMBER_WAIT_MILLIS
        && g.replicas.values().stream()
            .anyMatch(r -> r.info() == null && g.record().members().containsKey(r.address()));
  }

  private static boolean isSteady(Group g) {
    WatchedNode m = g.master();
    boolean healthy =
        m.hasFreshInfo()
            && m.reportsMaster()
            && !g.term().isDown()
            && !g.term().isGone()
            && g.seeds.moves().isEmpty();
    for (WatchedNode r : g.replicas.values()) {
      healthy &= !r.reportsMaster();
    }
    return g.promotionSeen() || healthy && g.record().accepts(m.runId());
  }

  /** A change of roles may be the work of another monitor, whose hello is still in flight. */
  private static long holdMillis(Group g, MasterTable.Row row) {
    boolean roles = row == MasterTable.Row.PROMOTED_ELSEWHERE || row == MasterTable.Row.DEMOTED;
    boolean sameProcess = row == MasterTable.Row.LOST_WITH_COPIES && !g.hasUnacceptedMaster();
    return roles || sameProcess ? Times.ROLE_TOLD : 0;
  }

  private void announce(Group g, MasterTable.Row row) {
    if (row == MasterTable.Row.PROMOTED_ELSEWHERE && g.election.backoffSince() != NEVER) {
      g.election.endBackoff(); // The last attempt did not know of the promoted node.
      // After a recent vote, the candidate may be adopting that node, which a second leader undoes.
      s.takeTurn(g, Math.max(s.now, g.election.votedAt() + Times.ROLE_TOLD));
    }
    if (!MasterDownReason.ofRestart(g).isEmpty()) {
      note(g, outlook(g, row));
    }
  }

  private String outlook(Group g, MasterTable.Row row) {
    if (row != MasterTable.Row.LOST_WITH_COPIES) {
      return "A replica will be promoted" + (s.paused ? " when failovers are resumed" : "");
    }
    return "A replica that is known to have these writes is promoted"
        + (s.paused ? ", at the latest when failovers are resumed" : "")
        + ". If there is none, as after a restart of all nodes, "
        + withoutProof(g);
  }

  private static String withoutProof(Group g) {
    if (g.settings.isStrict()) {
      return "an operator must choose the master with the settle command, because 'whenUncertain' is strict";
    }
    return g.settings.promotesUncertain()
        ? "the monitors choose the master, because 'whenUncertain' is promote"
        : "the monitors choose the node with the best data once all nodes answer";
  }

  private void note(Group g, String consequence) {
    String problem = "Master " + g.master().address() + " " + MasterDownReason.ofRestart(g);
    s.logWarning(g, problem + ". " + consequence);
  }

  public MasterTable.Decision decide(Group g) {
    WatchedNode m = g.master();
    boolean answers = m.hasFreshInfo() && !g.term().isDown() && !g.hasForeignMaster();
    if (answers && g.hasUnacceptedMaster() && s.departures.emptyMaster()) {
      boolean consulted = records.consult(g);
      if (g.record().runId().isEmpty() && !consulted) {
        return MasterTable.Decision.of(MasterTable.Row.UNDECIDED);
      }
      if (g.record().runId().isEmpty() && wasElected(g)) {
        return electedOrEmptied(g);
      }
      if (g.record().runId().isEmpty() && wasUsedWithoutLeader(g)) {
        return MasterTable.Decision.of(MasterTable.Row.IN_USE);
      }
    }
    // A monitor with another DNS answer may have accepted this process.
    if (m.hasFreshInfo()
        && g.hasForeignMaster()
        && !records.consult(g)
        && g.record().runId().isEmpty()) {
      return MasterTable.Decision.of(MasterTable.Row.UNDECIDED);
    }
    return moved.decide(g, table(g));
  }

  /**
   * Whether the running process is taken for the elected master, which no monitor can name. The
   * previous master is ahead of it, so the rows for a restart would undo the failover.
   */
  private static boolean wasElected(Group g) {
    ReplicationStatus m = g.master().status(g.record());
    boolean plausible = g.countsCopies() ? !m.info().replicas().isEmpty() : mayBePromoted(m);
    boolean leads = m.isMaster() && !m.data().loading();
    return leads && g.configEpoch() > 0 && (plausible || SettleEpochs.is(g.configEpoch()));
  }

  private static boolean mayBePromoted(ReplicationStatus master) {
    return !master.isBlank() || !master.data().former().isEmpty();
  }

  /**
   * Replicas also connect to a master that has restarted empty. A blank process is therefore
   * accepted only if a group without {@code copies} would accept it.
   */
  private MasterTable.Decision electedOrEmptied(Group g) {
    if (mayBePromoted(g.master().status(g.record())) || SettleEpochs.is(g.configEpoch())) {
      return MasterTable.Decision.of(MasterTable.Row.RESTARTED);
    }
    MasterTable table = table(g);
    MasterTable.Decision usual = table.withoutCopies().decide();
    boolean noneAhead = usual.row().accepts() || usual.row() == MasterTable.Row.UNDECIDED;
    return noneAhead ? usual : table.decide();
  }

  /**
   * Clients of node election use the only master while a missing node prevents the first election.
   * That node may return with a newer snapshot, and promoting it would discard their writes. A
   * blank master is still replaced, because the node may have the only copy of all earlier data.
   * With an append-only file, a master is blank only until its first write.
   */
  private boolean wasUsedWithoutLeader(Group g) {
    ReplicationStatus m = g.master().status(g.record());
    return m.info().runId().equals(s.usedWithoutLeader) && m.isMaster() && !m.isBlank();
  }

  /** As {@link #table}, but for the master's successor if its host name has moved. */
  public MasterTable tableAfterMove(Group g) {
    return moved.current(g, table(g));
  }

  /** The table for the current state of the group. */
  public MasterTable table(Group g) {
    WatchedNode m = g.master();
    GroupRecord record = recordForTable(g);
    List<ReplicationStatus> members = new ArrayList<>();
    // With copies, a replica that may have acknowledged writes counts after SENTINEL RESET too.
    boolean forgotten = false;
    for (NodeAddress address : g.attachments().nodes) {
      WatchedNode n = g.node(address);
      forgotten |= n == null || !n.member();
    }
    MasterTable.Absent absent =
        forgotten ? MasterTable.Absent.UNREACHABLE : MasterTable.Absent.NONE;
    // Another node has received the master's address, and is not missing at its previous one.
    boolean taken =
        g.hasForeignMaster() && g.seeds.isResolved(m.address()) && m.hasFreshInfo() && !m.loads();
    for (WatchedNode r : g.replicas.values()) {
      MasterTable.Absent state = absence(g, r);
      if (taken
          && state == MasterTable.Absent.UNREACHABLE
          && g.seeds.destinationOf(r.address()).equals(Optional.of(m.address()))) {
        continue;
      }
      absent = state.compareTo(absent) > 0 ? state : absent;
      if (r.member()
          && state == MasterTable.Absent.NONE
          && ReplicaRule.whyLeftAlone(s, g, r).isEmpty()) {
        members.add(r.status(record).with(g.signs.get(r.address())));
      }
    }
    if (taken) {
      members.add(m.status(record));
    }
    boolean known = m.info() != null && !m.process().isOutdated() && !g.hasForeignMaster();
    return new MasterTable(
        record,
        g.settings,
        s.departures,
        g.countsCopies(),
        s.paused,
        known ? m.status(record) : null,
        reachability(g),
        members,
        absent);
  }

  private static GroupRecord recordForTable(Group g) {
    GroupRecord record = g.record();
    if (!record.runId().isEmpty() || g.master().info() == null) {
      return record;
    }
    if (g.configEpoch() > 0 && g.countsCopies()) {
      return record.accept(g.master().address(), "unknown"); // Row 2a applies to any process.
    }
    return record.withMasterData(record.replicationId(), isDurable(g.master()));
  }

  private MasterTable.Absent absence(Group g, WatchedNode r) {
    if (!r.member()) {
      boolean expected = r.aliasOf() == null && r.info() == null && r.link.isExpected();
      return expected ? MasterTable.Absent.SEED : MasterTable.Absent.NONE;
    }
    long ping = 5 * s.period(Period.PING);
    long infoLimit = g.master().sDown() ? ping : 3 * s.period(Period.INFO);
    boolean recent = s.now - r.link.lastAvail() <= ping && s.now - r.infoAt() <= infoLimit;
    if (r.sDown() || !r.hasFreshInfo() || !recent || g.suspicion.isOverdue(r, s.repliesReadAt())) {
      return MasterTable.Absent.UNREACHABLE;
    }
    return r.loads() ? MasterTable.Absent.LOADING : MasterTable.Absent.NONE;
  }

  private MasterTable.Reachability reachability(Group g) {
    WatchedNode m = g.master();
    MasterTerm term = g.term();
    boolean elected = g.failingOver() && g.failover().phase() != Group.Phase.WAIT_START;
    boolean loadsTooLong = m.hasFreshInfo() && g.masterLoadsTooLong(s.now);

    return new MasterTable.Reachability(
        m.hasFreshInfo() && !term.isGone(),
        term.isDown() || g.hasForeignMaster(),
        term.isGone(),
        !loadsTooLong && term.isWithinRestartGrace(g.settings.restartGraceMillis(), s.now),
        !s.elected || !s.departures.endedMaster() || g.settings.awaitsLoading(),
        s.elected && g.replicas.values().stream().anyMatch(g::isSetAside),
        !g.seeds.isFormer(m.address()) || !allSeedsAnswer(g),
        elected || term.isObjectivelyDown() && voters.voting(g) >= voters.needed(g),
        m.sDown() ? s.now - m.progress().downSince() : 0,
        term.goneSince() == NEVER ? 0 : s.now - term.goneSince(),
        s.now - term.changedAt(),
        term.settledOffset());
  }

  private boolean allSeedsAnswer(Group g) {
    return g.seeds.addresses().stream()
        .map(a -> g.node(g.known(s.names, a)))
        .allMatch(n -> n != null && n.hasFreshInfo());
  }

  /**
   * The node that a forced failover promotes.
   *
   * @param wanted the only node that may be chosen; empty for the best one
   */
  public Optional<WatchedNode> candidate(Group g, Optional<NodeAddress> wanted) {
    MasterTable table = wanted.map(table(g)::restrictedTo).orElseGet(() -> table(g));
    boolean healthy = g.master().usable();
    return (healthy ? table.switchoverTarget() : table.replacement()).map(n -> g.node(n.address()));
  }

  /**
   * A leader that has this monitor's vote may be about to promote a replica. One that takes longer
   * than this wait asks for the record first, and yields to an acceptance.
   */
  private boolean mayAccept(Group g) {
    ElectionState vote = g.election;
    boolean forAnother = !vote.leader().equals("*") && !vote.leader().equals(s.myId);
    boolean open =
        forAnother
            && vote.leaderEpoch() > g.configEpoch()
            && s.now - vote.votedAt() < Times.HELLO_DELAY_BOUND;
    boolean leased = s.elected && g.mayHaveTwoMasters() && !g.suspicion.leasesExpired;
    return !s.departures.emptyMaster() || !g.failingOver() && !open && !leased;
  }

  /** Accepts the process that runs at the master's address. */
  public void accept(Group g) {
    if (g.failingOver()
        && g.hasUnacceptedMaster()
        && g.term().decision().row() == MasterTable.Row.LOST_WITH_COPIES) {
      String file =
          g.master().info().data().startup().appendOnly() ? "its append-only file" : "its snapshot";
      boolean blank = g.master().status(g.record()).isBlank();
      note(g, "It remains the master with " + (blank ? "no data" : file));
    }
    g.record(g.record().accept(g.master().address(), g.master().runId()));
    g.record(withMaster(g, g.record()));
    s.persist();
    g.replicas.values().forEach(s::askInfo);
  }

  private void detach(Group g, WatchedNode node) {
    boolean promoting = node == g.failover().promoted(); // Its last INFO predates the promotion.
    boolean due = s.now - node.progress().commandedAt() >= Times.INFO_PERIOD_AWAITED;
    if (!promoting && !node.isDetached() && due) {
      node.progress().commanded(s.now);
      s.act(new CoreAction.Follow(node.target, CoreAction.Detach.NOBODY));
      s.notice(g, "+slave-set-aside", Texts.node(g, node));
    }
  }

  /**
   * Called when the master reports another process or role. Every member must then report again.
   */
  public void masterChanged(Group g) {
    g.term().masterChanged(s.now);
    for (WatchedNode r : g.replicas.values()) {
      r.process().outdate();
      s.askInfo(r);
    }
  }

  /** Updates the record from the INFO reply of a node. */
  public void read(Group g, WatchedNode n) {
    if (g.promotionSeen() || n.runId().isEmpty() || n.loads()) {
      return;
    }
    GroupRecord next = n == g.master() ? withMaster(g, g.record()) : withoutStaleMark(g, n);
    for (WatchedNode r : g.replicas.values()) {
      next = g.isMasterInUse() && r.member() && r.hasFreshInfo() ? withMember(g, next, r) : next;
    }
    if (next != g.record()) {
      g.record(next);
      s.persist();
    }
  }

  private GroupRecord withMaster(Group g, GroupRecord record) {
    WatchedNode m = g.master();
    if (!record.accepts(m.runId())) {
      Member empty = new Member(m.runId(), Role.RESTARTED, false);
      boolean restarted =
          !record.runId().isEmpty() && m.info().data().empty() && !g.hasForeignMaster();
      return restarted ? record.with(m.address(), empty) : record;
    }
    if (!m.info().master()) {
      return record;
    }
    g.masterOffset = new MasterOffset(m.runId(), m.info().data().offset());
    g.term().masterSeen(m.info().data().offset(), s.now);
    return record.withMasterData(m.info().data().history(), isDurable(m));
  }

  /** A replica may catch up unobserved, just before its master fails. */
  private static GroupRecord withoutStaleMark(Group g, WatchedNode r) {
    long linkDown = r.info().linkDownSeconds() * 1_000;
    boolean linkedLately = linkDown >= 0 && linkDown < STALE_PERIODS * g.settings.downAfterMillis();
    return g.record()
        .member(r.runId())
        .filter(m -> m.stale() && linkedLately && !r.info().master())
        .map(m -> g.record().with(r.address(), new Member(m.runId(), m.role(), false)))
        .orElse(g.record());
  }

  private static boolean isDurable(WatchedNode master) {
    return master.info().data().startup().appendOnly() || master.hasSavePoints();
  }

  /**
   * A process is recorded only when it replicates from the accepted master. Otherwise a foreign
   * server would become a member at its first INFO.
   */
  private static GroupRecord withMember(Group g, GroupRecord record, WatchedNode r) {
    WatchedNode m = g.master();
    if (r.follows(m.address()) && r.info().data().history().equals(record.replicationId())) {
      return record.with(r.address(), new Member(r.runId(), Role.REPLICA, false));
    }
    Optional<Member> known = record.member(r.runId());
    long masterAnsweredFor = m.infoAt() - (r.infoAt() - r.info().linkDownSeconds() * 1_000);
    boolean lostLink = !r.info().master() && r.info().linkDownSeconds() > 0;
    if (lostLink && masterAnsweredFor > STALE_PERIODS * g.settings.downAfterMillis()) {
      Role role = known.map(Member::role).orElse(Role.FORMER);
      boolean ours = known.isPresent() || m.address().equals(r.reportedMaster());
      return ours ? record.with(r.address(), new Member(r.runId(), role, true)) : record;
    }
    // A replica that was promoted beside a master in use does not succeed it later.
    boolean outlived =
        r.info().master()
            && g.term().isConfirmed()
            && g.term().decision().row() == MasterTable.Row.UNCHANGED
            && m.infoAt() - r.progress().roleSince() >= Times.ROLE_TOLD;
    return outlived
        ? known.map(k -> record.with(r.address(), k.asFormer())).orElse(record)
        : record;
  }
}
