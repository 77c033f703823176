package io.github.jedisfailover.integration.spring;

import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testsupport.Waits;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Four users who increment a counter of the WebFlux application, and record its errors and its
 * longest gap.
 */
final class CounterLoad implements AutoCloseable {
  private static final int USERS = 4;

  private final ScheduledExecutorService users = Executors.newScheduledThreadPool(USERS);
  private final AtomicLong lastSuccess = new AtomicLong(System.nanoTime());
  private final AtomicLong longestGap = new AtomicLong();
  private final AtomicLong acknowledged = new AtomicLong();
  private final List<String> errors = new CopyOnWriteArrayList<>();

  /**
   * @param request returns the new count or the text of an error
   */
  CounterLoad(Supplier<String> request) {
    for (int i = 0; i < USERS; i++) {
      users.scheduleWithFixedDelay(() -> note(request.get()), i * 10L, 40, TimeUnit.MILLISECONDS);
    }
  }

  private void note(String reply) {
    if (reply.matches("\\d+")) {
      long now = System.nanoTime();
      longestGap.accumulateAndGet(now - lastSuccess.getAndSet(now), Math::max);
      acknowledged.incrementAndGet();
    } else {
      errors.add(reply);
    }
  }

  /** Waits for the requests in flight, and returns the measurements. */
  String finish() {
    users.shutdown();
    await().atMost(Waits.DEFAULT.multipliedBy(2)).until(users::isTerminated);
    return "gap %d ms, %d errors %s, %d acknowledged"
        .formatted(
            longestGap.get() / 1_000_000, errors.size(), Set.copyOf(errors), acknowledged.get());
  }

  List<String> errors() {
    return errors;
  }

  @Override
  public void close() {
    users.shutdownNow();
  }
}
