package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport;

/** Gives the simulation of node election this package's model of a node's data set and disk. */
public final class NodeData {
  /** The number of different kinds of persistence. */
  public static final int DISK_KINDS = SimDisk.Kind.values().length;

  public static final int AOF = SimDisk.Kind.AOF.ordinal();
  public static final int SNAPSHOT = SimDisk.Kind.RDB.ordinal();

  private final SimDisk disk = new SimDisk();
  private final Timeline root;
  private final boolean sinceSeven;
  private DataSet data;
  private long keysLoaded;

  /** A write, together with all writes before it. */
  public static final class Write {
    private final Timeline line;
    private final long count;

    private Write(DataSet data) {
      line = data.line;
      count = data.writes;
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

  /** Returns the saved data of another application, which share no write with this group's. */
  public NodeData foreign(String replicationId) {
    return new NodeData(AOF, sinceSeven, replicationId);
  }

  public Write write() {
    data.write(0);
    return new Write(data);
  }

  public boolean has(Write write) {
    return Timeline.common(write.line, write.count, data.line, data.writes) >= write.count;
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
    keysLoaded = data.keys();
    return replica && disk.tellsHowFar();
  }

  public void promote(String replicationId) {
    data.lead(replicationId);
  }

  /** Applies the master's new writes. Returns false if only a full resynchronization can. */
  public boolean continueFrom(NodeData master) {
    boolean possible = master.data.continues(data);
    if (possible) {
      data.copyNews(master.data);
    }
    return possible;
  }

  /** Creates a replication backlog with this ID, unless there is one. */
  public void prepareFullSync(String replicationId) {
    data.feed(replicationId);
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
