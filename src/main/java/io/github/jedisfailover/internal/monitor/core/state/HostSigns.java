package io.github.jedisfailover.internal.monitor.core.state;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.IdleConnection;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Records what TCP shows of a node's host: closed and refused connections, and signs of life. */
@NullMarked
public final class HostSigns {
  /** {@code null} until the idle connection is first reported. */
  private @Nullable IdleConnection idle;

  private boolean inherited;
  private boolean rejects;
  private long closedAt = Times.NEVER;
  private int refusals;
  private long refusedAt = Times.NEVER;
  private long refusedTwiceAt = Times.NEVER;
  private long aliveAt;
  private long dialedAt = Times.NEVER;
  private int failedDials;
  private int refusedDials;
  private long unrefusedDialAt = Times.NEVER;
  private long dialsRefusedSince = Times.NEVER;

  HostSigns(long now) {
    aliveAt = now;
  }

  /** The node may have closed its connection to the previous monitor. */
  public void inherit() {
    inherited = true;
  }

  /** Whether an earlier monitor watched the node, and this one has not reached it yet. */
  public boolean isInherited() {
    return inherited;
  }

  void connected(long now) {
    inherited = false;
    rejects = false;
    closedAt = Times.NEVER;
    refusals = 0;
    alive(now);
  }

  /** The node has closed a connection, and the command connection is down. */
  public void closed(long now) {
    closedAt = now;
    alive(now);
  }

  /** The command connection has ended, or an attempt to open it has failed. */
  public void disconnected(CoreInput.LinkDown.Sign sign, long now) {
    rejects = sign == CoreInput.LinkDown.Sign.REJECTED;
    refusals = sign == CoreInput.LinkDown.Sign.REFUSED ? refusals + 1 : 0;
    refusedAt = refusals > 0 ? now : refusedAt;
    refusedTwiceAt = refusals == 2 ? now : refusedTwiceAt;
  }

  /** The node has sent a reply of any kind, or its kernel has completed a handshake. */
  public void alive(long now) {
    aliveAt = now;
    failedDials = 0;
    refusedDials = 0;
  }

  public long aliveAt() {
    return aliveAt;
  }

  /** Returns whether the next dial is due, and notes its start. */
  public boolean beginDial(long now, long periodMillis) {
    boolean due = now - dialedAt >= periodMillis;
    dialedAt = due ? now : dialedAt;
    return due;
  }

  public void dialed(CoreInput.Dialed result, long now) {
    unrefusedDialAt =
        result.refused() ? unrefusedDialAt : Math.max(unrefusedDialAt, result.dial().startedAt());
    if (result.connected()) {
      alive(now);
    } else if (result.dial().startedAt() > aliveAt) {
      failedDials++;
      refusedDials = result.refused() ? refusedDials + 1 : 0;
      dialsRefusedSince = refusedDials == 2 ? now : dialsRefusedSince;
    }
  }

  /** When the last dial began that was completed or timed out; {@link Times#NEVER} if none did. */
  public long unrefusedDialAt() {
    return unrefusedDialAt;
  }

  /** Whether the last dial was refused, and there has been no sign of life since. */
  public boolean refusesDials() {
    return refusedDials > 0;
  }

  /** When the second dial in a row was refused; {@link Times#NEVER} unless the last two were. */
  public long dialsRefusedSince() {
    return refusedDials >= 2 ? dialsRefusedSince : Times.NEVER;
  }

  /** Whether the last attempt to connect was refused. */
  public boolean refuses() {
    return refusals > 0;
  }

  public int failedDials() {
    return failedDials;
  }

  /** A monitor that was elected after the loss of the host has no connection that could expire. */
  public IdleConnection idle() {
    return idle != null ? idle : inherited ? IdleConnection.EXPIRED : IdleConnection.UNKNOWN;
  }

  public void idle(IdleConnection state) {
    idle = state;
  }

  /** Whether the node has rejected the last connection. It may still serve its existing ones. */
  public boolean rejects() {
    return rejects;
  }

  /**
   * When the node closed a connection; {@link Times#NEVER} if it has not, or there is a new one.
   */
  public long closedAt() {
    return closedAt;
  }

  /** Whether the node has closed a connection after this monitor had reached it. */
  public boolean wasClosed() {
    return closedAt != Times.NEVER && !inherited;
  }

  /**
   * Since when the node refuses connections after a close; {@link Times#NEVER} unless it did so
   * lately.
   */
  public long refusesSince(long now) {
    boolean closed = closedAt != Times.NEVER || inherited;
    return closed && refusals >= 2 && now - refusedAt <= Times.RECENT_REFUSAL
        ? refusedTwiceAt
        : Times.NEVER;
  }
}
