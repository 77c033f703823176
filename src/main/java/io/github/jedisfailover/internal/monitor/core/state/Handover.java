package io.github.jedisfailover.internal.monitor.core.state;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.Target;

/** The pause of a healthy master's writes, while a replica catches up and takes its place. */
public final class Handover {

  public final Target.Redis master;

  /** When the pause was requested. */
  public final long since;

  /** No replica is ordered to lead after this. */
  public final long orderUntil;

  /**
   * The server pauses at least until then: it counts from later on, and its clock runs the same.
   */
  public final long pausedUntil;

  /** All that the master has to give; {@link Times#NEVER} until its writes wait. */
  public long offset = NEVER;

  /** The process that had that offset. */
  public String runId = "";

  public String refusal = "";
  public long stepDownAskedAt = NEVER;
  public boolean steppedDown;

  /** The last word of the master, after it was asked to step down, was that it is one. */
  public boolean stays;

  private boolean paused;

  /** The master's position while it is paused; {@code null} until {@link #offset} is known. */
  private InfoReport.Data position;

  public Handover(Target.Redis master, long now, long pauseMillis) {
    this.master = master;
    this.since = now;
    this.orderUntil = now + pauseMillis * 2 / 3;
    this.pausedUntil = now + pauseMillis;
  }

  /** How long the replica has to catch up. */
  public long orderMillis() {
    return orderUntil - since;
  }

  public void paused(String why) {
    paused = why.isEmpty();
    refusal = why;
  }

  /** The link answers in order: an INFO that comes after the pause was read in it. */
  public void masterRead(InfoReport info) {
    if (paused && offset == NEVER && info.master()) {
      offset = info.offset();
      runId = info.runId();
      position = info.data();
    }
    stays = stepDownAskedAt != NEVER && info.master();
    steppedDown = stepDownAskedAt != NEVER && !info.master();
  }

  /** Whether the node has reported all writes of the paused master, whatever its role is now. */
  public boolean hasAllWrites(WatchedNode node) {
    InfoReport info = node.info();
    return position != null && info != null && !info.syncing() && info.data().covers(position);
  }

  public boolean caughtUp(WatchedNode replica) {
    return offset != NEVER
        && replica.follows(master.address())
        && replica.info().offset() >= offset;
  }
}
