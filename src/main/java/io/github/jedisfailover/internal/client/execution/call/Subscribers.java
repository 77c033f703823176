package io.github.jedisfailover.internal.client.execution.call;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** Ends the subscriptions of a client whose calls may still continue. Thread-safe. */
@NullMarked
public final class Subscribers {
  private final Set<Runnable> cancellations = ConcurrentHashMap.newKeySet();
  private volatile boolean ended;

  /** Registers a subscription. Returns false after {@link #endAll}, when none may begin. */
  public boolean add(Runnable cancellation) {
    cancellations.add(cancellation);
    return !ended;
  }

  public void remove(Runnable cancellation) {
    cancellations.remove(cancellation);
  }

  public boolean haveEnded() {
    return ended;
  }

  /** Cancels the current subscriptions. */
  public void endAll() {
    ended = true;
    cancellations.forEach(Runnable::run);
  }
}
