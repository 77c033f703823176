package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.history.SustainedQueueing;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Logs, once for each client, which settings help calls that keep queueing for a healthy node.
 * Thread-safe.
 */
@NullMarked
public final class QueueingAdvice {
  private static final Log log = Log.of(QueueingAdvice.class);

  private final ReentrantLock lock = new ReentrantLock();
  private final Map<NodePool, SustainedQueueing> byPool = new WeakHashMap<>();
  private volatile boolean logged;

  QueueingAdvice() {}

  /** Must be called before the next borrower can get the connection. */
  void returned(NodePool pool, NodeConnection connection, MonotonicClock clock) {
    if (!logged && connection.hasServedWithoutBlocking() && pool.loans().hasWaiters()) {
      record(
          pool,
          "pool.maxTotal",
          "Raise it and pool.maxIdle. If sharedConnections is off, multiplexing also helps",
          pool.mostLent(),
          queueing ->
              queueing.servedByPool(
                  System.identityHashCode(connection), pool.mostLent(), clock.nanos()));
    }
  }

  /** Records a successful write behind which others had to wait on a shared connection. */
  public void reachedWriteLimit(NodePool pool, long now) {
    if (!logged) {
      record(
          pool,
          "sharedWriteLimit",
          "Raise it to the number of concurrent writes",
          pool.sharing().writeLimit(),
          queueing -> queueing.servedAtWriteLimit(now));
    }
  }

  /** A sample of the calls is enough, so no caller waits for the lock. */
  private void record(
      NodePool pool, String setting, String remedy, int limit, Consumer<SustainedQueueing> call) {
    if (!lock.tryLock()) {
      return;
    }
    try {
      SustainedQueueing queueing = byPool.computeIfAbsent(pool, any -> new SustainedQueueing());
      call.accept(queueing);
      if (logged || !queueing.isSustained()) {
        return;
      }
      logged = true;
    } finally {
      lock.unlock();
    }
    log.warn(
        "[{}] calls keep queueing for the healthy node {}, because {} is {}. {}",
        pool.meter().name(),
        pool.address(),
        setting,
        limit,
        remedy);
  }
}
