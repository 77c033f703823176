package io.github.jedisfailover.internal.monitor.core.decision;

import org.jspecify.annotations.NullMarked;

/**
 * Records a node's {@code BUSY} replies since its last valid one, and the attempt to end them.
 *
 * <p>Redis serves clients only at every 100,000th Lua instruction. If a script spends its time in
 * {@code redis.call}, each reply takes seconds, so a gap between two replies shows nothing.
 */
@NullMarked
public final class ScriptSigns {
  private static final long NEVER = Long.MIN_VALUE / 4;

  /** How long a failover waits for a kill, because the node may have frozen since its reply. */
  private static final long KILL_MILLIS = 6_000;

  private enum Kill {
    NEEDED,
    SENT,
    ACCEPTED,
    REFUSED
  }

  private boolean running;
  private boolean function;
  private Kill kill = Kill.NEEDED;
  private long firstKillAt = NEVER;
  private long answeredAt = NEVER;
  private long busyAt = NEVER;

  public void busy(String reply, long now) {
    running = true;
    busyAt = now;
    function = reply.contains("FUNCTION KILL");
  }

  /** The connection has failed, so the script may have ended unnoticed. */
  public void lostContact() {
    running = false;
  }

  public void reset() {
    running = false;
    kill = Kill.NEEDED;
    firstKillAt = NEVER;
  }

  public boolean isRunning() {
    return running;
  }

  public boolean isFunction() {
    return function;
  }

  /** Whatever the reply to a kill was, the next script can start before a {@code PING} passes. */
  public boolean needsKill(long downAfterMillis) {
    boolean nextIsDue = kill != Kill.SENT && busyAt - answeredAt >= downAfterMillis;
    return running && (kill == Kill.NEEDED || nextIsDue);
  }

  /** Whether a kill that is needed repeats one that was lost or refused. */
  public boolean repeatsKill() {
    return killSent() && kill != Kill.ACCEPTED;
  }

  /** A refusal stands, so that no failover waits for the repeated kill. */
  public void kill(long now) {
    if (kill == Kill.REFUSED) {
      answeredAt = now;
    } else {
      kill = Kill.SENT;
    }
    firstKillAt = killSent() ? firstKillAt : now;
  }

  /** The kill is sent again after the next {@code BUSY} reply. */
  public void killLost() {
    if (kill == Kill.SENT) {
      kill = Kill.NEEDED;
      lostContact();
    }
  }

  /** Returns whether this is the first reply to a kill of the current script. */
  public boolean killAnswered(boolean accepted, long now) {
    boolean first = killSent() && (kill == Kill.NEEDED || kill == Kill.SENT);
    if (first) {
      kill = accepted ? Kill.ACCEPTED : Kill.REFUSED;
      answeredAt = now;
      running = true;
    }
    return first;
  }

  public boolean killSent() {
    return firstKillAt != NEVER;
  }

  /** Whether a kill was sent, and may still take effect. */
  public boolean awaitsKill(long now) {
    return kill != Kill.REFUSED && now - firstKillAt < KILL_MILLIS;
  }
}
