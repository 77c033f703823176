package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.base.runtime.Log;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Logs that writes have waited for replicas for some time, and gives the health report the cause.
 * The monitors may not know it, because a link that drops its packets stays up for a minute.
 * Thread-safe.
 */
@NullMarked
final class BlockedWrites {
  private static final Log log = Log.of(BlockedWrites.class);

  /** A failover or a pause of a replica usually ends sooner. */
  private static final long LONG_NANOS = 3_000_000_000L;

  private final String client;
  private final AtomicReference<@Nullable State> state = new AtomicReference<>();
  private final AtomicInteger pollers = new AtomicInteger();

  /**
   * Only writes that began after the latest change can change the state again. An earlier one may
   * be acknowledged late, or may still wait because a restart of the master has lost it.
   *
   * @param cause null if writes are not blocked; supplies an empty text once they could continue
   */
  private record State(long since, @Nullable Supplier<String> cause) {
    boolean isBlocked() {
      return cause != null;
    }

    String text() {
      return cause == null ? "" : cause.get();
    }
  }

  BlockedWrites(String client) {
    this.client = client;
  }

  /** Counts the sent writes that check their acknowledgement periodically. */
  AtomicInteger pollers() {
    return pollers;
  }

  /** Is called repeatedly by each write that waits. */
  void waited(long now, long nanos, Supplier<String> cause) {
    if (nanos < LONG_NANOS) {
      return;
    }
    State before = state.get();
    boolean known = before != null && before.isBlocked();
    if (before != null && (known ? !before.text().isEmpty() : now - nanos - before.since() < 0)) {
      return;
    }
    String text = cause.get();
    State after = new State(before != null && known ? before.since() : now, cause);
    if (!text.isEmpty() && state.compareAndSet(before, after) && !known) {
      log.warn("[{}] writes are blocked, because {}", client, text);
    }
  }

  /** Is called for each write that replicas have acknowledged. */
  void confirmed(long sentAt) {
    for (State known = state.get(); known != null && known.isBlocked(); known = state.get()) {
      if (sentAt - known.since() <= 0 && !known.text().isEmpty()) {
        return;
      }
      if (state.compareAndSet(known, new State(sentAt, null))) {
        log.info("[{}] replicas acknowledge writes again", client);
      }
    }
  }

  /** Returns why writes are blocked, or an empty text. */
  String cause() {
    State known = state.get();
    return known == null ? "" : known.text();
  }
}
