package io.github.jedisfailover.model;

import io.github.jedisfailover.metrics.CallObserver;

/**
 * Finds out which reads the cache has served as a hit. Such a call succeeds without naming a node.
 * A miss counts as a read at the master. Thread-safe.
 */
final class CacheProbe implements CallObserver {

  private final ThreadLocal<Boolean> served = ThreadLocal.withInitial(() -> false);

  @Override
  public Call begin(String client, int database, String operation, int batchSize) {
    return result -> served.set(result.node() == null && result.failure() == null);
  }

  /** Returns whether the cache served this step, which the calling thread has just run. */
  boolean hasServed(Step step) {
    return step.form() == Step.Form.SINGLE
        && !step.commands().get(0).verb().writes()
        && served.get();
  }
}
