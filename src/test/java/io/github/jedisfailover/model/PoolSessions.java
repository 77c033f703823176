package io.github.jedisfailover.model;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.Pool;

/**
 * Gives the threads their objects of {@code asPool()}. A thread with an even number keeps one
 * object through all phases and failures. The others borrow one for each step. Thread-safe.
 */
final class PoolSessions {
  private final Pool<Jedis> pool;
  private final Map<Integer, Jedis> kept = new ConcurrentHashMap<>();

  PoolSessions(Pool<Jedis> pool) {
    this.pool = pool;
  }

  Session borrowing() {
    return BorrowingSession.forEachStep(pool::getResource);
  }

  Session ofThread(int number) {
    return number % 2 == 0
        ? BorrowingSession.keeping(kept.computeIfAbsent(number, n -> pool.getResource()))
        : borrowing();
  }

  /** Counts the open objects, except for those that threads keep. */
  long unreturned() {
    return pool.getNumActive() - kept.size();
  }
}
