package io.github.jedisfailover.internal.client.execution.socketless;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.internal.client.pool.socket.TimeoutWatch;
import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/**
 * Takes a bound connection back once its object is unreachable without having been closed. It runs
 * on the thread that enforces timeouts, because a {@code Cleaner} would add a thread that keeps the
 * class loader alive. Thread-safe.
 */
@NullMarked
public final class BoundObjects implements TimeoutWatch.Timer {
  private static final Log log = Log.of(BoundObjects.class);
  private static final long PERIOD_NANOS = 250_000_000;

  private final String client;
  private final TimeoutWatch timeouts;
  private final ReferenceQueue<Object> unreachable = new ReferenceQueue<>();
  private final Set<Registration> open = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean warned = new AtomicBoolean();
  private volatile boolean registered; // At any time since the last check.

  /** The caller must add it to the timers. */
  public BoundObjects(String client, TimeoutWatch timeouts) {
    this.client = client;
    this.timeouts = timeouts;
  }

  /** A connection and the object that holds it. */
  final class Registration extends PhantomReference<Object> {
    private final NodeConnection connection;

    private Registration(Object holder, NodeConnection connection) {
      super(holder, unreachable);
      this.connection = connection;
    }

    /** The holder calls this before it returns the connection itself. */
    void end() {
      open.remove(this);
      clear();
    }
  }

  Registration register(Object holder, NodeConnection connection) {
    Registration registration = new Registration(holder, connection);
    open.add(registration);
    registered = true;
    timeouts.expect(MonotonicClock.SYSTEM.nanos() + PERIOD_NANOS);
    return registration;
  }

  @Override
  public long check(long now) {
    // Without this, objects that bind briefly would wake the thread each time.
    boolean continues = registered;
    registered = false;
    for (Reference<?> next = unreachable.poll(); next != null; next = unreachable.poll()) {
      if (next instanceof Registration abandoned && open.remove(abandoned)) {
        takeBack(abandoned.connection);
      }
    }
    return continues || !open.isEmpty() ? PERIOD_NANOS : Long.MAX_VALUE;
  }

  private void takeBack(NodeConnection connection) {
    if (!warned.getAndSet(true)) {
      log.warn(
          "[{}] a Jedis object, pipeline or transaction was not closed, and kept a connection until it was garbage collected. Use try-with-resources, or such objects can fill the pool",
          client);
    }
    connection.spend(); // The return of a closed connection needs no I/O.
    connection.close();
  }
}
