package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Checks whether a node responds while its pool is exhausted. If it does, the callers are holding
 * the connections, and the node is not at fault. One caller checks on a new connection, and the
 * others share the result. Thread-safe.
 */
@NullMarked
final class LivenessCheck {
  private static final int TIMEOUT_MILLIS = 250;
  private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final NodeDialler dialler;
  private final MonotonicClock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private boolean checked; // under the lock
  private long checkedAt; // under the lock
  private boolean responds; // under the lock

  LivenessCheck(NodeDialler dialler, MonotonicClock clock) {
    this.dialler = dialler;
    this.clock = clock;
  }

  boolean isSeen() {
    lock.lock();
    try {
      if (!checked || clock.nanos() - checkedAt > VALID_NANOS) {
        responds = check();
        checked = true;
        checkedAt = clock.nanos();
      }
      return responds;
    } finally {
      lock.unlock();
    }
  }

  private boolean check() {
    try {
      dialler.end(NodeConnectionFactory.within(TIMEOUT_MILLIS, dialler::dial));
      return true;
    } catch (JedisException e) {
      // An error, such as maxclients, is a reply too.
      return e.getCause() instanceof JedisDataException;
    }
  }
}
