package io.github.jedisfailover.internal.monitor.core.decision;

import org.jspecify.annotations.NullMarked;

/** Records a node's {@code BUSY} replies since its last valid one, and the attempt to end them. */
@NullMarked
public final class ScriptSigns {
  private static final long NEVER = Long.MIN_VALUE / 4;

  /** A busy node is queried every second. After this time without a reply, it is merely silent. */
  private static final long REPLY_MILLIS = 3_000;

  /**
   * Fewer replies do not show that a kill has failed. Two requests can be queued before it, and
   * Redis handles further ones before the script stops ({@code scriptInterrupt} in script.c).
   */
  private static final int REPLIES_AFTER_KILL = 4;

  private long busyAt = NEVER;
  private long killedAt = NEVER;
  private int repliesSinceKill;
  private boolean function;

  public void busy(String reply, long now) {
    busyAt = now;
    function = reply.contains("FUNCTION KILL");
    repliesSinceKill++;
  }

  /** The connection has failed, so the script may have ended unnoticed. */
  public void lostContact() {
    busyAt = NEVER;
  }

  public void reset() {
    busyAt = NEVER;
    killedAt = NEVER;
  }

  public boolean isRunning(long now) {
    return now - busyAt < REPLY_MILLIS;
  }

  public boolean isFunction() {
    return function;
  }

  public void kill(long now) {
    killedAt = now;
    repliesSinceKill = 0;
  }

  public boolean killSent() {
    return killedAt != NEVER;
  }

  /** Whether a kill was sent, and may still take effect. */
  public boolean awaitsKill(long now) {
    return now - killedAt < REPLY_MILLIS && repliesSinceKill < REPLIES_AFTER_KILL;
  }
}
