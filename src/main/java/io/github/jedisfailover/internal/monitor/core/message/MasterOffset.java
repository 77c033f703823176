package io.github.jedisfailover.internal.monitor.core.message;

import org.jspecify.annotations.NullMarked;

/** An offset that a master process has reported. */
@NullMarked
public record MasterOffset(String runId, long offset) {
  public static final MasterOffset NONE = new MasterOffset("", 0);

  /** Returns the offset if the record accepts this process, and otherwise 0. */
  public long of(GroupRecord record) {
    return record.accepts(runId) ? offset : 0;
  }
}
