package io.github.jedisfailover.internal.client.execution.call;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** Reaches the running subscriptions of a client from other threads. Thread-safe. */
@NullMarked
public final class Subscribers {
  private final Set<Subscriber> running = ConcurrentHashMap.newKeySet();
  private volatile boolean ended;

  /** A running subscription. */
  @FunctionalInterface
  public interface Subscriber {
    void cancel();
  }

  /** A subscription that follows a switchover, instead of throwing an exception. */
  public interface Movable extends Subscriber {
    /** Lets its reader notice that a switchover has taken place. It may block. */
    void wake();
  }

  /** Registers a subscription. Returns false after {@link #endAll}, when none may begin. */
  public boolean add(Subscriber subscriber) {
    running.add(subscriber);
    return !ended;
  }

  public void remove(Subscriber subscriber) {
    running.remove(subscriber);
  }

  public boolean hasMovable() {
    return running.stream().anyMatch(Movable.class::isInstance);
  }

  public boolean haveEnded() {
    return ended;
  }

  public void wakeAll() {
    running.stream()
        .filter(Movable.class::isInstance)
        .map(Movable.class::cast)
        .forEach(Movable::wake);
  }

  /** Cancels the current subscriptions, while the client's calls may still continue. */
  public void endAll() {
    ended = true;
    running.forEach(Subscriber::cancel);
  }
}
