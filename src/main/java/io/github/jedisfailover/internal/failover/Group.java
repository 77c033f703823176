package io.github.jedisfailover.internal.failover;

import static io.github.jedisfailover.internal.failover.Times.NEVER;

import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One master group: its nodes, what the peers say of it, and its failover. */
final class Group {
  /** Sentinel's failover states, in its order. */
  enum Phase {
    NONE("none"),
    WAIT_START("wait_start"),
    SELECT_SLAVE("select_slave"),
    /** The old master's writes are paused; Sentinel has no word for it. */
    HAND_OVER("select_slave"),
    SEND_SLAVEOF_NOONE("send_slaveof_noone"),
    WAIT_PROMOTION("wait_promotion"),
    /** The promoted one is a master, the paused one not yet a replica. */
    STEP_DOWN("wait_promotion"),
    RECONF_SLAVES("reconf_slaves"),
    UPDATE_CONFIG("update_config");

    final String wireName;

    Phase(String wireName) {
      this.wireName = wireName;
    }
  }

  MasterSettings settings;
  final Map<NodeAddress, WatchedNode> replicas = new TreeMap<>();
  final Map<PeerNode, PeerNode.Opinion> opinions = new LinkedHashMap<>();

  /** The current remarks of {@link ReadinessRule}, and since when each applies. */
  final Map<String, Long> remarks = new LinkedHashMap<>();

  long remarksCheckedAt = NEVER;

  /** Who says hello and is not in the list of voters, and when it did last. */
  final Map<NodeAddress, Long> strangers = new TreeMap<>();

  /** More nodes that may belong to the group; see {@link CoreInput.Watch}. */
  final SeedList seeds = new SeedList();

  final ElectionState election = new ElectionState();
  final Lineage lineage = new Lineage();

  /** Masters that stepped down, and when their clients are to have left. */
  final Map<NodeAddress, Long> dismissals = new TreeMap<>();

  /** What clients in this JVM were told last. */
  CoreAction.PublishTopology published;

  /** When a tick last worked on this group. */
  long tickedAt = NEVER;

  private WatchedNode master;
  private long configEpoch;
  private GroupRecord record = GroupRecord.NONE;
  private Attachments attachments = new Attachments(0);
  private MasterTerm term;
  private FailoverAttempt failover = FailoverAttempt.none();

  Group(MasterSettings settings, WatchedNode master, long now) {
    this.settings = settings;
    this.master = master;
    this.term = new MasterTerm(NEVER, "", now);
    this.published =
        new CoreAction.PublishTopology(name(), TopologySnapshot.UNKNOWN, MasterProcess.ANY, "");
  }

  WatchedNode master() {
    return master;
  }

  long configEpoch() {
    return configEpoch;
  }

  GroupRecord record() {
    return record;
  }

  /** The caller stores it. */
  void record(GroupRecord next) {
    record = next;
  }

  MasterTerm term() {
    return term;
  }

  FailoverAttempt failover() {
    return failover;
  }

  /** An epoch begins in which another node is the master. */
  void beginEpoch(long epoch) {
    configEpoch = epoch;
  }

  void beginFailover(FailoverAttempt attempt) {
    failover = attempt;
  }

  /** Only {@code FailoverEnd} calls this, since it must release a paused master. */
  void discardFailover() {
    failover = FailoverAttempt.none();
  }

  /** Replaces all that was known under the previous master. */
  void switchMaster(WatchedNode next, String reason, long now) {
    replicas.put(master.address(), master);
    replicas.remove(next.address());
    master = next;
    beginTerm(new MasterTerm(now, reason, now), now);
  }

  void beginTerm(MasterTerm next, long now) {
    term = next;
    nodes().forEach(n -> n.beginTerm(n == master, now));
    election.reset();
    opinions.values().forEach(PeerNode.Opinion::forget);
  }

  /** These nodes are no longer watched. The caller closes their links. */
  void forget(Collection<NodeAddress> addresses) {
    record = record.without(addresses);
    addresses.forEach(replicas::remove);
  }

  String name() {
    return settings.name();
  }

