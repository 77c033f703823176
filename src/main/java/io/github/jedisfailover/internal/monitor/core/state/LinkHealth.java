package io.github.jedisfailover.internal.monitor.core.state;

import static io.github.jedisfailover.internal.monitor.core.state.Times.NEVER;

import io.github.jedisfailover.internal.monitor.core.decision.ScriptSigns;

/**
 * When a far end last gave a sign of life. {@code actPing} is the time of the oldest unanswered
 * PING, as Sentinel's {@code act_ping_time}: it survives reconnects and only a valid reply clears
 * it. It starts at creation, so that an instance that never connects goes down too.
 */
public final class LinkHealth {
  private boolean up;
  private long connectedAt;
  private long lostAt; // or when it was first asked for
  private long actPing;
  private boolean pingUnsent;
  private long pingQueuedMillis;
  private long lastPing = NEVER;
  private long lastPong;
  private long lastAvail;
  private long lastError = NEVER;
  private String lostBy = "";
  private boolean lost;
  private boolean refusesLogin;
  private boolean unresponsive;
  private long refusesWritesSince = NEVER;

  public final long watchedSince;
  public final HostSigns host;
  public final ScriptSigns script = new ScriptSigns();

  LinkHealth(long now) {
    watchedSince = now;
    host = new HostSigns(now);
    lostAt = now;
    reset(now);
  }

  /** As new, but for whether the connection stands. */
  public void reset(long now) {
    actPing = up ? NEVER : now;
    pingUnsent = false;
    lastPong = now;
    lastAvail = now;
    pingQueuedMillis = 0;
    script.reset();
  }

  /** Remembers a silence longer than {@code limit} across a {@link #reset}, until it answers. */
  public void rememberSilence(long now, long limit) {
    unresponsive |= silence(now) > limit;
  }

  public boolean isUnresponsive() {
    return unresponsive;
  }

  public boolean up() {
    return up;
  }

  /** When the present connection was made. */
  public long connectedAt() {
    return connectedAt;
  }

  /** Others have not heard from the far end since this time. */
  public void silentSince(long time) {
    actPing = Math.min(actPing, time);
  }

  public void connected(long now) {
    host.connected(now);
    up = true;
    connectedAt = now;
  }

  /** Old enough, a PING unanswered and nothing heard for longer than {@code silence}. */
  public boolean seemsHalfOpen(long now, long minAge, long silence) {
    return up
        && now - connectedAt > minAge
        && actPing != NEVER
        && now - actPing > silence
        && now - lastPong > silence;
  }

  /** It will be made anew; not asked for again before it is as old again. */
  public void cutAsked(long now) {
    connectedAt = now;
  }

  /**
   * The PING of the reconnect that follows counts from now, as Sentinel sends it at once.
   *
   * @param reason for people
   */
  public void disconnected(long now, String reason) {
    lostBy = reason.endsWith(".") ? reason.substring(0, reason.length() - 1) : reason;
    lostAt = up ? now : lostAt;
    lost = true;
    up = false;
    pingUnsent = false;
    if (actPing == NEVER) {
      actPing = now;
    }
  }

  public boolean pingDue(long now, long period) {
    return up && now - lastPong >= period && now - lastPing >= period / 2;
  }

  public void pingAsked(long now) {
    lastPing = now;
    if (actPing == NEVER) {
      actPing = now;
      pingUnsent = true;
    }
  }

  /** The PING waited for its thread until now: that wait was ours, not the far end's. */
  public void pingSent(long now) {
    if (pingUnsent) {
      pingUnsent = false;
      pingQueuedMillis = now - actPing;
      actPing = now;
    }
  }

  public void pong(long now, boolean valid) {
    lastPong = now;
    if (valid) {
      lastAvail = now;
      unresponsive = false;
      actPing = NEVER;
      pingUnsent = false;
      pingQueuedMillis = 0;
      script.reset();
    } else {
      repliedError(now);
    }
  }

  /** An error is no valid reply, but shows that the server's event loop runs. */
  public void repliedError(long now) {
    lastError = now;
  }

  public long lastError() {
    return lastError;
  }

  /**
   * The script has also blocked the request before the PING, so that wait counts as silence. A
   * leader's other requests can get BUSY so often that no PING becomes due.
   */
  public void repliedBusy(String reply, long now) {
    script.busy(reply, now);
    if (actPing == NEVER) {
      actPing = now;
    }
    pingUnsent = false;
    actPing -= pingQueuedMillis;
    pingQueuedMillis = 0;
  }

  /** What the last reply to PING showed of a Redis node. */
  public void replied(long now, boolean noLogin, boolean noDisk) {
    refusesLogin = noLogin;
    refusesWritesSince = !noDisk ? NEVER : takesWrites() ? now : refusesWritesSince;
  }

  /** Whether it answers only that this monitor is not authenticated. */
  public boolean refusesLogin() {
    return refusesLogin;
  }

  /** {@code false} while it rejects writes because it cannot save. */
  public boolean takesWrites() {
    return refusesWritesSince == NEVER;
  }

  public long refusesWritesSince() {
    return refusesWritesSince;
  }

  /** Whether it is connected, or the first attempt to connect has not ended. */
  public boolean isExpected() {
    return up || !lost;
  }

  /** Milliseconds without the answer that is due; 0 if nothing is due. */
  public long silence(long now) {
    return actPing == NEVER ? 0 : now - actPing;
  }

  /** Our own process stood still for this long: nobody was silent to us in that time. */
  public void discount(long stalledMillis, long now) {
    if (actPing != NEVER) {
      actPing = Math.min(now, actPing + stalledMillis);
    }
  }

  /** Whether it is up and owes no answer. */
  public boolean answers() {
    return up && actPing == NEVER;
  }

  /** Whether it had a connection a moment ago, and was not silent before. */
  public boolean blinks(long now) {
    return !up && Math.max(now - lostAt, silence(now)) < Times.LINK_BLINK;
  }

  /** Why there was no connection the last time that there was none. */
  public String lostBy() {
    return lostBy;
  }

  public long lastAvail() {
    return lastAvail;
  }

  public long lastPong() {
    return lastPong;
  }
}
