package io.github.jedisfailover.internal.client.execution.route;

import io.github.jedisfailover.internal.client.execution.failure.NotMultiplexedException;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.multiplex.SharedUse;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Supplies a pooled connection to a call whose shared connection is closed or being checked. If
 * that becomes ready while the call queues, the call starts again without having used an attempt.
 */
@NullMarked
public record PoolUntilShared(SharedUse use) implements Carrier {
  /**
   * Works like {@link NodePool#borrow(Duration, BooleanSupplier)}, or throws {@link
   * NotMultiplexedException}.
   */
  public NodeConnection borrow(NodePool pool, Duration maxWait, @Nullable BooleanSupplier worth) {
    boolean moved = false;
    try {
      NodeConnection pooled = pool.borrowUnlessShared(use, maxWait, worth);
      if (pooled == null) {
        moved = true;
        throw new NotMultiplexedException();
      }
      return pooled;
    } finally {
      if (!moved) {
        pool.sharing().bypassed(pool.role());
      }
    }
  }
}
