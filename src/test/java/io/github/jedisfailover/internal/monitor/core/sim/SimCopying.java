package io.github.jedisfailover.internal.monitor.core.sim;

/** The replica's side of replication: its link, and the copy that it makes if it must. */
final class SimCopying {
  private static final long NEVER = -1;

  /** How long a copy is on its way, out of the time that it takes. */
  private static final long TRANSFER_MILLIS = 100;

  private final SimRedis node;
  boolean up;

  /** Whether this process ever was in step with a master. */
  boolean wasUp;

  /** {@code master_link_down_since_seconds} counts from here; {@link #NEVER} if it never was up. */
  private long downSince = NEVER;

  /** It can ask for what it has missed; if not, it needs a whole copy. */
  private boolean knowsHowFar;

  /** The process that it copies, and when the whole copy will have arrived. */
  private int process;

  private SimRedis source;

  private long copiedAt = NEVER;

  /** Until then it applies nothing although its link is up, or cannot connect. */
  private long lagsUntil;

  private long cutUntil;

  SimCopying(SimRedis node) {
    this.node = node;
  }

  /** The process is new. */
  void start(boolean tellsHowFar) {
    up = false;
    wasUp = false;
    downSince = NEVER;
    copiedAt = NEVER;
    knowsHowFar = tellsHowFar;
  }

  /** It was a master, and continues its own history as a replica. */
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

  /** Who fed it last, if that was not before; {@code null} if nobody did. */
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
   * @return whether a whole copy has just replaced what the node held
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
    source = master;
    up = true;
    wasUp = true;
    knowsHowFar = true;
  }
}
