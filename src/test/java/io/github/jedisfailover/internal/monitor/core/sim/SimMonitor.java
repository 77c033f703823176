package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.SentinelCore;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** One monitor process: its core, its disk, its links; it may be down or stalled. */
final class SimMonitor {
  final int index;
  NodeAddress address;

  /** In a mixed group: ours, or exactly Sentinel's rules. */
  Departures departures = Departures.ALL;

  /** How far its clock has jumped ahead. */
  long skew;

  SimResolver resolver;

  /** The result of its last lookup. */
  CoreInput.Seeds seeds;

  SentinelCore core;
  String id;
  PersistentState disk;
  boolean diskFull;
  boolean alive;
  long stalledUntil;

  /** Messages to an earlier life of the process are lost with it. */
  int life;

  long startedAt;
  long endedAt;

  /** What its clients were told last. */
  private TopologySnapshot told = TopologySnapshot.UNKNOWN;

  /** The master that it published before the present one; {@code null} if there was none. */
  NodeAddress formerMaster;

  private NodeAddress master;
  private MasterProcess process = MasterProcess.HELD;

  /** Why the master before was replaced, as its clients were told with the present one. */
  String replacedFor = "";

  /** What it has told people. */
  final List<String> notes = new ArrayList<>();

  /** The process at the far end of each connection that stands. */
  final Map<Target, Integer> farEnds = new HashMap<>();

  final Map<Target, Boolean> links = new LinkedHashMap<>();

  /** How many attempts to connect have failed since a connection stood. */
  final Map<Target, Integer> failures = new HashMap<>();

  final List<CoreInput> waiting = new ArrayList<>();
  Epochs lastEpochs;
  long epochOfTry;
  long lastNewEpoch;

  /** Of the last vote that it can tell of; 0 if there is none. */
  long votedEpoch;

  SimMonitor(int index, NodeAddress address) {
    this.index = index;
    this.address = address;
  }

  static String idPrefix(int index) {
    return "id-" + index + "-";
  }

  boolean stalled(long now) {
    return now < stalledUntil;
  }

  /** The process is new, or gone. */
  void forget() {
    votedEpoch = 0;
    tell(TopologySnapshot.UNKNOWN, MasterProcess.HELD);
  }

  void tell(TopologySnapshot next, MasterProcess mayBeUsed) {
    told = next;
    process = mayBeUsed;
    NodeAddress address = next.master().map(NodeView::address).orElse(null);
    formerMaster = Objects.equals(master, address) ? formerMaster : master;
    master = address;
  }

  /** Where its clients write; {@code null} if they wait. */
  NodeAddress master() {
    return master;
  }

  Set<NodeAddress> replicas() {
    return told.replicas().stream().map(NodeView::address).collect(Collectors.toSet());
  }

  long masterEpoch() {
    return told.version().configEpoch();
  }

  /** Clients look which process answers before they write. */
  boolean admits(SimRedis node) {
    return process.admits(node.runId);
  }

  @Override
  public String toString() {
    return "monitor " + index;
  }
}
