package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.base.runtime.CallbackGuard;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.metrics.PoolMetrics;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/**
 * The name of a pool and what it measures; without somebody who asks, nothing. Pools are made where
 * nobody may wait for the application: who needs the figures first asks it where they go.
 * Thread-safe.
 */
final class PoolMeter {
  private final String name;
  private final Function<String, PoolMetrics> port;
  private final MonotonicClock clock;
  private final CallbackGuard guard; // what a meter throws must not cost a connection
  private final ReentrantLock asking = new ReentrantLock();
  private volatile PoolMetrics metrics; // null before somebody asked

  PoolMeter(String name, Function<String, PoolMetrics> port, MonotonicClock clock) {
    this.name = name;
    this.port = port;
    this.clock = clock;
    this.guard = new CallbackGuard(name);
  }

  /** Whether anything is measured; asks the application at first. */
  boolean measures() {
    if (metrics == null) {
      asking.lock();
      try {
        if (metrics == null) {
          metrics = guard.ask(() -> port.apply(name), PoolMetrics.NONE);
        }
      } finally {
        asking.unlock();
      }
    }
    return metrics != PoolMetrics.NONE;
  }

  String name() {
    return name;
  }

  /** When what is measured begins; 0 if nothing is measured. */
  long begin() {
    return measures() ? clock.nanos() : 0;
  }

  void created(long beginNanos) {
    if (measures()) {
      guard.run(() -> metrics.created(clock.nanos() - beginNanos));
    }
  }

  void lent(NodeConnection connection, long beginNanos) {
    if (measures()) {
      guard.run(
          () -> {
            long now = clock.nanos();
            connection.lentAt(now);
            metrics.waited(now - beginNanos);
          });
    }
  }

  void back(NodeConnection connection) {
    NodePool pool = NodePool.lenderOf(connection);
    pool.sharing().advice().returned(pool, connection, clock);
    if (measures()) {
      guard.run(() -> metrics.used(clock.nanos() - connection.lentAt()));
    }
  }

  void timedOut() {
    if (measures()) {
      guard.run(metrics::timedOut);
    }
  }
}
