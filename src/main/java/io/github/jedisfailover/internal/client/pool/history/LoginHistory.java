package io.github.jedisfailover.internal.client.pool.history;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/** Decides how long calls wait for one node to accept the client's password again. Thread-safe. */
@NullMarked
public final class LoginHistory {
  private final AtomicBoolean hasWorked;
  private final AtomicLong rejectedSince = new AtomicLong(); // 0 after an accepted login.

  /**
   * @param hasWorked whether any node has accepted the password. All pools of a client share it.
   */
  public LoginHistory(AtomicBoolean hasWorked) {
    this.hasWorked = hasWorked;
  }

  public void accepted() {
    hasWorked.set(true);
    rejectedSince.set(0);
  }

  /** Records a rejection, and returns whether a tool may only be recreating the user. */
  public boolean retriesAfterRejection(long nowNanos, Duration limit) {
    long since = rejectedSince.updateAndGet(first -> first == 0 ? nowNanos | 1 : first);
    return hasWorked.get() && nowNanos - since < limit.toNanos();
  }
}
