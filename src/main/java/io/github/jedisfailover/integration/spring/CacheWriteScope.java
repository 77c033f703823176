package io.github.jedisfailover.integration.spring;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Determines whether the current thread defers its cache writes, and who receives their outcomes.
 * Spring's caches cannot pass that to their writer as an argument.
 */
@NullMarked
final class CacheWriteScope {
  private static final Logger log = LoggerFactory.getLogger(CacheWriteScope.class);
  private static final ThreadLocal<@Nullable Consumer<CompletableFuture<?>>> RECEIVER =
      new ThreadLocal<>();

  private CacheWriteScope() {}

  /** Runs a call whose writes are deferred. */
  static @Nullable Object with(
      Consumer<CompletableFuture<?>> receiver, Supplier<@Nullable Object> call) {
    Consumer<CompletableFuture<?>> before = RECEIVER.get();
    RECEIVER.set(receiver);
    try {
      return call.get();
    } finally {
      RECEIVER.set(before);
    }
  }

  static boolean isEventLoop() {
    return Schedulers.isInNonBlockingThread()
        || Thread.currentThread().getName().startsWith("lettuce-");
  }

  static boolean defersWrites() {
    return RECEIVER.get() != null || isEventLoop();
  }

  /** Passes a deferred write to the receiver. Without one, a failure is logged. */
  static void report(CompletableFuture<?> write) {
    Consumer<CompletableFuture<?>> receiver = RECEIVER.get();
    if (receiver == null) {
      Mono.fromFuture(write)
          .subscribe(
              null, failure -> log.warn("A cache write from a reactive callback failed", failure));
    } else {
      receiver.accept(write);
    }
  }
}
