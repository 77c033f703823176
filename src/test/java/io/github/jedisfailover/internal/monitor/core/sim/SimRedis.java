package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** One server: its process, its role, and what INFO says of it. */
final class SimRedis {
  /** Who told it whom to copy. */
  enum Order {
    ITS_FILE,
    MONITOR,
    PEOPLE
  }

  private static final int SEVEN = 7;

  NodeAddress address;

  /** The host name that the monitors list, or else the address. */
  NodeAddress name;

  /** Whether its address answers nothing while it is down. */
  boolean silent;

  /** Since when the DNS answers of all monitors lead to its address. */
  long foundAt;

  /** The host name by which it knows its master; {@code null} if it was given an address. */
  NodeAddress masterName;

  private NodeAddress configuredName;

  final SimDisk disk = new SimDisk();
  final SimCopying copying = new SimCopying(this);
  final Retention retention = new Retention();
  private final Timeline root;
  DataSet data;

  /** The data before and after each restart or loss of the disk. */
  final List<Reload> reloads = new ArrayList<>();

  record Reload(DataSet before, DataSet after) {}

  /** Major version of Redis. */
  int version = SEVEN;

  /** From a replica's first contact to the moment when a copy replaces what that one held. */
  long copyMillis = 1_500;

  /** Containers often have no configuration file: a new process has the role of the first one. */
  boolean hasFile = true;

  /** Another application's. */
  boolean foreign;

  boolean alive = true;
  int incarnation;
  String runId;

  /** Whether it reports a rejected command every 7 s. Its data stay intact. */
  boolean reportsErrors;

  long startedAt;
  long endedAt;
  long loadingUntil;

  /** What it found on its disk, or in its last full resynchronization. */
  private long keysLoaded = 1;

  private long writesAtStart = 1;
  private boolean loadedPosition = true;

  int priority = 100;

  /** It never starts again. */
  boolean removed;

  long frozenUntil;

  /** {@code null} unless a script blocks the node. */
  SimScript script;

  /** Its writes wait until then. */
  long pausedUntil;

  /** {@code null}: it is a master. */
  NodeAddress masterAddress;

  /** What its configuration file says; the next process begins with it. */
  private NodeAddress configured;

  Order order = Order.ITS_FILE;
  long orderedAt;
  private int histories;

  SimRedis(NodeAddress address, NodeAddress masterAddress, Timeline line) {
    this.address = address;
    this.name = address;
    this.masterAddress = masterAddress;
    this.configured = masterAddress;
    this.root = line;
    this.data = new DataSet(line, line.end, "first");
    this.data.feed(data.id);
    this.runId = address + "#0";
    this.copying.start(true);
  }

  /**
   * The process ends.
   *
   * @param clean by {@code SHUTDOWN}, which saves
   */
  void end(long now, boolean clean) {
    alive = false;
    endedAt = now;
    script = null;
    if (clean) {
      disk.save(data);
    }
  }

  void start(long now) {
    alive = true;
    incarnation++;
    runId = name + "#" + incarnation;

    startedAt = now;
    frozenUntil = 0;
    pausedUntil = 0;
    loadingUntil = 0;
    masterAddress = configured;
    masterName = configuredName;
    ordered(Order.ITS_FILE, now);
    boolean replica = masterAddress != null;
    reload(disk.load(data, root.fork(0), newHistory(), replica, version >= SEVEN));
    expireKeys(now);
    keysLoaded = data.keys();
    writesAtStart = data.writes;
    loadedPosition = data.continuesAnother();
    copying.start(replica && disk.tellsHowFar());
  }

  /** While it is down. */
  void loseDisk() {
    disk.lose();
    foreign = false; // an empty one belongs to whoever fills it
    reload(new DataSet(root.fork(0), 0, data.id));
  }

  private void reload(DataSet loaded) {
    retention.restarted();
    reloads.add(new Reload(data.copy(), loaded.copy()));
    data = loaded;
  }

  /** Only a master does. */
  void expireKeys(long now) {
    data.asOf = master() ? now : data.asOf;
  }

  String newHistory() {
    histories++;
    return name.host() + (foreign ? "/foreign/" : "/") + histories;
  }

  /** Distinguishes the processes that have had one address. */
  int process() {
    return 31 * 31 * name.hashCode() + incarnation;
  }

  boolean frozen(long now) {
    return now < frozenUntil;
  }

