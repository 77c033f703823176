package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.ClientAccess;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/**
 * Counts an open Spring Data connection as one call in flight. Between its commands, and while it
 * collects a transaction, it has no connection that a pool would count. Thread-safe.
 */
@NullMarked
final class ConnectionInUse {
  private final ClientAccess.Calls calls;
  private final AtomicBoolean ended = new AtomicBoolean();

  ConnectionInUse(ClientAccess.Calls calls) {
    this.calls = calls;
    calls.add(1);
  }

  /** Later calls do nothing. */
  void end() {
    if (ended.compareAndSet(false, true)) {
      calls.add(-1);
    }
  }
}