  /**
   * Whether copies are counted: not if so many voters are known to do otherwise that no majority is
   * left, as while they get this setting one after the other.
   */
  boolean countsCopies() {
    int copies = settings.copies();
    if (copies == 0) {
      return false;
    }
    long others =
        opinions.values().stream()
            .filter(o -> o.copies != null && o.copies.copies() != copies)
            .count();
    return others <= opinions.size() / 2;
  }

  /** Of the present master. */
  Attachments attachments() {
    if (attachments.epoch != configEpoch) {
      attachments = new Attachments(configEpoch);
    }
    return attachments;
  }

  /** The same master goes on in a later epoch. */
  void renew(long epoch) {
    attachments = epoch == configEpoch ? attachments() : attachments().renewed(epoch);
    configEpoch = epoch;
  }

  boolean failingOver() {
    return failover.phase() != Phase.NONE;
  }

  /** From here on the failover can only go forward and everybody is told the new address. */
  boolean promotionSeen() {
    return failover.phase().compareTo(Phase.RECONF_SLAVES) >= 0;
  }

  /** The address that clients and hellos get. */
  NodeAddress currentMaster() {
    return promotionSeen() ? failover.promoted().address() : master.address();
  }

  /** Master first. */
  List<WatchedNode> nodes() {
    List<WatchedNode> all = new ArrayList<>(replicas.size() + 1);
    all.add(master);
    all.addAll(replicas.values());
    return all;
  }

  /** The members that answer and replicate from the master. */
  Stream<WatchedNode> linkedReplicas() {
    return replicas.values().stream()
        .filter(r -> r.member() && r.usable() && r.follows(master.address()));
  }

  /** The address under which this group knows the node with this one. */
  NodeAddress known(Names names, NodeAddress address) {
    if (names.same(master.address(), address)) {
      return master.address();
    }
    NodeAddress told = names.among(replicas.keySet(), address);
    WatchedNode node = replicas.get(told);
    return node == null || node.aliasOf() == null ? told : node.aliasOf();
  }

  /** Whether this is our master, by any of its addresses. */
  boolean isMaster(Names names, NodeAddress address) {
    return known(names, address).equals(master.address());
  }

  WatchedNode node(NodeAddress address) {
    return master.address().equals(address) ? master : replicas.get(address);
  }

  /** As Sentinel's "master looks sane": it is safe to point others to it. */
  boolean masterLooksSane(long now, Periods periods) {
    return master.reportsMaster()
        && !master.sDown()
        && !term.isObjectivelyDown()
        && now - master.infoAt() < 2 * periods.get(Period.INFO);
  }

  /** Whether the process that was last seen at the master's address is not the accepted one. */
  boolean hasUnacceptedMaster() {
    return !master.runId().isEmpty() && !record.accepts(master.runId());
  }

  /** Whether another server may have taken the address that the master's host name has left. */
  boolean hasForeignMaster() {
    return seeds.isFormer(master.address()) && !record.runId().isEmpty() && hasUnacceptedMaster();
  }

  /** Whether the last INFO of the master is that of the process that clients write to. */
  boolean isMasterInUse() {
    return master.info() != null
        && master.info().master()
        && record.accepts(master.runId())
        && !failingOver();
  }

  /** Whether clients wait, because it is not certain that the master is the right one. */
  boolean isHeld(Departures departures) {
    MasterTable.Row row = term.decision().row();
    boolean superseded = term.hasFailed() && row == MasterTable.Row.PROMOTED_ELSEWHERE;
    boolean unaccepted = departures.emptyMaster() && hasUnacceptedMaster();
    return !promotionSeen() && (!term.isConfirmed() || superseded || unaccepted);
  }

  /**
   * Whether an unknown process answers at an address that no configured node has any more. Such a
   * process is neither promoted nor overwritten.
   */
  boolean isOutsideSeeds(WatchedNode n) {
    return (seeds.isFormer(n.address()) || seeds.isUnresolved(n.address()))
        && n.info() != null
        && record.member(n.runId()).isEmpty()
        && (n.reportsMaster() || !master.address().equals(n.reportedMaster()));
  }
}
