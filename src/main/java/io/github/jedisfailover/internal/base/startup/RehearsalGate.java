package io.github.jedisfailover.internal.base.startup;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/**
 * Postpones rehearsals while a client starts. There is one gate for all clients and monitors,
 * because they share the JVM's CPU. Thread-safe.
 */
@NullMarked
public final class RehearsalGate {
  /** The application's first calls load classes too. */
  private static final long FIRST_CALLS_MILLIS = 500;

  /** An application that builds clients all the time must still get its rehearsal. */
  private static final long MAX_WAIT_MILLIS = 120_000;

  private static final AtomicInteger STARTING = new AtomicInteger();

  private RehearsalGate() {}

  public static void startBegins() {
    STARTING.incrementAndGet();
  }

  public static void startEnds() {
    STARTING.decrementAndGet();
  }

  /**
   * Runs a rehearsal on a new thread when the gate opens.
   *
   * @param claimed is set when the rehearsal begins, so that an owner that closes earlier leaves it
   *     to the next
   */
  public static void runOnce(
      AtomicBoolean claimed,
      DaemonThreads threads,
      MonotonicClock clock,
      long delayMillis,
      Runnable rehearsal) {
    if (!claimed.get()) {
      threads.start(
          "rehearsal",
          () -> {
            if (await(delayMillis, clock) && !claimed.getAndSet(true)) {
              rehearsal.run();
            }
          });
    }
  }

  /**
   * Waits until the JVM has run for this long, and no client has been starting for a moment.
   *
   * @return false if the thread was interrupted
   */
  private static boolean await(long delayMillis, MonotonicClock clock) {
    RunningTime time = new RunningTime(clock);
    long opensAt = delayMillis;
    while (time.millis() < opensAt && time.elapsedMillis() < MAX_WAIT_MILLIS) {
      if (!DaemonThreads.pause(RunningTime.STEP_MILLIS)) {
        return false;
      }
      time.step();
      if (STARTING.get() > 0) {
        opensAt = Math.max(opensAt, time.millis() + FIRST_CALLS_MILLIS);
      }
    }
    return true;
  }
}
