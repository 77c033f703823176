package io.github.jedisfailover.internal.monitor.core.state;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.monitor.core.decision.MasterTable;
import io.github.jedisfailover.internal.monitor.core.decision.ReplicaSigns;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.MasterOffset;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.core.settings.Period;
import io.github.jedisfailover.internal.monitor.core.settings.Periods;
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
public final class Group {
  /** Sentinel's failover states, in its order. */
  public enum Phase {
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

    public final String wireName;

    Phase(String wireName) {
      this.wireName = wireName;
    }
  }

  public MasterSettings settings;
  public final Map<NodeAddress, WatchedNode> replicas = new TreeMap<>();
  public final Map<PeerNode, PeerNode.Opinion> opinions = new LinkedHashMap<>();

  /**
   * The current remarks of {@link
   * io.github.jedisfailover.internal.monitor.core.failover.ReadinessRule}, and since when each
   * applies.
   */
  public final Map<String, Long> remarks = new LinkedHashMap<>();

  public long remarksCheckedAt = NEVER;

  /** Who says hello and is not in the list of voters, and when it did last. */
  public final Map<NodeAddress, Long> strangers = new TreeMap<>();

  /**
   * More nodes that may belong to the group; see {@link
   * io.github.jedisfailover.internal.monitor.core.message.CoreInput.Watch}.
   */
  public final SeedList seeds = new SeedList();

  /** The stream readers that announce a port, by the address at which they are watched. */
  public final Map<NodeAddress, StreamReader> readers = new TreeMap<>();

  /**
   * @param listedAs its address in the master's replies
   * @param since when it was first reported to clients
   * @param confirmedAt when the master last listed it, and it could not be one of the replicas
   */
  public record StreamReader(NodeAddress listedAs, long since, long confirmedAt) {}

  /** The replica that has reported each address while a named node is missing. */
  public final Map<NodeAddress, NodeAddress> reportedBy = new TreeMap<>();

  /** The evidence about each node for reads. It outlasts a master switch and a reset. */
  public final Map<NodeAddress, ReplicaSigns> signs = new TreeMap<>();

  public final ElectionState election = new ElectionState();
  public final ReplIdHistory lineage = new ReplIdHistory();

  public final Suspicion suspicion = new Suspicion();
  public final DefaultCopies defaultCopies = new DefaultCopies();

  /** Masters that stepped down, and when their clients are to have left. */
  public final Map<NodeAddress, Long> dismissals = new TreeMap<>();

  /** When this monitor announced a switchover that has not begun yet. */
  public long announcedAt = NEVER;

  /** When another monitor last announced a switchover. */
  public long announcementHeardAt = NEVER;

  /** What clients in this JVM were told last. */
  public CoreAction.PublishTopology published;

  /** The last offset that an accepted master has reported. */
  public MasterOffset masterOffset = MasterOffset.NONE;

  /** When a tick last worked on this group. */
  public long tickedAt = NEVER;

  private WatchedNode master;
  private long configEpoch;
  private GroupRecord record = GroupRecord.NONE;
  private SyncReplicaSet attachments = new SyncReplicaSet(0);
  private MasterTerm term;
  private FailoverAttempt failover = FailoverAttempt.none();

  public Group(MasterSettings settings, WatchedNode master, long now) {
    this.settings = settings;
    this.master = master;
    this.term = new MasterTerm(NEVER, "", now);
    this.published =
        new CoreAction.PublishTopology(name(), TopologySnapshot.UNKNOWN, MasterProcess.ANY, "");
  }

  /**
   * Returns whether clients still hold calls back for a switchover that this monitor will begin.
   */
  public boolean isSwitchoverAnnounced(long now) {
    return now - announcedAt <= 2 * Times.SWITCHOVER_NOTICE;
  }

  public WatchedNode master() {
    return master;
  }

  public long configEpoch() {
    return configEpoch;
  }

  public GroupRecord record() {
    return record;
  }

  /** The caller stores it. */
  public void record(GroupRecord next) {
    record = next;
  }

  public MasterTerm term() {
    return term;
  }

  public FailoverAttempt failover() {
    return failover;
  }

