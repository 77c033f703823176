package io.github.jedisfailover.internal.client.execution.call;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** Ends the subscriptions of a client whose calls may still continue. Thread-safe. */
@NullMarked
public final class Subscribers {
  private final Set<Runnable> cancellations = ConcurrentHashMap.newKeySet();
  private volatile boolean ended;

  /** Registers a subscription, or cancels it at once after {@link #endAll}. */
  public void add(Runnable cancellation) {
    cancellations.add(cancellation);
    if (ended) {
      cancellation.run();
    }
  }

  public void remove(Runnable cancellation) {
    cancellations.remove(cancellation);
  }

  /** Cancels the current subscriptions and all later ones. */
  public void endAll() {
    ended = true;
    cancellations.forEach(Runnable::run);
  }
}
