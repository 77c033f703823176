package io.github.jedisfailover.internal.monitor.election.context;

import org.jspecify.annotations.NullMarked;

/**
 * Tracks how long this client has known the master's epoch, so that a new master keeps its patience
 * if this client becomes the leader. It needs no clock of another host, and no stored state.
 */
@NullMarked
public final class MasterAge {
  private long epoch = -1;
  private long since;
  private boolean sawChange;

  /** Takes the configuration epoch of each heartbeat, and of the record that a term begins with. */
  public void note(long configEpoch, long now) {
    if (configEpoch != epoch) {
      sawChange = epoch >= 0;
      epoch = configEpoch;
      since = now;
    }
  }

  /** The master may be older, unless this client {@link #sawChange() saw the change}. */
  public long millis(long now) {
    return now - since;
  }

  public boolean sawChange() {
    return sawChange;
  }
}
