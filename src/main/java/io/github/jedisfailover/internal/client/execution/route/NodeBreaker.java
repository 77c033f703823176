package io.github.jedisfailover.internal.client.execution.route;

import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreaker.State;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Keeps reads away from a sick replica: the first failure closes it off for a second, then one call
 * at a time may try. A frozen node thus costs one caller a time-out now and then, not every caller.
 *
 * <p>While the node is well the Resilience4j breaker is not asked at all: its book-keeping
 * allocates on each call.
 */
public final class NodeBreaker {
  private final String name;

  /** The first failure creates it, and then sets {@link #watched}. */
  private final AtomicReference<CircuitBreaker> breaker = new AtomicReference<>();

  private volatile boolean watched;
  private volatile boolean gone;

  public NodeBreaker(String name) {
    this.name = name;
  }

  private CircuitBreaker newBreaker() {
    return CircuitBreaker.of(
        name,
        CircuitBreakerConfig.custom()
            .slidingWindowType(CircuitBreakerConfig.SlidingWindowType.COUNT_BASED)
            .slidingWindowSize(4)
            .minimumNumberOfCalls(1)
            .failureRateThreshold(50)
            .waitDurationInOpenState(Duration.ofSeconds(1))
            .permittedNumberOfCallsInHalfOpenState(1)
            .build());
  }

  public boolean admits() {
    return !watched || breaker.get().tryAcquirePermission();
  }

  /** Whether the last failure, if there was one, left no hope that it answers late. */
  boolean isGone() {
    return watched && gone;
  }

  void answered() {
    if (watched) {
      breaker.get().onSuccess(0, TimeUnit.NANOSECONDS);
      if (breaker.get().getState() == State.CLOSED) {
        watched = false;
      }
    }
  }

  /** One that was admitted came to nothing, through no fault of the node. */
  void released() {
    if (watched) {
      breaker.get().releasePermission();
    }
  }

  /**
   * @param isGone whether nothing is to be had there, be it slow or quick
   */
  public void failed(Throwable failure, boolean isGone) {
    if (breaker.get() == null) {
      breaker.compareAndSet(null, newBreaker());
    }
    gone = isGone;
    watched = true;
    breaker.get().onError(0, TimeUnit.NANOSECONDS, failure);
  }
}
