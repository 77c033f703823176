package io.github.jedisfailover.internal.failover;

import static io.github.jedisfailover.internal.failover.Times.NEVER;

import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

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

  static final int MAX_HISTORIES = 16;

  MasterSettings settings;
  WatchedNode master;
  final Map<NodeAddress, WatchedNode> replicas = new TreeMap<>();
  final Map<PeerNode, PeerNode.Opinion> opinions = new LinkedHashMap<>();

  /** Too few voters are left for a failover. */
  boolean tooFewVoters;

  /** Who says hello and is not in the list of voters, and when it did last. */
  final Map<NodeAddress, Long> strangers = new TreeMap<>();

  /** More nodes that may belong to the group; see {@link CoreInput.Watch}. */
  List<NodeAddress> seeds = List.of();

  /** Where the names of seeds led to before. */
  final Set<NodeAddress> formerSeeds = new HashSet<>();

  boolean oDown;
  long oDownSince = NEVER;
  long standAt;
  long configEpoch;

  /** Whether this voter was there when the present master was chosen, or has it in its state. */
  boolean witnessed = true;

  /** Whether another voter has had the same configuration as this one. */
  boolean hadCompany;

  /** Which process is the master. */
  Judgement judgement = new Judgement("");

  /** Replication ids that the group's masters had, the newest last. */
  final Set<String> histories = new LinkedHashSet<>();

  final Lineage lineage = new Lineage();

  private Attachments attachments = new Attachments(0);

  /** When this voter was elected last. */
  long electedAt = NEVER;

  /** People were told that too few replicas prove what they have. */
  boolean witnessTold;

  /** The master was promoted by this voter though another node is preferred. */
  boolean secondChoice;

  /** This voter stands for election only to open an epoch in which the same master goes on. */
  boolean renewing;

  /** Whether others, or the nodes, name the same master as the stored state. */
  boolean confirmed = true;

  /**
   * When this master was taken for the likeliest, since several seeds were masters and nothing was
   * stored; {@link Times#NEVER} if it was certain.
   */
  long guessedAt = NEVER;

  /** People were told why it is not. */
  boolean doubtTold;

  /** One of our replicas that somebody else has made the master; {@code null} if there is none. */
  WatchedNode successor;

  long successorSince = NEVER;

  /** Since when several nodes have taken over from the master. */
  long severalSince = NEVER;

  boolean severalTold;

  /** Since when the master is a replica that copies no master; {@link Times#NEVER} if it is not. */
  long headlessSince = NEVER;

  /** Clients wait: it is not certain that the master is the right one. */
  boolean held;

  String leader = "*";
  long leaderEpoch;

  Phase phase = Phase.NONE;
  long phaseSince = NEVER;
  long failoverEpoch;
  long failoverStart = NEVER;
  boolean delayReported;

  /** The last attempt found nobody to promote. */
  boolean lacksCandidate;

  /** An operator asked for this failover: it needs no election. */
  boolean forced;

  /** The pause that this failover makes at its healthy master; {@code null} if there is none. */
  Handover handover;

  /** An order that is answered when this failover has ended; {@code null} if there is none. */
  Handover.Asked asked;

  /** Masters that stepped down, and when their clients are to have left. */
  final Map<NodeAddress, Long> dismissals = new TreeMap<>();

  /** Why the last failover was given up. */
  String aborted = "";

  WatchedNode promoted;

  /** Its run id then: it may be started anew before the failover has ended. */
  String promotedProcess = "";

  /** In this failover a promoted one was started anew, perhaps from an old snapshot. */
  boolean promotedAnew;

  /** What it held when it was chosen. */
  InfoReport.Data promotedData = InfoReport.Data.UNKNOWN;

  long switchedAt = NEVER;

  TopologySnapshot published = TopologySnapshot.UNKNOWN;
  MasterProcess publishedProcess = MasterProcess.ANY;
  String publishedTrouble = "";

  /** Why the master could not be used, until it is known to be well again. */
  String lastTrouble = "";

  /** Why the master before was replaced, for people; empty if it was well. */
  String replacedFor = "";

  Group(MasterSettings settings, WatchedNode master) {
    this.settings = settings;
    this.master = master;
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

  /** Whether its master had any keys, as far as this monitor knows, or a replica has some. */
  boolean hadData() {
    return judgement.hadKeys()
        || master.copy != null && master.copy.data().some()
        || replicas.values().stream().anyMatch(CandidateRule::has);
  }

  /** Of its data; empty if none is known. */
  String lastHistory() {
    String last = "";
    for (String history : histories) {
      last = history;
    }
    return last;
  }

  boolean failingOver() {
    return phase != Phase.NONE;
  }

  /** From here on the failover can only go forward and everybody is told the new address. */
  boolean promotionSeen() {
    return phase.compareTo(Phase.RECONF_SLAVES) >= 0;
  }

  /** A new configuration names this master: if it is people's word, all doubt ends. */
  void noteDecision() {
    if (DecidedEpochs.is(configEpoch)) {
      judgement.decide(master.runId);
      confirmed = true;
    }
  }

  /** The address that clients and hellos get. */
  NodeAddress currentMaster() {
    return promotionSeen() ? promoted.address() : master.address();
  }

  void enter(Phase next, long now) {
    promotedAnew &= next != Phase.NONE;
    renewing &= next != Phase.NONE;
    phase = next;
    phaseSince = now;
  }

  /** Master first. */
  List<WatchedNode> nodes() {
    List<WatchedNode> all = new ArrayList<>(replicas.size() + 1);
    all.add(master);
    all.addAll(replicas.values());
    return all;
  }

  /** The address under which this group knows the node with this one. */
  NodeAddress known(Names names, NodeAddress address) {
    if (names.same(master.address(), address)) {
      return master.address();
    }
    NodeAddress told = names.among(replicas.keySet(), address);
    WatchedNode node = replicas.get(told);
    return node == null || node.aliasOf == null ? told : node.aliasOf;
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
    return master.reportsMaster
        && !master.sDown
        && !oDown
        && now - master.infoAt < 2 * periods.get(Period.INFO);
  }
}
