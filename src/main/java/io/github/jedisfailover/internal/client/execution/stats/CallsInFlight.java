package io.github.jedisfailover.internal.client.execution.stats;

import io.github.jedisfailover.internal.base.jedis.ClientAccess;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;

/**
 * Lets an integration wait for a client's calls before it replaces the client. Subscriptions are no
 * calls. A single command costs nothing here, because the pools already count it. Thread-safe.
 */
@NullMarked
public final class CallsInFlight implements ClientAccess.Calls {
  private static final long POLL_MILLIS = 10;

  /** No counter shows a call that is about to begin, or that moves to another connection. */
  private static final int IDLE_POLLS = 5;

  private final BooleanSupplier closed;
  private final LongAdder others = new LongAdder();
  private final List<IntSupplier> counters = new CopyOnWriteArrayList<>();
  private final Set<Connection> subscribed = ConcurrentHashMap.newKeySet();

  /**
   * @param closed returns whether the client has been closed
   */
  public CallsInFlight(BooleanSupplier closed) {
    this.closed = closed;
  }

  /** Adds a counter of calls or of borrowed connections. */
  public void include(IntSupplier counter) {
    counters.add(counter);
  }

  /**
   * Corrects the counters: upwards for work that has no connection yet, and downwards for a
   * subscription that they include.
   */
  @Override
  public void add(int change) {
    others.add(change);
  }

  /** Ignores a borrowed connection that has subscribed. Its pool closes it when it is returned. */
  public void exclude(Connection connection) {
    subscribed.removeIf(Connection::isBroken);
    subscribed.add(connection);
  }

  @Override
  public void await(Duration limit, BooleanSupplier more) {
    long end = MonotonicClock.SYSTEM.nanos() + limit.toNanos();
    int idle = 0;
    while (!closed.getAsBoolean()) {
      idle = count() > 0 || more.getAsBoolean() ? 0 : idle + 1;
      if (idle == IDLE_POLLS
          || MonotonicClock.SYSTEM.nanos() - end >= 0
          || !DaemonThreads.pause(POLL_MILLIS)) {
        return;
      }
    }
  }

  @Override
  public long count() {
    subscribed.removeIf(Connection::isBroken);
    return others.sum()
        + counters.stream().mapToInt(IntSupplier::getAsInt).sum()
        - subscribed.size();
  }
}
