package io.github.jedisfailover.integration.spring;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.core.task.support.ContextPropagatingTaskDecorator;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Mono;

/**
 * Limits the wait for a health check, which then continues in the background. A caller that stops
 * waiting gets the last result, so an outage is reported only once a check has failed.
 */
@NullMarked
final class HealthWait {
  static final String CONTEXT_PROPAGATION = "io.micrometer.context.ContextSnapshotFactory";

  private static final Duration LIMIT = Duration.ofMillis(500);

  private HealthWait() {}

  /** Each check has its own thread, which ends with the check or when the client is closed. */
  static Supplier<Object> blocking(Supplier<Object> check, HealthCheckInFlight inFlight) {
    SimpleAsyncTaskExecutor threads = new SimpleAsyncTaskExecutor("ha-redis-health-");
    threads.setDaemon(true);
    if (Reflective.type(CONTEXT_PROPAGATION).isPresent()) {
      threads.setTaskDecorator(new ContextPropagatingTaskDecorator()); // INFO stays in its trace.
    }
    return () -> {
      try {
        return inFlight
            .joinOrStart(() -> threads.submitCompletable(check::get))
            .get(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
      } catch (ExecutionException e) {
        ReflectionUtils.rethrowRuntimeException(e.getCause() == null ? e : e.getCause());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (TimeoutException e) {
        // The check continues.
      }
      return inFlight.lastResult();
    };
  }

  /** The outer class must load without Reactor. */
  static final class Reactive {
    private Reactive() {}

    /**
     * @param check supplies a {@code Mono}, as the result does
     */
    static Supplier<Object> of(Supplier<Object> check, HealthCheckInFlight inFlight) {
      return () ->
          Mono.deferContextual(
                  context -> {
                    Mono<Object> result =
                        ((Mono<?>) check.get()).cast(Object.class).contextWrite(context);
                    return Mono.fromFuture(inFlight.joinOrStart(result::toFuture), true);
                  })
              .timeout(LIMIT, Mono.fromSupplier(inFlight::lastResult));
    }
  }
}
