package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport;

/** Gives the simulation of node election this package's model of a node's data set and disk. */
public final class NodeData {
  /** The number of different kinds of persistence. */
  public static final int DISK_KINDS = SimDisk.Kind.values().length;

  public static final int AOF = SimDisk.Kind.AOF.ordinal();
  public static final int SNAPSHOT = SimDisk.Kind.RDB.ordinal();

  private final SimDisk disk = new SimDisk();
  private final Retention retention = new Retention();
  private boolean isCopyOfVolume;
  private boolean hasRestarted;
  private final Timeline root;
  private final boolean sinceSeven;
  private DataSet data;
  private long keysLoaded;

  /** A write, together with all writes before it. */
  public static final class Write {
    private final Timeline line;
    private final long count;

    /** The last write of this data set. */
    Write(DataSet data) {
      line = data.line;
      count = data.writes;
    }

    public boolean includes(Write other) {
      return Timeline.common(other.line, other.count, line, count) >= other.count;
    }

    boolean isIn(DataSet data) {
      return Timeline.common(line, count, data.line, data.writes) >= count;
    }

    @Override
    public String toString() {
      return "write " + count;
    }
  }

  /** Creates the data of a group's first master. */
  public NodeData(int diskKind, boolean sinceSeven, String replicationId) {
    this(Timeline.first(1, Workload.GROWING), SimDisk.Kind.values()[diskKind], sinceSeven);
    data = new DataSet(root, root.end, replicationId);
    data.feed(replicationId);
  }

  private NodeData(Timeline root, SimDisk.Kind kind, boolean sinceSeven) {
    this.root = root;
    this.sinceSeven = sinceSeven;
    disk.kind = kind;
    data = new DataSet(root.fork(0), 0, "");
  }

  /** Returns the data of an empty node that is installed like this one. */
  public NodeData sibling() {
    return new NodeData(root, disk.kind, sinceSeven);
  }

  /** Returns the data of a node that starts from a snapshot of this node's volume. */
  public NodeData copyOfVolume() {
    NodeData copy = sibling();
    copy.copyAll(this);
    copy.isCopyOfVolume = true;
    return copy;
  }

  /** Whether the data come from {@link #copyOfVolume}, and have not been replicated since. */
  public boolean isCopyOfVolume() {
    return isCopyOfVolume;
  }

  /** Returns the saved data of another application, which share no write with this group's. */
  public NodeData foreign(String replicationId) {
    return new NodeData(AOF, sinceSeven, replicationId);
  }

  public Write write() {
    data.write(0);
    retention.used();
    return new Write(data);
  }

  public boolean has(Write write) {
    return write.isIn(data);
  }

  public Write lastWrite() {
    return new Write(data);
  }

  /** Whether the node has the write, and has not merely loaded it after a restart. */
  public boolean keeps(Write write) {
    return retention.keeps(write, data);
  }

  /** Whether the node has kept the write until a leader's choice of a master removed it. */
  public boolean hasDiscarded(Write write) {
    return retention.hasDiscarded(write);
  }

  /** Whether the node has kept the write until it copied a master that no leader had accepted. */
  public boolean wasOverwritten(Write write) {
    return retention.wasOverwritten(write);
  }

  public boolean hasSavePoints() {
    return disk.kind == SimDisk.Kind.RDB;
  }

  public void save() {
    disk.save(data);
  }

  public void loseDisk() {
    disk.lose();
    data = new DataSet(root.fork(0), 0, data.id);
  }

  /** Starts a process. Returns whether a replica then knows its replication offset. */
  public boolean load(String replicationId, boolean replica) {
    data = disk.load(data, root.fork(0), replicationId, replica, sinceSeven);
    retention.restarted();
    hasRestarted = true;
    keysLoaded = data.keys();
    return replica && disk.tellsHowFar();
  }

  public boolean hasRestarted() {
    return hasRestarted;
  }

  /** Notes that nothing shows any more that the process has replicated since its restart. */
  public void loseProof() {
    if (hasRestarted) {
      retention.restarted();
    }
  }

  public void promote(String replicationId) {
    data.lead(replicationId);
  }

  /** Applies the master's new writes. Returns false if only a full resynchronization can. */
  public boolean continueFrom(NodeData master) {
    boolean possible = master.data.continues(data);
    if (possible) {
      data.copyNews(master.data);
      retention.continued(master.retention);
      isCopyOfVolume = false;
    }
    return possible;
  }

  /** Creates a replication backlog with this ID, unless there is one. */
  public void prepareFullSync(String replicationId) {
    data.feed(replicationId);
  }

  /**
   * Performs a full resynchronization.
   *
   * @param decided false if the source has restarted as a master, and no leader has accepted it
   */
  public void resynchronize(NodeData master, boolean decided) {
    retention.replacing(data, master.data, decided);
    isCopyOfVolume = false;
    copyAll(master);
  }

  public void copyAll(NodeData master) {
    data.copyAll(master.data);
    keysLoaded = data.keys();
    disk.received(data);
  }

  public InfoReport.Data info(long uptimeSeconds) {
    boolean appendOnly = disk.kind == SimDisk.Kind.AOF;
    long loaded = appendOnly ? data.writes : sinceSeven ? keysLoaded : -1;
    return data.info(new InfoReport.Startup(appendOnly, loaded, uptimeSeconds));
  }

  @Override
  public String toString() {
    return data.writes + " writes, " + disk.kind;
  }
}
