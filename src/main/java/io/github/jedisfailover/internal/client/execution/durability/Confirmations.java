package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Advances every {@link Confirmation} of a client on one thread, which starts with the first.
 * Thread-safe.
 */
@NullMarked
final class Confirmations {
  /** While so many earlier writes wait, later ones would only cost time to check. */
  private static final int MOST_CHECKED = 64;

  private final DaemonThreads threads;
  private final MonotonicClock clock;
  private final Queue<Confirmation> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean started = new AtomicBoolean();
  private volatile @Nullable Thread thread;
  private volatile boolean closed;

  Confirmations(DaemonThreads threads, MonotonicClock clock) {
    this.threads = threads;
    this.clock = clock;
  }

  void add(Confirmation confirmation) {
    waiting.add(confirmation);
    if (closed) {
      close();
    } else if (started.compareAndSet(false, true)) {
      threads.startSoon("confirmations", this::run);
    } else {
      LockSupport.unpark(thread);
    }
  }

  void close() {
    closed = true;
    LockSupport.unpark(thread);
    for (Confirmation next = waiting.poll(); next != null; next = waiting.poll()) {
      next.abandon(new JedisException("The client has been closed"));
    }
  }

  private void run() {
    thread = Thread.currentThread();
    while (!closed && !Thread.currentThread().isInterrupted()) {
      advanceAll();
      if (waiting.isEmpty()) {
        LockSupport.park(this);
      } else {
        LockSupport.parkNanos(this, Acknowledgement.CHECK_NANOS);
      }
    }
  }

  private void advanceAll() {
    int unfinished = 0;
    long begin = clock.nanos();
    for (Iterator<Confirmation> all = waiting.iterator(); all.hasNext(); ) {
      Confirmation next = all.next();
      if (unfinished < MOST_CHECKED || next.isDue(begin)) {
        if (next.advance(clock.nanos())) {
          all.remove();
        } else {
          unfinished++;
        }
      }
    }
  }
}
