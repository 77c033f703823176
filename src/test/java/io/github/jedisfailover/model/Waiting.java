package io.github.jedisfailover.model;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.awaitility.core.ConditionTimeoutException;

/** Waits for conditions, and lets time pass where the duration itself is the input of the test. */
final class Waiting {
  private Waiting() {}

  /** Returns whether the condition became true in time. */
  static boolean until(BooleanSupplier condition) {
    try {
      await()
          .dontCatchUncaughtExceptions()
          .pollInSameThread()
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(2))
          .atMost(Waits.DEFAULT)
          .until(condition::getAsBoolean);
      return true;
    } catch (ConditionTimeoutException e) {
      return false;
    }
  }

  /** Lets the time of a fault or of a caller's work pass. An interrupt ends it and stays set. */
  static void hold(int millis) {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    while (end - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
  }

  static Thread startDaemon(String name, Runnable task) {
    Thread thread = new Thread(task, "model-" + name);
    thread.setDaemon(true);
    thread.start();
    return thread;
  }
}
