package io.github.jedisfailover.comparison.sentinel;

import io.github.jedisfailover.comparison.sentinel.Workload.Write;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;

/**
 * Writes about 30 times a second on its own thread, retries each write until it is acknowledged,
 * and measures the time without writes. Time during which it is stopped does not count.
 */
final class Application implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofMillis(33);

  /** Shorter gaps between two acknowledgements also occur on a busy machine without any fault. */
  private static final Duration SHORTEST_OUTAGE = Duration.ofMillis(250);

  /** A write that takes longer is waiting for a master. */
  private static final Duration LONGEST_WRITE = Duration.ofMillis(500);

  private final Workload workload;
  private final Ledger ledger;
  private final Supplier<UnifiedJedis> connector;
  private final ReentrantLock writing = new ReentrantLock(true);
  private Thread thread;
  private UnifiedJedis client;
  private long gapStart;
  private long outageNanos;
  private volatile boolean running;
  private volatile int acknowledged;
  private volatile long lastAcknowledgedAt;
  private volatile String lastError = "none";

  Application(Workload workload, Ledger ledger, Supplier<UnifiedJedis> connector) {
    this.workload = workload;
    this.ledger = ledger;
    this.connector = connector;
  }

  /** Starts writing with a new client. */
  void start() {
    startUntil(Integer.MAX_VALUE);
  }

  /** Starts with a new client, and stops after exactly this many acknowledged writes. */
  void runFor(int writes) {
    int total = acknowledged + writes;
    startUntil(total);
    Waiting.forRecovery(writes + " acknowledged writes", () -> acknowledged == total);
    stop();
  }

  private void startUntil(int total) {
    resetGap();
    running = true;
    thread = new Thread(() -> writeUntil(total), "comparison-application");
    thread.setDaemon(true);
    thread.start();
  }

  /** Waits for the write in flight and closes the client. Does nothing if already stopped. */
  void stop() {
    if (!running) {
      return;
    }
    running = false;
    Waiting.forStaging("the application to stop", () -> !thread.isAlive());
    endGap();
    if (client != null) {
      client.close();
      client = null;
    }
  }

  private void writeUntil(int total) {
    while (running && acknowledged < total) {
      writing.lock();
      try {
        attempt(workload.write(acknowledged));
      } finally {
        writing.unlock();
      }
      Waiting.pause(INTERVAL);
    }
  }

  private void attempt(Write write) {
    long sentAt = System.nanoTime();
    try {
      if (client == null) {
        client = connector.get();
      }
      send(write);
    } catch (JedisException e) {
      ledger.failed(write);
      lastError = e.toString();
      return;
    }
    ledger.acknowledged(write, sentAt);
    endGap();
    lastAcknowledgedAt = System.nanoTime();
    acknowledged++;
  }

  private void send(Write write) {
    if (write.deletes()) {
      if (client.del(write.key()) == 0) {
        ledger.notFound(write.key());
      }
    } else if (write.expires()) {
      long millis = Workload.TIME_TO_LIVE.toMillis();
      client.set(write.key(), write.value(), SetParams.setParams().px(millis));
    } else {
      client.set(write.key(), write.value());
    }
  }

  /** Runs an action while no write is in flight, other than one that is waiting for a master. */
  void betweenWrites(Runnable action) {
    try {
      boolean locked = writing.tryLock(LONGEST_WRITE.toMillis(), TimeUnit.MILLISECONDS);
      try {
        action.run();
      } finally {
        if (locked) {
          writing.unlock();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while waiting for a write", e);
    }
  }

  /** Sends {@code FLUSHALL} through the application's client. */
  void flushAll() {
    writing.lock();
    try {
      client.flushAll();
      ledger.flushed();
    } finally {
      writing.unlock();
    }
  }

  int acknowledged() {
    return acknowledged;
  }

  /** Returns whether a write was acknowledged within the last second. */
  boolean isWriting() {
    return acknowledged > 0 && System.nanoTime() - lastAcknowledgedAt < TimeUnit.SECONDS.toNanos(1);
  }

  String lastError() {
    return lastError;
  }

  private synchronized void resetGap() {
    gapStart = System.nanoTime();
  }

  private synchronized void endGap() {
    long gap = System.nanoTime() - gapStart;
    if (gap >= SHORTEST_OUTAGE.toNanos()) {
      outageNanos += gap;
    }
    resetGap();
  }

  /** Discards the outages so far, which were part of a scenario's preparation. */
  synchronized void resetOutage() {
    outageNanos = 0;
    resetGap();
  }

  /** Returns the sum of the outages that have ended. Stopping the application ends an outage. */
  synchronized Duration outage() {
    return Duration.ofNanos(outageNanos);
  }

  @Override
  public void close() {
    stop();
  }
}
