package io.github.jedisfailover.integration.spring;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Lets concurrent callers share one health check, and keeps the result of the last one that has
 * ended. That result does not expire, because rare probes would then never see an outage.
 * Thread-safe.
 */
@NullMarked
final class HealthCheckInFlight {
  private final AtomicReference<CompletableFuture<Object>> latest;
  private volatile Object lastResult;

  /**
   * @param initial is the last result until a check has ended
   */
  HealthCheckInFlight(Object initial) {
    lastResult = initial;
    latest = new AtomicReference<>(CompletableFuture.completedFuture(initial));
  }

  /** Returns the running check, or starts one. Callers must not cancel it. */
  CompletableFuture<Object> joinOrStart(Supplier<CompletableFuture<Object>> check) {
    CompletableFuture<Object> next = new CompletableFuture<>();
    CompletableFuture<Object> current = latest.updateAndGet(known -> known.isDone() ? next : known);
    if (current.equals(next)) {
      // As a stage, a check that cannot start fails instead of staying in flight.
      CompletableFuture.completedFuture(check)
          .thenCompose(Supplier::get)
          .whenComplete(
              (result, failure) -> {
                if (failure == null) {
                  lastResult = result;
                  next.complete(result);
                } else {
                  next.completeExceptionally(failure);
                }
              });
    }
    return current;
  }

  Object lastResult() {
    return lastResult;
  }
}
