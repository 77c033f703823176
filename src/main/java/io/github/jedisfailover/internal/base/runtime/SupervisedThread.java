package io.github.jedisfailover.internal.base.runtime;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A thread of a client or monitor that outlives the failures of its body, and records them for the
 * health report.
 *
 * <p>With a full heap, even a lambda or the first use of a string literal throws. The outermost
 * handler therefore only assigns a field, and all other work is inside its {@code try} block.
 */
@NullMarked
public final class SupervisedThread extends Thread {
  static final long RETRY_MILLIS = 100;

  private static final Log log = Log.of(SupervisedThread.class);

  private final DaemonThreads threads;
  private final String role;
  private final Runnable body;
  private final boolean restarts;
  private final FailureStreak failures = new FailureStreak();
  private final WarnPace warnings = new WarnPace();
  private @Nullable Throwable unhandled;

  SupervisedThread(DaemonThreads threads, String role, Runnable body, boolean restarts) {
    super("ha-" + threads.owner() + "-" + role);
    this.threads = threads;
    this.role = role;
    this.body = body;
    this.restarts = restarts;
    setDaemon(true);
  }

  /** Records a failure that the current thread handles without a restart. */
  public static void recordFailure(Throwable failure) {
    if (currentThread() instanceof SupervisedThread own) {
      own.failures.add(failure, MonotonicClock.SYSTEM.millis());
    }
  }

  /**
   * Pauses before the caller retries work that nothing else would repeat. The caller has the loop,
   * because passing the work as a lambda would need memory.
   *
   * @throws OutOfMemoryError the given error, on a thread of the application or of a closed owner
   */
  public static void awaitMemory(OutOfMemoryError error) {
    if (!(currentThread() instanceof SupervisedThread own) || !own.pauseAfter(error)) {
      throw error;
    }
  }

  @Override
  public void run() {
    boolean again = true;
    while (again) {
      try {
        again = unhandled == null ? runBody() : handle(unhandled);
      } catch (Throwable e) { // Code in other JVM languages can throw checked exceptions.
        unhandled = e;
      }
    }
    threads.forget(this);
  }

  private boolean runBody() {
    body.run();
    // Closing sets its flag before it interrupts.
    boolean again = restarts && interrupted() && !threads.isClosed();
    if (again && warnings.due()) {
      log.warn("[{}] thread {} was interrupted by other code and continues", threads.owner(), role);
    }
    return again;
  }

  private boolean handle(Throwable failure) {
    unhandled = null;
    if (restarts) {
      return pauseAfter(failure);
    }
    report(failure, false);
    return false;
  }

  /** Returns false if the owner is closed. */
  private boolean pauseAfter(Throwable failure) {
    if (!threads.isClosed()) {
      DaemonThreads.pause(RETRY_MILLIS);
      interrupted();
      report(failure, true);
    }
    return !threads.isClosed();
  }

  private void report(Throwable failure, boolean continues) {
    try {
      recordFailure(failure);
      if (failure instanceof OutOfMemoryError) {
        if (warnings.due()) {
          log.error(
              "[{}] thread {} ran out of memory. Check the JVM's heap and thread limits",
              threads.owner(),
              role,
              failure);
        }
      } else if (!continues) {
        log.error(
            "[{}] thread {} exited because of an internal error", threads.owner(), role, failure);
      } else if (warnings.due()) {
        log.error("[{}] thread {} failed and is restarted", threads.owner(), role, failure);
      }
    } catch (OutOfMemoryError ignored) {
      // The line is lost, and the recovery continues.
    }
  }

  /** Describes a failure that retries have not fixed. */
  Optional<String> problem(long nowMillis) {
    return failures
        .persistent(nowMillis)
        .map(e -> "Thread " + getName() + " keeps failing (" + e + ")");
  }
}