  /** An epoch begins in which another node is the master. */
  public void beginEpoch(long epoch) {
    configEpoch = epoch;
  }

  public void beginFailover(FailoverAttempt attempt) {
    failover = attempt;
  }

  /** Only {@code FailoverEnd} calls this, since it must release a paused master. */
  public void discardFailover() {
    failover = FailoverAttempt.none();
  }

  /** Replaces all that was known under the previous master. */
  public void switchMaster(WatchedNode next, String reason, long now) {
    replicas.put(master.address(), master);
    replicas.remove(next.address());
    master = next;
    seeds.completeMovesTo(next.address());
    beginTerm(new MasterTerm(now, reason, now), now);
  }

  public void beginTerm(MasterTerm next, long now) {
    term = next;
    nodes().forEach(n -> n.beginTerm(n == master, now));
    election.reset();
    suspicion.forget();
    opinions.values().forEach(PeerNode.Opinion::forget);
  }

  /** These nodes are no longer watched. The caller closes their links. */
  public void forget(Collection<NodeAddress> addresses) {
    record = record.without(addresses);
    addresses.forEach(replicas::remove);
  }

  public String name() {
    return settings.name();
  }

  /**
   * Whether copies are counted: not if so many voters are known to do otherwise that no majority is
   * left, as while they get this setting one after the other.
   */
  public boolean countsCopies() {
    int copies = settings.copies();
    if (copies == 0) {
      return false;
    }
    if (defaultCopies.isApplied()) {
      return defaultCopies.usable && !needsVoterWithoutCopies();
    }
    int others = 0;
    for (PeerNode.Opinion o : opinions.values()) {
      others += o.copies != null && o.copies.copies() != copies ? 1 : 0;
    }
    return others <= opinions.size() / 2;
  }

  /**
   * Whether each majority of the reachable voters includes one without {@code copies}, which lets
   * no replica attach. The voters get a client's request at slightly different times.
   */
  private boolean needsVoterWithoutCopies() {
    int with = 1;
    boolean without = false;
    for (Map.Entry<PeerNode, PeerNode.Opinion> e : opinions.entrySet()) {
      PeerNode.Opinion o = e.getValue();
      boolean lacks =
          o.copies != null
              && o.copies.copies() == 0
              && o.copiesToldAt >= defaultCopies.appliedAt + DefaultCopies.SPREAD_MILLIS;
      if (e.getKey().link.up()) {
        with += lacks ? 0 : 1;
        without |= lacks;
      }
    }
    return without && 2 * with <= opinions.size() + 1;
  }

  /** How many replicas have each acknowledged write. It lags behind a raised {@code copies}. */
  public int provenCopies() {
    return Math.min(settings.copies(), attachments().fewestCopies);
  }

  /** Of the present master. */
  public SyncReplicaSet attachments() {
    if (attachments.epoch != configEpoch) {
      attachments = new SyncReplicaSet(configEpoch);
    }
    return attachments;
  }

  /** Forgets which replicas may have acknowledged writes, and which have caught up. */
  public void discardAttachments() {
    attachments = new SyncReplicaSet(configEpoch);
  }

  /** The same master goes on in a later epoch. */
  public void renew(long epoch) {
    attachments = epoch == configEpoch ? attachments() : attachments().renewed(epoch);
    configEpoch = epoch;
  }

  public boolean failingOver() {
    return failover.phase() != Phase.NONE;
  }

  /** From here on the failover can only go forward and everybody is told the new address. */
  public boolean promotionSeen() {
    return failover.phase().compareTo(Phase.RECONF_SLAVES) >= 0;
  }

  /** The address that clients and hellos get. */
  public NodeAddress currentMaster() {
    return promotionSeen() ? failover.promoted().address() : master.address();
  }

  /** Master first. */
  public List<WatchedNode> nodes() {
    List<WatchedNode> all = new ArrayList<>(replicas.size() + 1);
    all.add(master);
    for (WatchedNode r : replicas.values()) {
      all.add(r); // addAll would copy them to an array first.
    }
    return all;
  }

