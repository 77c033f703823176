package io.github.jedisfailover.internal.monitor.core.sim;

/** Simulates the replica's side of replication, including its link and full resynchronizations. */
final class SimCopying {
  private static final long NEVER = -1;

  /** The duration of the transfer at the end of a full resynchronization. */
  private static final long TRANSFER_MILLIS = 100;

  private final SimRedis node;
  boolean up;

  /** Whether this process has ever been in sync with a master. */
  boolean wasUp;

  /** {@code master_link_down_since_seconds} counts from here; {@link #NEVER} if it never was up. */
  private long downSince = NEVER;

  /** Whether the replica knows its offset and can request a partial resynchronization. */
  private boolean knowsHowFar;

  /** The master process that the replica replicates from. */
  private int process;

  private SimRedis source;

  /** The time at which the full resynchronization completes. */
  private long copiedAt = NEVER;

  /** Until this time, the replica applies no writes although its link is up. */
  private long lagsUntil;

  /** Until this time, the replica cannot connect. */
  private long cutUntil;

  SimCopying(SimRedis node) {
    this.node = node;
  }

  /** Resets the link for a new process. */
  void start(boolean tellsHowFar) {
    up = false;
    wasUp = false;
    downSince = NEVER;
    copiedAt = NEVER;
    knowsHowFar = tellsHowFar;
  }

  /** Demotes a master, which keeps its replication ID and offset. */
  void becomeReplica() {
    start(true);
  }

  void stop(long now) {
    if (up) {
      up = false;
      downSince = now;
    }
    copiedAt = NEVER;
  }

  /**
   * Returns the last master if the link was up at or after {@code when}, otherwise {@code null}.
   */
  SimRedis sourceSince(long when) {
    return up || wasUp && downSince >= when ? source : null;
  }

  /** Whether {@code slave_repl_offset} is a position, and not the dummy value 1. */
  boolean knowsHowFar() {
    return knowsHowFar;
  }

  void degrade(boolean lags, long until) {
    lagsUntil = lags ? until : lagsUntil;
    cutUntil = lags ? cutUntil : until;
  }

  boolean transfers(long now) {
    return copiedAt != NEVER && now >= copiedAt - TRANSFER_MILLIS;
  }

  long downSeconds(long now) {
    if (up) {
      return 0;
    }
    return downSince == NEVER ? NEVER : (now - downSince) / 1_000;
  }

  /**
   * One moment of replication.
   *
   * @param master {@code null} if it cannot be reached
   * @return whether a full resynchronization has just completed
   */
  boolean step(SimRedis master, long now) {
    boolean feeds = master != null && now >= cutUntil && !master.loading(now) && master.feeds();
    if (!feeds || process != master.process()) {
      stop(now);
    }
    if (!feeds) {
      return false;
    }
    process = master.process();
    if (copiedAt == NEVER) {
      if (knowsHowFar && master.data.continues(node.data)) {
        if (!up || now >= lagsUntil) {
          node.data.copyNews(master.data);
        }
        linked(master);
        return false;
      }
      stop(now);
      master.data.feed(master.newHistory());
      copiedAt = now + master.copyMillis;
    }
    if (now < copiedAt) {
      return false;
    }
    copiedAt = NEVER;
    knowsHowFar = false;
    return true;
  }

  void linked(SimRedis master) {
    node.retention.continued(master.retention);
    source = master;
    up = true;
    wasUp = true;
    knowsHowFar = true;
  }
}
