package io.github.jedisfailover.internal.base.startup;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * A callback of the application that only the building thread can run for now, because that thread
 * initializes a class or holds a lock which the callback needs. Thread-safe.
 *
 * <p>A probe thread calls the callback once. While that call is blocked, the building thread runs
 * the callback once for each argument, and all threads share the result. When it returns, the
 * results are dropped, and each thread runs the callback itself.
 *
 * @param <A> the callback's argument
 * @param <R> its result
 */
@NullMarked
final class BlockedCallback<A, R> {
  /** A callback that has neither returned nor reached the lock after a second is merely slow. */
  private static final int MAX_POLLS = 500;

  private static final long POLL_MILLIS = 2;

  private final BuildingThread builder = new BuildingThread();
  private final Map<A, CompletableFuture<Supplier<@Nullable R>>> results =
      new ConcurrentHashMap<>();
  private final Function<A, @Nullable R> callback;
  private final Thread probe;
  private volatile boolean released;

  private BlockedCallback(Function<A, @Nullable R> callback, A first) {
    this.callback = callback;
    // The connections report the callback's failures.
    Runnable call = new FutureTask<>(() -> callback.apply(first), true);
    probe =
        DaemonThreads.unowned(
            "callback",
            () -> {
              call.run();
              release();
            });
  }

  /**
   * Must be called by the building thread.
   *
   * @param expected the arguments that are known already; at least one
   * @return empty if the building thread need not or cannot run the callback for other threads
   */
  static <A, R> Optional<BlockedCallback<A, R>> detect(
      Function<A, @Nullable R> callback, List<A> expected) {
    BlockedCallback<A, R> blocked = new BlockedCallback<>(callback, expected.get(0));
    if (BuildingThread.initializedClass().isPresent()) {
      // The JVM does not show a wait for a class. The probe comes last, because it may wait while
      // it holds the callback's own lock.
      blocked.serve(expected);
      blocked.probe.start();
    } else {
      blocked.probe.start();
      if (!blocked.awaitProbe() || BuildingThread.holdsLock(blocked.probe)) {
        return Optional.empty();
      }
      blocked.serve(expected);
    }
    return Optional.of(blocked);
  }

  /** Returns whether the probe waits for a lock of the building thread. */
  private boolean awaitProbe() {
    for (int i = 0; i < MAX_POLLS && DaemonThreads.pause(POLL_MILLIS) && !released; i++) {
      if (builder.blocks(probe)) {
        return true;
      }
    }
    return false;
  }

  boolean isBlocked() {
    return !released;
  }

  /** Whether other threads depend on the current one to {@link #serve} them. */
  boolean needsCurrentThread() {
    return !released && builder.isCurrent();
  }

  /** Returns the callback's result. For a new argument, other threads wait to be served. */
  @Nullable R apply(A argument) {
    if (released) {
      return callback.apply(argument);
    }
    CompletableFuture<Supplier<@Nullable R>> result = request(argument);
    serve(List.of());
    try {
      return result.get().get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new JedisConnectionException("Interrupted while waiting for a callback", e);
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  /** On the building thread, runs the callback for these arguments and for waiting threads. */
  void serve(Collection<A> expected) {
    if (needsCurrentThread()) {
      expected.forEach(this::request);
      results.forEach(
          (argument, result) -> {
            if (!result.isDone()) {
              result.complete(run(argument));
            }
          });
    }
  }

  private Supplier<@Nullable R> run(A argument) {
    if (BuildingThread.holdsLock(probe)) { // The building thread could deadlock with the probe.
      return () -> callback.apply(argument);
    }
    try {
      R value = callback.apply(argument);
      return () -> value;
    } catch (RuntimeException e) {
      results.remove(argument); // The next connection tries again.
      return () -> {
        throw e;
      };
    }
  }

  private CompletableFuture<Supplier<@Nullable R>> request(A argument) {
    CompletableFuture<Supplier<@Nullable R>> result =
        results.computeIfAbsent(argument, any -> new CompletableFuture<>());
    if (released) {
      release(); // The probe may have missed this request.
    }
    return result;
  }

  private void release() {
    released = true;
    results.forEach(
        (argument, result) -> {
          result.complete(() -> callback.apply(argument));
          results.remove(argument, result);
        });
  }
}
