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
  private final AtomicReference<@Nullable Episode> episode = new AtomicReference<>();
  private final AtomicInteger pollers = new AtomicInteger();

  /**
   * @param cause supplies an empty text once the writes could continue
   */
  private record Episode(long since, Supplier<String> cause) {}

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
    Episode before = episode.get();
    if (before != null && !before.cause().get().isEmpty()) {
      return;
    }
    String text = cause.get();
    if (!text.isEmpty()
        && episode.compareAndSet(before, new Episode(now, cause))
        && before == null) {
      log.warn("[{}] writes are blocked, because {}", client, text);
    }
  }

  /** Is called for each write that replicas have acknowledged. */
  void confirmed(long sentAt) {
    Episode known = episode.get();
    if (known != null
        && (sentAt - known.since() > 0 || known.cause().get().isEmpty())
        && episode.compareAndSet(known, null)) {
      log.info("[{}] replicas acknowledge writes again", client);
    }
  }

  /** Returns why writes are blocked, or an empty text. */
  String cause() {
    Episode known = episode.get();
    return known == null ? "" : known.cause().get();
  }
}
