package io.github.jedisfailover.internal.monitor.election.context;

import org.jspecify.annotations.NullMarked;

/**
 * Tracks how long this client has known the master's epoch, so that a new master keeps its patience
 * if this client becomes the leader. Only a client that has not seen the change relies on the
 * group's history, and so on another host's clock.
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

  /** Takes the age that the history shows for the current epoch. */
  public void noteStored(long millis, long now) {
    if (!sawChange) {
      since = Math.min(since, now - millis);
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