  boolean loading(long now) {
    return now < loadingUntil;
  }

  /** Whether it has been able to execute commands since then. */
  boolean answersSince(long since) {
    return alive && readyAt() <= since && frozenUntil <= since;
  }

  boolean startedWithoutData() {
    return writesAtStart == 0;
  }

  /**
   * Whether the snapshot had no keys, or all of them have expired before the first write. Redis
   * 6.2, and a master that never had a replica, then look as if the volume was lost.
   */
  boolean loadedEmptySnapshotWithoutId() {
    boolean snapshot = disk.kind != SimDisk.Kind.AOF && writesAtStart > 0;
    boolean empty = keysLoaded == 0 || data.keys() == 0 && data.writes == writesAtStart;
    return snapshot && !loadedPosition && empty && master();
  }

  /** The writes that it has, or that its next process will load. */
  BitSet keptWrites() {
    return alive ? data.ids() : disk.writes(data);
  }

  /** A master does not report its priority. */
  int reportedPriority() {
    return master() ? 100 : priority;
  }

  long reportedOffset() {
    return master() || copying.knowsHowFar() ? data.offset : 1;
  }

  private InfoReport.Startup startup(long now) {
    boolean appendOnly = disk.kind == SimDisk.Kind.AOF;
    long loaded = appendOnly ? data.writes : version >= SEVEN ? keysLoaded : -1;
    return new InfoReport.Startup(appendOnly, loaded, (now - startedAt) / 1_000);
  }

  /** When it could take orders first. */
  long readyAt() {
    return Math.max(foundAt, Math.max(startedAt, loadingUntil));
  }

  boolean master() {
    return masterAddress == null;
  }

  /** Whether replicas get anything from it. */
  boolean feeds() {
    return masterAddress == null || copying.up;
  }

  void follow(NodeAddress master, Order by, long now) {
    if (master.equals(masterAddress) && masterName == null || master.equals(address)) {
      return;
    }
    if (masterAddress == null) {
      copying.becomeReplica();
    } else {
      copying.stop(now);
    }
    masterAddress = master;
    masterName = null;
    ordered(by, now);
  }

  void lead(Order by, long now) {
    if (masterAddress != null) {
      masterAddress = null;
      masterName = null;
      copying.start(false);
      data.lead(newHistory());
      ordered(by, now);
    }
  }

  private void ordered(Order by, long now) {
    order = by;
    orderedAt = now;
  }

  void nameMaster(NodeAddress host) {
    masterName = host;
    configuredName = host;
  }

  /** It was told whom to copy, and that is written nowhere. */
  void forgetMaster() {
    configured = null;
    configuredName = null;
  }

  /** {@code --replicaof 127.0.0.1 1} on the command line counts more than the file. */
  void startsAsNobodysReplica() {
    configured = Goals.NOBODY;
    configuredName = null;
    hasFile = false;
  }

  /** Replaces {@link #startsAsNobodysReplica} with the role that the node has now. */
  void startsWithItsRole(boolean rewritable) {
    configured = masterAddress;
    hasFile = rewritable;
  }

  /** {@code CONFIG REWRITE}. */
  void rewrite() {
    if (hasFile) {
      configuredName = masterName;
      configured = masterAddress;
    }
  }

  /** A whole copy has arrived; that of a later version cannot be read. */
  void takeCopy(SimRedis master, boolean decided) {
    if (version < master.version) {
      data.lose(root.fork(0));
    } else {
      retention.replacing(data, master.data, decided);
      data.copyAll(master.data);
      keysLoaded = data.keys();
      disk.received(data);
      copying.linked(master);
    }
  }

  @Override
  public String toString() {
    return address.host();
  }

  InfoReport info(List<NodeAddress> replicas, long now) {
    boolean master = masterAddress == null;
    expireKeys(now);
    return new InfoReport(
        runId,
        master,
        replicas,
        masterName == null ? masterAddress : masterName,
        copying.up,
        copying.transfers(now),
        master ? 0 : copying.downSeconds(now),
        reportedPriority(),
        reportedOffset(),
        true,
        false,
        "",
        loading(now) ? new InfoReport.Data(data.id, 0, true) : data.info(startup(now)),
        new InfoReport.Signs(List.of(), 0, reportsErrors ? (now - startedAt) / 7_000 : 0));
  }
}
