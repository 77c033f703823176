package io.github.jedisfailover.integration.spring;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.TransientDataAccessResourceException;

/**
 * Orders the writes to each cache key, and merges those that wait. A null key stands for the whole
 * cache. Thread-safe.
 */
@NullMarked
final class CacheWriteQueue {
  /** The last unfinished batch by cache and key. */
  private final Map<String, Map<@Nullable ByteBuffer, Batch>> pending = new HashMap<>();

  private final Lock lock = new ReentrantLock();
  private final Executor writers;
  private final Consumer<Entry> sender;

  /** A write, with its outcome and those of the writes that it has replaced. */
  record Entry(CacheWrite write, long queuedNanos, List<CompletableFuture<?>> outcomes) {
    void succeed() {
      outcomes.forEach(outcome -> outcome.complete(null));
    }

    void fail(Throwable failure) {
      outcomes.forEach(outcome -> outcome.completeExceptionally(failure));
    }

    void reject(OutOfMemoryError cause) {
      fail(
          new TransientDataAccessResourceException(
              "The cache write failed for lack of memory or threads", cause));
    }
  }

  /** The writes to one key that have arrived before their turn. */
  private static final class Batch {
    final Deque<Entry> entries = new ArrayDeque<>();
    final long createdNanos = CacheThreads.nanos();
    final long backlogSinceNanos;

    /** Completes normally even if a write fails. */
    final CompletableFuture<Boolean> finished = new CompletableFuture<>();

    boolean acceptsWrites = true;

    Batch(@Nullable Batch previous) {
      backlogSinceNanos = previous == null ? createdNanos : previous.createdNanos;
    }

    /** Closes the batch to further writes, and returns whether it was still open. */
    boolean claim() {
      boolean open = acceptsWrites;
      acceptsWrites = false;
      return open;
    }

    void add(CacheWrite write, CompletableFuture<?> outcome) {
      List<CompletableFuture<?>> outcomes = new ArrayList<>(List.of(outcome));
      while (!entries.isEmpty() && write.replaces(entries.getLast().write())) {
        List<CompletableFuture<?>> earlier = entries.removeLast().outcomes();
        earlier.addAll(outcomes);
        outcomes = earlier;
      }
      entries.add(new Entry(write, CacheThreads.nanos(), outcomes));
    }
  }

  /**
   * @param sender runs a write on one of the writers, and completes its outcomes
   */
  CacheWriteQueue(Executor writers, Consumer<Entry> sender) {
    this.writers = writers;
    this.sender = sender;
  }

  void add(CacheWrite write, CompletableFuture<?> outcome) {
    lock.lock();
    try {
      Map<@Nullable ByteBuffer, Batch> batches =
          pending.computeIfAbsent(write.cache(), name -> new HashMap<>());
      Batch batch = batches.get(write.key());
      // A clear must not overtake the writes that have followed the previous clear.
      boolean wouldOvertake = write.key() == null && batches.size() > 1;
      if (batch == null || !batch.acceptsWrites || wouldOvertake) {
        append(write, outcome, batches);
      } else {
        batch.add(write, outcome);
      }
    } finally {
      lock.unlock();
    }
  }

  private void append(
      CacheWrite write, CompletableFuture<?> outcome, Map<@Nullable ByteBuffer, Batch> batches) {
    String cache = write.cache();
    ByteBuffer key = write.key();
    Batch batch = new Batch(last(cache, key));
    batch.add(write, outcome);
    CompletableFuture<?> turn = settled(cache, key);
    if (key == null) {
      batches.clear();
    }
    batches.put(key, batch);
    turn.thenRun(() -> start(cache, key, batch));
  }

  private void start(String cache, @Nullable ByteBuffer key, Batch batch) {
    try {
      writers.execute(() -> finish(cache, key, batch, sender));
    } catch (OutOfMemoryError e) {
      finish(cache, key, batch, entry -> entry.reject(e));
    }
  }

  private void finish(String cache, @Nullable ByteBuffer key, Batch batch, Consumer<Entry> action) {
    if (!locked(batch::claim)) {
      return; // An executor can queue a task and still throw.
    }
    try {
      batch.entries.forEach(action);
    } catch (OutOfMemoryError e) {
      batch.entries.forEach(entry -> entry.reject(e));
    } finally {
      locked(
          () ->
              pending.computeIfPresent(
                  cache,
                  (name, batches) ->
                      batches.remove(key, batch) && batches.isEmpty() ? null : batches));
      batch.finished.complete(true);
    }
  }

  /** Completes when the writes to a key that are pending now have succeeded or failed. */
  CompletableFuture<?> settled(String cache, @Nullable ByteBuffer key) {
    return locked(
        () ->
            finished(
                key == null
                    ? batches(cache).values().stream()
                    : Stream.ofNullable(last(cache, key))));
  }

  /** Completes when all writes that are pending now have succeeded or failed. */
  CompletableFuture<?> settled() {
    return locked(
        () -> finished(pending.values().stream().flatMap(batches -> batches.values().stream())));
  }

  /** Returns how long the last two batches of a key have taken so far, if any is pending. */
  Optional<Duration> backlog(String cache, @Nullable ByteBuffer key) {
    return locked(() -> Optional.ofNullable(last(cache, key)))
        .map(batch -> Duration.ofNanos(CacheThreads.nanos() - batch.backlogSinceNanos));
  }

  private static CompletableFuture<?> finished(Stream<Batch> batches) {
    return CompletableFuture.allOf(
        batches.map(batch -> batch.finished).toArray(CompletableFuture<?>[]::new));
  }

  private Map<@Nullable ByteBuffer, Batch> batches(String cache) {
    return pending.getOrDefault(cache, new HashMap<>());
  }

  private @Nullable Batch last(String cache, @Nullable ByteBuffer key) {
    Map<@Nullable ByteBuffer, Batch> batches = batches(cache);
    return batches.get(batches.containsKey(key) ? key : null);
  }

  private <T extends @Nullable Object> T locked(Supplier<T> action) {
    lock.lock();
    try {
      return action.get();
    } finally {
      lock.unlock();
    }
  }
}
