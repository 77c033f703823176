package io.github.jedisfailover.integration.spring;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.dao.TransientDataAccessResourceException;
import org.springframework.data.redis.RedisSystemException;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Runs the cache writes whose callers must not block. Writes to one key keep their order, and
 * cannot be cancelled. A null key stands for the whole cache. Thread-safe.
 */
@NullMarked
final class CacheWorkers implements DisposableBean {
  static final int CAPACITY = 100_000;

  private static final int MAX_CALLER_THREADS = 1_000;

  /**
   * Runs the application's code after a write. That code may wait for another write, so it has its
   * own threads.
   */
  private final Scheduler callers = callerThreads();

  /** Threads start on demand. */
  private final Scheduler workers =
      Schedulers.newBoundedElastic(200, CAPACITY, "ha-reactive-cache", 60, true);

  /**
   * The last pending write by cache and key. These futures complete normally even if the write
   * fails.
   */
  private final Map<String, Map<@Nullable ByteBuffer, CompletableFuture<?>>> pending =
      new HashMap<>();

  private final Lock lock = new ReentrantLock();
  private final Semaphore capacity = new Semaphore(CAPACITY);
  private final Duration timeout;

  /**
   * @param timeout limits each wait for a write, unless it is zero
   */
  CacheWorkers(Duration timeout) {
    this.timeout = timeout;
  }

  /**
   * No task is queued behind a blocked one. At the limit, the writer runs it, which slows the
   * writes.
   */
  private static Scheduler callerThreads() {
    ThreadPoolTaskExecutor threads = new ThreadPoolTaskExecutor();
    threads.setThreadNamePrefix("ha-reactive-cache-caller-");
    threads.setDaemon(true);
    threads.setCorePoolSize(0);
    threads.setMaxPoolSize(MAX_CALLER_THREADS);
    threads.setQueueCapacity(0);
    threads.setRejectedExecutionHandler((task, pool) -> task.run());
    threads.initialize();
    return Schedulers.fromExecutorService(threads.getThreadPoolExecutor());
  }

  /** Queues a write, and returns its outcome. */
  CompletableFuture<?> submit(String cache, @Nullable ByteBuffer key, Runnable write) {
    lock.lock();
    try {
      if (!capacity.tryAcquire()) {
        return CompletableFuture.failedFuture(
            new TransientDataAccessResourceException(
                "The cache write was rejected, because "
                    + CAPACITY
                    + " writes are waiting for Redis"));
      }
      CompletableFuture<?> written =
          predecessors(cache, key)
              .thenCompose(ready -> Mono.fromRunnable(write).subscribeOn(workers).toFuture());
      CompletableFuture<?> finished = written.handle((result, failure) -> true);
      Map<@Nullable ByteBuffer, CompletableFuture<?>> writes =
          pending.computeIfAbsent(cache, name -> new HashMap<>());
      if (key == null) {
        writes.clear();
      }
      writes.put(key, finished);
      return forCaller(
          finished.thenRun(() -> remove(cache, key, finished)).thenCompose(removed -> written));
    } finally {
      lock.unlock();
    }
  }

  /** Completes when the writes to a key that are pending now have succeeded or failed. */
  CompletableFuture<?> settled(String cache, @Nullable ByteBuffer key) {
    return forCaller(predecessors(cache, key));
  }

  boolean isPending(String cache, @Nullable ByteBuffer key) {
    return !predecessors(cache, key).isDone();
  }

  /**
   * The blocking form of {@link #settled}. It needs no timer, whose thread could be the caller's.
   */
  void awaitSettled(String cache, @Nullable ByteBuffer key) {
    try {
      predecessors(cache, key)
          .copy()
          .get(timeout.isZero() ? Long.MAX_VALUE : timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RedisSystemException("The wait for a cache write was interrupted", e);
    } catch (ExecutionException | TimeoutException e) {
      throw new QueryTimeoutException(timeoutMessage(), e);
    }
  }

  private CompletableFuture<?> predecessors(String cache, @Nullable ByteBuffer key) {
    lock.lock();
    try {
      Map<@Nullable ByteBuffer, CompletableFuture<?>> writes = pending.get(cache);
      if (writes == null) {
        return CompletableFuture.allOf();
      }
      if (key == null) {
        return CompletableFuture.allOf(writes.values().toArray(CompletableFuture<?>[]::new));
      }
      return Objects.requireNonNullElseGet(
          writes.get(writes.containsKey(key) ? key : null), CompletableFuture::allOf);
    } finally {
      lock.unlock();
    }
  }

  private void remove(String cache, @Nullable ByteBuffer key, CompletableFuture<?> write) {
    lock.lock();
    try {
      capacity.release();
      pending.computeIfPresent(
          cache, (name, writes) -> writes.remove(key, write) && writes.isEmpty() ? null : writes);
    } finally {
      lock.unlock();
    }
  }

  /**
   * The caller continues in a separate task, so that its code cannot delay the key's next write.
   */
  private CompletableFuture<?> forCaller(CompletableFuture<?> write) {
    if (write.isDone()) {
      return write;
    }
    Mono<?> outcome = Mono.fromFuture(write, true).publishOn(callers);
    return timeout.isZero()
        ? outcome.toFuture()
        : outcome
            .timeout(timeout, Mono.error(() -> new QueryTimeoutException(timeoutMessage())))
            .toFuture();
  }

  private String timeoutMessage() {
    return "A cache write is still waiting for Redis after " + timeout.toMillis() + " ms";
  }

  private CompletableFuture<?> allWrites() {
    lock.lock();
    try {
      return CompletableFuture.allOf(
          pending.keySet().stream()
              .map(cache -> predecessors(cache, null))
              .toArray(CompletableFuture<?>[]::new));
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void destroy() {
    Mono.fromFuture(allWrites()).timeout(Duration.ofSeconds(2)).onErrorComplete().toFuture().join();
    workers.dispose();
    callers.dispose();
  }
}
