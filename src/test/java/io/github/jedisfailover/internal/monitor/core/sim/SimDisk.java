package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.BitSet;

/** The persisted data that a server loads when it starts. */
final class SimDisk {
  enum Kind {
    NONE,
    RDB,
    AOF
  }

  Kind kind = Kind.RDB;

  /** {@code null} if there is no file. */
  private DataSet snapshot;

  void save(DataSet now) {
    if (kind == Kind.RDB) {
      snapshot = now.copy();
    }
  }

  /** Keeps the snapshot of a full resynchronization, even if persistence is disabled. */
  void received(DataSet copy) {
    snapshot = copy.copy();
  }

  void lose() {
    snapshot = null;
  }

  /**
   * @param last the data that the previous process held when it exited
   * @param nothing the timeline of a server without data
   * @param sinceSeven whether the server is Redis 7.0 or later
   */
  DataSet load(DataSet last, Timeline nothing, String id, boolean replica, boolean sinceSeven) {
    if (kind == Kind.AOF) {
      DataSet all = new DataSet(last.line, last.writes, id);
      all.asOf = last.asOf;
      return all;
    }
    if (snapshot == null) {
      return new DataSet(nothing, 0, id);
    }
    DataSet old = new DataSet(snapshot.line, snapshot.writes, id);
    old.asOf = snapshot.asOf;
    if (replica) {
      old.id = snapshot.id;
      old.offset = snapshot.offset;
    } else if (sinceSeven) {
      old.continueSnapshot(snapshot);
    }
    return old;
  }

  /** Whether a restarted replica knows its replication offset. */
  boolean tellsHowFar() {
    return kind != Kind.AOF && snapshot != null;
  }

  /** The writes that the next process would load. */
  BitSet writes(DataSet last) {
    DataSet stored = kind == Kind.AOF ? last : snapshot;
    return stored == null ? new BitSet() : stored.ids();
  }
}
