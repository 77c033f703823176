package io.github.jedisfailover.testsupport;

import io.github.jedisfailover.metrics.FailoverMetrics;

/** Calls a listener for each retry of a write that the new master provably lacked. */
public record AbsentRetries(Runnable listener) implements FailoverMetrics {
  @Override
  public void retried(String reason) {
    if ("absent".equals(reason)) {
      listener.run();
    }
  }
}
