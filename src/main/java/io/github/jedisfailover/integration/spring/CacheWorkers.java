package io.github.jedisfailover.integration.spring;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.core.NestedRuntimeException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.dao.TransientDataAccessResourceException;
import org.springframework.data.redis.RedisSystemException;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Runs the cache writes whose callers must not block, and limits their number and age. Writes to
 * one key keep their order, and cannot be cancelled. A null key stands for the whole cache.
 * Thread-safe.
 */
@NullMarked
final class CacheWorkers implements DisposableBean {
  static final int CAPACITY = 100_000;

  private static final Duration SHUTDOWN_GRACE = Duration.ofSeconds(2);
  private static final Logger log = LoggerFactory.getLogger(CacheWorkers.class);

  private final CacheThreads threads = new CacheThreads();
  private final Scheduler callers = Schedulers.fromExecutor(threads::resume);
  private final CacheWriteQueue queue = new CacheWriteQueue(threads::write, this::send);
  private final Set<CompletableFuture<?>> unfinished = ConcurrentHashMap.newKeySet();
  private final Duration timeout;
  private volatile boolean closed;

  /**
   * @param timeout limits each wait for a write and the age of a put, unless it is zero
   */
  CacheWorkers(Duration timeout) {
    this.timeout = timeout.isZero() ? Duration.ofNanos(Long.MAX_VALUE) : timeout;
  }

  /** Queues a write, and returns its outcome or that of the write that replaces it. */
  CompletableFuture<?> submit(CacheWrite write) {
    if (unfinished.size() >= CAPACITY) {
      return CompletableFuture.failedFuture(rejection(CAPACITY + " writes are waiting for Redis"));
    }
    CompletableFuture<?> outcome = new CompletableFuture<>();
    unfinished.add(outcome);
    if (closed) {
      failUnfinished();
    } else {
      queue.add(write, outcome);
    }
    return forCaller(outcome.whenComplete((result, failure) -> unfinished.remove(outcome)));
  }

  private void send(CacheWriteQueue.Entry entry) {
    CacheWrite write = entry.write();
    FutureTask<Boolean> command = new FutureTask<>(write.command(), true);
    if (write.eviction() == null) {
      command.run();
    } else {
      runWithin(timeout.minusNanos(CacheThreads.nanos() - entry.queuedNanos()), command);
    }
    try {
      command.get();
      entry.succeed();
    } catch (CancellationException e) {
      entry.fail(timedOut());
      evictInstead(write);
    } catch (ExecutionException e) {
      entry.fail(Objects.requireNonNullElse(e.getCause(), e));
      if (write.kind() == CacheWrite.Kind.PUT
          && e.getCause() instanceof NestedRuntimeException failure
          && failure.contains(JedisConnectionException.class)) {
        evictInstead(write);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      entry.fail(e);
    }
  }

  /** The interrupt ends the client's wait for a master or a connection, so the put is not sent. */
  private void runWithin(Duration limit, FutureTask<?> put) {
    if (limit.isNegative()) {
      put.cancel(false);
      return;
    }
    Future<?> expiry = threads.schedule(limit, () -> put.cancel(true));
    put.run();
    expiry.cancel(false);
    if (put.isCancelled()) {
      Thread.interrupted();
    }
  }

  /** A late put could undo a newer eviction, and dropping it would leave the previous value. */
  private static void evictInstead(CacheWrite put) {
    try {
      Objects.requireNonNull(put.eviction()).run();
    } catch (RuntimeException e) {
      // The caller has received the put's failure.
      log.debug("Cannot evict an entry of cache '{}' after a failed put", put.cache(), e);
    }
  }

  /** Completes when the writes to a key that are pending now have succeeded or failed. */
  CompletableFuture<?> settled(String cache, @Nullable ByteBuffer key) {
    return forCaller(queue.settled(cache, key));
  }

  /** See {@link CacheWriteQueue#backlog}. */
  Optional<Duration> backlog(String cache, @Nullable ByteBuffer key) {
    return queue.backlog(cache, key);
  }

  /**
   * The blocking form of {@link #settled}. It needs no timer, whose thread could be the caller's.
   */
  void awaitSettled(String cache, @Nullable ByteBuffer key) {
    if (!settlesWithin(cache, key, timeout)) {
      throw timedOut();
    }
  }

  /** Waits for the pending writes to all caches. */
  void awaitSettled() {
    if (!completesWithin(queue.settled(), timeout)) {
      throw timedOut();
    }
  }

  boolean settlesWithin(String cache, @Nullable ByteBuffer key, Duration limit) {
    return completesWithin(queue.settled(cache, key), limit);
  }

  private static boolean completesWithin(Future<?> writes, Duration limit) {
    try {
      writes.get(limit.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RedisSystemException("The wait for a cache write was interrupted", e);
    } catch (ExecutionException | TimeoutException e) {
      return false;
    }
  }

  /** The caller continues in a separate task, so that its code cannot delay a write. */
  private CompletableFuture<?> forCaller(CompletableFuture<?> write) {
    return write.isDone()
        ? write
        : Mono.fromFuture(write, true)
            .publishOn(callers)
            .timeout(timeout, Mono.error(this::timedOut))
            .toFuture();
  }

  private QueryTimeoutException timedOut() {
    return new QueryTimeoutException(
        "A cache write is still waiting for Redis after " + timeout.toMillis() + " ms");
  }

  private static RuntimeException rejection(String reason) {
    return new TransientDataAccessResourceException(
        "The cache write was rejected, because " + reason);
  }

  private void failUnfinished() {
    RuntimeException failure = rejection("the application is shutting down");
    unfinished.forEach(outcome -> outcome.completeExceptionally(failure));
  }

  @Override
  public void destroy() {
    Mono.fromFuture(queue.settled()).timeout(SHUTDOWN_GRACE).onErrorComplete().toFuture().join();
    closed = true;
    failUnfinished();
    threads.shutdown();
  }
}
