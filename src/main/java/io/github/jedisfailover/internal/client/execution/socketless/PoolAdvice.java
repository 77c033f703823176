package io.github.jedisfailover.internal.client.execution.socketless;

import io.github.jedisfailover.internal.base.runtime.Log;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/**
 * Warns once for each client of a habit with which {@code asPool()} differs from what its user
 * expects. Thread-safe.
 */
@NullMarked
public final class PoolAdvice {
  private static final Log log = Log.of(PoolAdvice.class);

  private final String client;
  private final AtomicBoolean ofSelect = new AtomicBoolean();

  public PoolAdvice(String client) {
    this.client = client;
  }

  void selected(int database, int configured) {
    if (!ofSelect.get() && !ofSelect.getAndSet(true)) {
      log.warn(
          "[{}] a Jedis object has selected database {} instead of {}, so its calls are neither routed to replicas nor retried. Build one client for each database, and set its 'database'",
          client,
          database,
          configured);
    }
  }
}
