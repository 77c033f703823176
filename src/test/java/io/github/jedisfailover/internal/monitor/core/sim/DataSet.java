package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import java.util.BitSet;

/** What a node holds, and the replication ids and offsets by which it tells of it. */
final class DataSet {
  private static final long NONE = -1;
  private static final int COMMAND_BYTES = 30;

  /** The truth, which no server can tell. */
  Timeline line;

  long writes;

  /** {@code master_replid} and {@code master_repl_offset}. */
  String id;

  long offset;

  /** {@code master_replid2}, and how far it goes. */
  private String formerId = "";

  private long formerUntil;

  /** Since when the stream is kept for replicas that come back; {@link #NONE} if it is not. */
  private long backlog = NONE;

  /** Up to when keys have expired. A replica expires none itself. */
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

  /** What is sent to replicas, writes or not; without any, and no backlog, nothing is counted. */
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

  /** As a master that was started anew, from a snapshot, by Redis 7.0 and later. */
  void continueSnapshot(DataSet snapshot) {
    formerId = snapshot.id;
    formerUntil = snapshot.offset;
    offset = snapshot.offset;
    backlog = offset;
  }

  /** Whether INFO shows a position in an earlier history. */
  boolean continuesAnother() {
    return formerUntil > 0;
  }

  /** A replica comes: a master without a backlog begins a history of its own for it. */
  void feed(String nextId) {
    if (backlog == NONE) {
      id = nextId;
      formerId = "";
      backlog = offset;
    }
  }

  /** Whether a replica with {@code other} needs only what it has missed. */
  boolean continues(DataSet other) {
    boolean known = other.id.equals(id) || other.id.equals(formerId) && other.offset <= formerUntil;
    return known && backlog != NONE && other.offset >= backlog && other.offset <= offset;
  }

  /** What is left when a copy cannot be read: the ids are those of before. */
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

  /** The next piece of the stream. */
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

  /** How many of its writes the other has too. */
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
