package io.github.jedisfailover.internal.client.pool.consumer;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.queue.FairLoans;
import io.github.jedisfailover.internal.client.pool.socket.TimeoutWatch;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;

/**
 * Applies the {@link FilledPoolRule} to one pool, and logs its warning once. It samples the queue
 * only while consumers fill the pool, so that queued calls need not wake up. Thread-safe.
 */
@NullMarked
public final class FilledPoolWatch implements TimeoutWatch.Timer {
  private static final Log log = Log.of(FilledPoolWatch.class);
  private static final long PERIOD_NANOS = 250_000_000;

  private final String poolName;
  private final NodeAddress node;
  private final ConsumerPlaces consumers;
  private final FairLoans<?> loans;
  private final TimeoutWatch timeouts;
  private final MonotonicClock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final FilledPoolRule rule = new FilledPoolRule();
  private volatile boolean wasFilled; // At any time since the last sample.
  private boolean logged;

  public FilledPoolWatch(
      String poolName,
      NodeAddress node,
      ConsumerPlaces consumers,
      FairLoans<?> loans,
      TimeoutWatch timeouts,
      MonotonicClock clock) {
    this.poolName = poolName;
    this.node = node;
    this.consumers = consumers;
    this.loans = loans;
    this.timeouts = timeouts;
    this.clock = clock;
  }

  public void consumerAdded() {
    if (isFilled()) {
      wasFilled = true;
      timeouts.expect(MonotonicClock.SYSTEM.nanos() + PERIOD_NANOS);
    }
  }

  @Override
  public long check(long now) {
    lock.lock();
    try {
      // Without this, busy consumers would wake the timer with each command.
      boolean continues = wasFilled;
      wasFilled = false;
      boolean filled = isFilled();
      if (rule.sample(filled, loans.longestWaitNanos(), clock.nanos())) {
        warnOnce();
      }
      return filled || continues ? PERIOD_NANOS : Long.MAX_VALUE;
    } finally {
      lock.unlock();
    }
  }

  /** Records a call that got no connection. */
  public void exhausted() {
    if (!isFilled()) {
      return;
    }
    lock.lock();
    try {
      rule.starved(clock.nanos());
      warnOnce();
    } finally {
      lock.unlock();
    }
  }

  /** Returns the current state, given how many connections the consumers hold. */
  public ConsumerLoad load(int connections) {
    lock.lock();
    try {
      return new ConsumerLoad(
          connections,
          isFilled(),
          rule.degradesHealth(consumers.occupied(), consumers.size(), clock.nanos()));
    } finally {
      lock.unlock();
    }
  }

  private boolean isFilled() {
    return FilledPoolRule.isFilled(consumers.occupied(), consumers.size());
  }

  private void warnOnce() {
    if (!logged) {
      logged = true;
      log.warn(
          "[{}] blocking commands, subscriptions and bound Jedis objects hold all {} connections to {},"
              + " so other calls that need the pool wait or fail. Set pool.maxTotal above the number of these"
              + " consumers, or give them a separate client",
          poolName,
          consumers.limit(),
          node);
    }
  }
}
