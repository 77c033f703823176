package io.github.jedisfailover.internal.client.execution.call;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** Reaches the running subscriptions of a client from other threads. Thread-safe. */
@NullMarked
public final class Subscribers {
  /**
   * How long a subscription stays at a demoted master. Programs that get no announcement still
   * publish there until they learn of the new master.
   */
  public static final Duration LINGER = Duration.ofMillis(200);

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

  /** Wakes the subscriptions that move at once, and then those that linger. It blocks. */
  public void wakeAfterSwitchover() {
    wakeAll();
    if (DaemonThreads.pause(LINGER.toMillis())) {
      wakeAll();
    }
  }

  private void wakeAll() {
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
