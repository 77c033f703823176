package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Opens the first connections to a new master, a few at a time, and lets one caller in with each: a
 * node that was just promoted is not met by all callers of all clients at once. Whatever happens,
 * the rest is let in after a bounded time, and then connects for itself. A connection that is being
 * opened keeps its place, because it already counts towards the pool's size.
 */
final class WarmUp {
  private static final Log log = Log.of(WarmUp.class);
  private static final int AT_ONCE = 4;

  private final NodePool pool;
  private final int connections;
  private final int places;
  private final AtomicInteger begun = new AtomicInteger();
  private final CountDownLatch left;

  private WarmUp(NodePool pool, int connections, int places) {
    this.pool = pool;
    this.connections = connections;
    this.places = places;
    this.left = new CountDownLatch(connections);
  }

  /**
   * Neither does I/O nor starts a thread itself.
   *
   * @param pool not yet known to callers
   * @param connections 1 or more, and at most the pool's size
   */
  static void start(NodePool pool, int connections, ResolvedConfig config, DaemonThreads threads) {
    WarmUp warmUp = new WarmUp(pool, connections, pool.loans().hold(config.callTimeout()));
    threads.soon(() -> warmUp.begin(config.warmTimeout(), threads));
  }

  private void begin(Duration limit, DaemonThreads threads) {
    try {
      threads.start("warm-up", () -> letInAtLast(limit));
      for (int i = 1; i <= Math.min(AT_ONCE, connections); i++) {
        threads.start("warm-up-" + i, this::connect);
      }
    } catch (IllegalStateException | OutOfMemoryError e) {
      end(); // closed at this moment, or no thread to spare: they connect for themselves
    }
  }

  private void connect() {
    while (!pool.isRetired()
        && begun.getAndUpdate(n -> n < connections ? n + 1 : n) < connections) {
      try {
        pool.addIdle();
      } catch (Exception e) {
        log.debug("cannot warm up a connection to {}", pool, e);
        end(); // they find out for themselves, and tell the source
      } finally {
        pool.loans().letIn(1);
        left.countDown();
      }
    }
    if (pool.isRetired()) {
      end();
    }
  }

  /** Begins no further connection, and gives back the places that none has taken. */
  private void end() {
    pool.loans().letIn(places - begun.getAndSet(places));
    while (left.getCount() > 0) {
      left.countDown();
    }
  }

  private void letInAtLast(Duration limit) {
    try {
      left.await(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      end();
    }
  }
}