  /** The members that answer and replicate from the master. */
  public Stream<WatchedNode> linkedReplicas() {
    return replicas.values().stream()
        .filter(r -> r.member() && r.usable() && r.follows(master.address()));
  }

  /** The address under which this group knows the node with this one. */
  public NodeAddress known(Names names, NodeAddress given) {
    NodeAddress address = node(given) == null ? seeds.locate(given) : given;
    if (isSame(names, master.address(), address)) {
      return master.address();
    }
    NodeAddress told = names.among(replicas.keySet(), address);
    WatchedNode node = replicas.get(told);
    return node == null || node.aliasOf() == null ? told : node.aliasOf();
  }

  /** The last IP address of a name that no longer resolves may be another node's by now. */
  private boolean isSame(Names names, NodeAddress watched, NodeAddress address) {
    return watched.equals(address)
        || names.same(watched, address)
            && (!seeds.isResolved(address) || seeds.resolves(watched, address));
  }

  /** Whether this is our master, by any of its addresses. */
  public boolean isMaster(Names names, NodeAddress address) {
    return known(names, address).equals(master.address());
  }

  public WatchedNode node(NodeAddress address) {
    return master.address().equals(address) ? master : replicas.get(address);
  }

  /** As Sentinel's "master looks sane": it is safe to point others to it. */
  public boolean masterLooksSane(long now, Periods periods) {
    return master.reportsMaster()
        && !master.sDown()
        && !term.isObjectivelyDown()
        && now - master.infoAt() < 2 * periods.get(Period.INFO);
  }

  /** Whether the master's last known process has exceeded {@code masterRebootDownAfterPeriod}. */
  public boolean masterLoadsTooLong(long now) {
    long limit = settings.rebootDownAfterMillis();
    return limit != 0 && master.process().isRebootingLongerThan(limit, now);
  }

  /** Whether the process that was last seen at the master's address is not the accepted one. */
  public boolean hasUnacceptedMaster() {
    return !master.runId().isEmpty() && !record.accepts(master.runId());
  }

  /** Whether another server may have taken the address that the master's host name has left. */
  public boolean hasForeignMaster() {
    return hasUnacceptedMaster()
        && (record.runId().isEmpty() && configEpoch == 0
            ? seeds.destinationOf(master.address()).isPresent()
            : seeds.hasLeft(master.address()));
  }

  /**
   * Whether the accepted process may still run beside the one that answers now. A master that is
   * watched under its host name, as with TLS, can move without a change of its address.
   */
  public boolean mayHaveTwoMasters() {
    return hasUnacceptedMaster()
        && !record.runId().isEmpty()
        && !term.expectsRestart()
        && !IpText.isIp(master.address().host());
  }

  /** Whether the last INFO of the master is that of the process that clients write to. */
  public boolean isMasterInUse() {
    return master.info() != null
        && master.info().master()
        && record.accepts(master.runId())
        && !failingOver();
  }

  /** Whether clients wait, because it is not certain that the master is the right one. */
  public boolean isHeld(Departures departures) {
    MasterTable.Row row = term.decision().row();
    boolean superseded = term.hasFailed() && row == MasterTable.Row.PROMOTED_ELSEWHERE;
    boolean unaccepted = departures.emptyMaster() && hasUnacceptedMaster();
    return !promotionSeen() && (!term.isConfirmed() || superseded || unaccepted);
  }

  /**
   * Whether an unknown process answers at an address that no configured node has any more. Such a
   * process is neither promoted nor overwritten.
   */
  public boolean isOutsideSeeds(WatchedNode n) {
    return seeds.mayBeReused(n.address())
        && n.info() != null
        && record.member(n.runId()).isEmpty()
        && (n.reportsMaster() || !master.address().equals(n.reportedMaster()));
  }

  /** Whether the node has replicated from the accepted master, and was detached from it. */
  public boolean isSetAside(WatchedNode node) {
    return node.isDetached() && record().has(node.runId(), GroupRecord.Role.REPLICA);
  }

  /** Whether the node has rejected a replicated command. */
  public boolean isDiverged(WatchedNode node) {
    ReplicaSigns known = signs.get(node.address());
    return known != null && known.isDiverged();
  }
}
