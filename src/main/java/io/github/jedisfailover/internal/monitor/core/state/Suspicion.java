package io.github.jedisfailover.internal.monitor.core.state;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What a monitor that the nodes have elected knows about a master that it may have to replace. */
@NullMarked
public final class Suspicion {
  /** What the nodes were last told; {@code null} while they hold the previous leader's opinion. */
  public @Nullable Boolean stored;

  /** Whether every lease that was granted before the suspicion was stored has expired. */
  public boolean leasesExpired;

  /** When a replica last reached the master although this monitor did not. */
  public long reachedAt = NEVER;

  /** The replicas that were told to reconnect to the master. */
  public final Map<WatchedNode, Reconnect> reconnects = new HashMap<>();

  /** One replica's attempt to reconnect to the master. */
  public static final class Reconnect {
    public final long since;

    /** The number of the INFO request that shows the result; 0 before it is sent. */
    public long question;

    public Reconnect(long since) {
      this.since = since;
    }
  }
}
