package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import java.util.BitSet;

/** A node's data, and the replication IDs and offsets that the node reports for it. */
final class DataSet {
  private static final long NONE = -1;
  private static final int COMMAND_BYTES = 30;

  /** The actual sequence of writes, which a real server cannot report. */
  Timeline line;

  long writes;

  /** {@code master_replid} and {@code master_repl_offset}. */
  String id;

  long offset;

  /** {@code master_replid2}, and the offset up to which it is valid. */
  private String formerId = "";

  private long formerUntil;

  /** The first offset in the replication backlog, or {@link #NONE} if there is no backlog. */
  private long backlog = NONE;

  /** The time up to which keys have expired. A replica does not expire keys itself. */
  long asOf;

  DataSet(Timeline line, long writes, String id) {
    this.line = line;
    this.writes = writes;
    this.id = id;
  }

  private DataSet(DataSet other) {
    this(other.line, other.writes, other.id);
    offset = other.offset;
    formerId = other.formerId;
    formerUntil = other.formerUntil;
    backlog = other.backlog;
    asOf = other.asOf;
  }

  DataSet copy() {
    return new DataSet(this);
  }

  long keys() {
    return keys(asOf);
  }

  long keys(long millis) {
    return line.keys(writes, millis);
  }

  BitSet ids() {
    return line.ids(writes);
  }

  /** One write of the workload. */
  void write(int id) {
    if (line.end != writes) {
      line = line.fork(writes);
    }
    line.append(id);
    writes++;
    stream(1);
  }

  void flush() {
    line = line.flushed(writes);
    stream(1);
  }

  /** Advances the offset by replicated commands of any kind, unless there is no backlog. */
  void stream(int commands) {
    if (backlog != NONE) {
      offset += (long) commands * COMMAND_BYTES;
    }
  }

  /** {@code REPLICAOF NO ONE}. */
  void lead(String nextId) {
    formerId = id;
    formerUntil = offset;
    id = nextId;
  }

  /** Restores the replication state from a snapshot, as a restarted master does since Redis 7.0. */
  void continueSnapshot(DataSet snapshot) {
    formerId = snapshot.id;
    formerUntil = snapshot.offset;
    offset = snapshot.offset;
    backlog = offset;
  }

  /** Whether INFO shows an offset under an earlier replication ID. */
  boolean continuesAnother() {
    return formerUntil > 0;
  }

  /** Accepts a replica. A master without a backlog creates one and takes a new replication ID. */
  void feed(String nextId) {
    if (backlog == NONE) {
      id = nextId;
      formerId = "";
      backlog = offset;
    }
  }

  /** Whether a partial resynchronization is enough for a replica that holds {@code other}. */
  boolean continues(DataSet other) {
    boolean known = other.id.equals(id) || other.id.equals(formerId) && other.offset <= formerUntil;
    return known && backlog != NONE && other.offset >= backlog && other.offset <= offset;
  }

  /**
   * Discards the data but keeps the replication IDs, as when the master's snapshot is unreadable.
   */
  void lose(Timeline nothing) {
    line = nothing;
    writes = 0;
    backlog = NONE;
  }

  void copyAll(DataSet master) {
    line = master.line;
    writes = master.writes;
    asOf = master.asOf;
    id = master.id;
    offset = master.offset;
    formerId = "";
    backlog = offset;
  }

  /** Applies the next part of the replication stream. */
  void copyNews(DataSet master) {

    if (!id.equals(master.id)) {
      formerId = id;
      formerUntil = offset;
      id = master.id;
    }
    if (backlog == NONE) {
      backlog = offset;
    }
    line = master.line;
    writes = master.writes;
    asOf = master.asOf;
    offset = master.offset;
  }

  /** Returns the number of writes that both data sets contain. */
  long in(DataSet other) {
    return Timeline.common(line, writes, other.line, other.writes);
  }

  @Override
  public String toString() {
    return writes + " writes, " + keys() + " keys";
  }

  InfoReport.Data info(InfoReport.Startup startup) {
    return new InfoReport.Data(id, keys(), false, offset, formerId, formerUntil, startup);
  }
}
