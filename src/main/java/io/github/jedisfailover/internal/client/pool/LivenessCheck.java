package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Whether a node is there although none of its connections comes back: then its callers hold them,
 * and not the node. It is asked on a connection of its own, by one of many callers. Thread-safe.
 */
@NullMarked
final class LivenessCheck {
  private static final int PATIENCE_MILLIS = 250;
  private static final long GOOD_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final NodeDialler dialler;
  private final MonotonicClock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private boolean asked; // under the lock
  private long askedAt; // under the lock
  private boolean there; // under the lock

  LivenessCheck(NodeDialler dialler, MonotonicClock clock) {
    this.dialler = dialler;
    this.clock = clock;
  }

  boolean isSeen() {
    lock.lock();
    try {
      if (!asked || clock.nanos() - askedAt > GOOD_NANOS) {
        there = ask();
        asked = true;
        askedAt = clock.nanos();
      }
      return there;
    } finally {
      lock.unlock();
    }
  }

  private boolean ask() {
    try {
      dialler.end(NodeConnectionFactory.within(PATIENCE_MILLIS, dialler::dial));
      return true;
    } catch (JedisException e) {
      return e.getCause() instanceof JedisDataException; // it may take no more clients
    }
  }
}
