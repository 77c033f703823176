package io.github.jedisfailover.testsupport;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The time for which tests wait. A passing test returns early, so a long wait costs nothing. */
public final class Waits {
  /** How long a test waits for something that must happen. This is also Awaitility's default. */
  public static final Duration DEFAULT = Duration.ofSeconds(60);

  /** How long a new JVM may take. Beside other tests, it can get a tenth of a core. */
  public static final Duration JVM_START = Duration.ofMinutes(3);

  /** A product timeout that outlasts every wait, so it cannot be what ended a call. */
  public static final Duration NEVER_EXPIRES = Duration.ofMinutes(10);

  private Waits() {}

  /** Waits for the result of a future. */
  public static <T> T resultOf(Future<T> future)
      throws InterruptedException, ExecutionException, TimeoutException {
    return future.get(DEFAULT.toSeconds(), TimeUnit.SECONDS);
  }

  /** Waits for a latch, and returns whether it opened. */
  public static boolean opens(CountDownLatch latch) throws InterruptedException {
    return latch.await(DEFAULT.toSeconds(), TimeUnit.SECONDS);
  }
}
