package io.github.jedisfailover.injected;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** A fault at one injection point. It affects one in three calls on the client's threads. */
public final class Fault {
  /** The kinds of fault that can be injected. */
  public enum Kind {
    EXCEPTION,
    ERROR,
    INTERRUPT,
    DELAY
  }

  /** The name prefix of the threads on which faults are injected. */
  static final String THREADS = "ha-" + InjectedFaults.CLIENT;

  /** The name of the thread that starts the threads of all clients in the JVM. */
  private static final String STARTER = "ha-starter";

  private static final int DELAY_MILLIS = 20;
  private static final AtomicLong HITS = new AtomicLong();
  private static volatile Fault armed; // null if no fault is armed

  private final String point;
  private final Kind kind;
  private final AtomicLong passed = new AtomicLong();
  private final Supplier<RuntimeException> exception;

  private Fault(String point, Kind kind, Supplier<RuntimeException> exception) {
    this.point = point;
    this.kind = kind;
    this.exception = exception;
  }

  static void arm(String point, Kind kind, Supplier<RuntimeException> exception) {
    HITS.set(0);
    armed = new Fault(point, kind, exception);
  }

  /** Disarms the fault and returns how often it was injected. */
  static long disarm() {
    armed = null;
    return HITS.get();
  }

  /** Each injection point calls this method. */
  public static void at(String point) {
    Exhaustion.at(point);
    Fault fault = armed;
    if (fault != null
        && fault.point.equals(point)
        && isOurs(Thread.currentThread().getName())
        && fault.isNext()) {
      HITS.incrementAndGet();
      fault.happen();
    }
  }

  /**
   * Selects the first call and then one in three at random, so that retries do not always fail at
   * the same step.
   */
  private boolean isNext() {
    return passed.getAndIncrement() == 0 || ThreadLocalRandom.current().nextInt(3) == 0;
  }

  private static boolean isOurs(String thread) {
    return thread.startsWith(THREADS) || thread.equals(STARTER);
  }

  private void happen() {
    switch (kind) {
      case EXCEPTION -> throw exception.get();
      case ERROR -> throw new OutOfMemoryError("injected at " + point);
      case INTERRUPT -> Thread.currentThread().interrupt();
      default -> {
        try {
          TimeUnit.MILLISECONDS.sleep(DELAY_MILLIS); // The delay is the injected fault.
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }
    }
  }
}
