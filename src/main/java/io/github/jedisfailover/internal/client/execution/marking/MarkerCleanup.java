package io.github.jedisfailover.internal.client.execution.marking;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.InterruptFlag;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.execution.failure.FailureClassifier;
import io.github.jedisfailover.internal.client.execution.route.Lane;
import io.github.jedisfailover.internal.client.execution.route.RouteSource;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.marker.MarkerKey;
import io.github.jedisfailover.internal.client.routing.retry.ReplyEffect;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Deletes the marker keys that no call needs any more, at the current master. Deleting a key too
 * early can only turn a retry into an unknown outcome. Thread-safe.
 */
@NullMarked
public final class MarkerCleanup implements AutoCloseable {
  private static final Log log = Log.of(MarkerCleanup.class);

  private static final long INTERVAL_MILLIS = 500;
  private static final long CLOSE_MILLIS = 100;

  /** While no master accepts writes, further keys are left to expire. */
  private static final int MOST_KEYS = 1_000;

  private final RouteSource routes;
  private final MonotonicClock clock;
  private final DaemonThreads threads;
  private final Map<String, MarkerKey> keys = new ConcurrentHashMap<>();
  private volatile boolean closed;

  public MarkerCleanup(RouteSource routes, MonotonicClock clock, DaemonThreads threads) {
    this.routes = routes;
    this.clock = clock;
    this.threads = threads;
  }

  public void start() {
    threads.startLasting("markers", this::run);
  }

  /** Adds a key, or replaces the one with the same name. */
  void add(MarkerKey key) {
    if (keys.size() < MOST_KEYS || keys.containsKey(key.name())) {
      keys.put(key.name(), key);
    }
  }

  void forget(String name) {
    keys.remove(name);
  }

  boolean isClosed() {
    return closed;
  }

  private void run() {
    while (!closed && DaemonThreads.pause(INTERVAL_MILLIS)) {
      deleteUnneeded();
    }
  }

  private void deleteUnneeded() {
    long now = clock.nanos();
    List<MarkerKey> unneeded =
        keys.values().stream().filter(key -> closed || key.release(now)).toList();
    Lane master = routes.table().master();
    if (unneeded.isEmpty() || master == null) {
      return;
    }
    CommandArguments delete = new CommandArguments(Protocol.Command.DEL);
    unneeded.forEach(key -> delete.add(key.name()));
    try {
      Object reply = send(master.pool(), delete);
      if (!(reply instanceof JedisDataException error) || !isTemporary(error)) {
        unneeded.forEach(key -> keys.remove(key.name(), key));
      }
    } catch (JedisException e) {
      log.debug("[{}] cannot delete marker keys now", threads.owner(), e);
    }
  }

  private static boolean isTemporary(JedisDataException error) {
    return ReplyEffect.isRefusal(error.getMessage()) || FailureClassifier.isOutOfSpace(error);
  }

  private static Object send(NodePool master, CommandArguments command) {
    NodeConnection pooled = master.tryBorrow(Duration.ZERO);
    try (NodeConnection connection = pooled == null ? master.borrowExtra(() -> {}) : pooled) {
      return Objects.requireNonNull(
          OwnCommands.pooled(master, connection, () -> 0).run(List.of(command)).get(0));
    }
  }

  /** Tries briefly to delete all keys. Closing the pools afterwards ends that attempt. */
  @Override
  public void close() {
    closed = true;
    if (keys.isEmpty()) {
      return;
    }
    boolean interrupted = InterruptFlag.putAside();
    try {
      threads.start("markers-close", this::deleteUnneeded).join(CLOSE_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (OutOfMemoryError e) {
      log.debug("[{}] no thread is available to delete marker keys", threads.owner());
    } finally {
      InterruptFlag.restore(interrupted);
    }
  }
}
