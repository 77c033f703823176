package io.github.jedisfailover.integration.spring;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Moves the results of asynchronous cached methods off the event loops. Spring puts and evicts on
 * the thread that delivers such a result, and those calls block until Redis has replied.
 */
@NullMarked
final class CacheWorkers implements DisposableBean {
  private static final Logger log = LoggerFactory.getLogger(CacheWorkers.class);

  /**
   * Threads start on demand. The application's code continues on them, so the limit is that of a
   * servlet container.
   */
  private final Scheduler workers =
      Schedulers.newBoundedElastic(
          200, Schedulers.DEFAULT_BOUNDED_ELASTIC_QUEUESIZE, "ha-reactive-cache", 60, true);

  private final Scheduler deferred =
      Schedulers.newBoundedElastic(
          1, Schedulers.DEFAULT_BOUNDED_ELASTIC_QUEUESIZE, "ha-reactive-cache-deferred", 60, true);

  /**
   * Returns an equivalent of a method's result that completes on a worker.
   *
   * @param type the declared return type
   * @param observed completes when Spring has added its callbacks, which a completed future would
   *     run on the caller's thread
   */
  @Nullable Object deliver(@Nullable Object result, Class<?> type, CompletableFuture<?> observed) {
    if (result instanceof Mono<?> mono && type.isAssignableFrom(Mono.class)) {
      return mono.hide().publishOn(workers);
    }
    if (result instanceof Flux<?> flux && type.isAssignableFrom(Flux.class)) {
      return flux.hide().publishOn(workers).hide();
    }
    if (result instanceof CompletableFuture<?> future
        && type.isAssignableFrom(CompletableFuture.class)) {
      return deliver(observed.thenCompose(ready -> future));
    }
    return result;
  }

  CompletableFuture<?> deliver(CompletableFuture<?> result) {
    return Mono.fromFuture(result).publishOn(workers).toFuture();
  }

  CompletableFuture<?> run(Runnable write) {
    return Mono.fromRunnable(write).subscribeOn(workers).toFuture();
  }

  /** Runs writes for which the caller cannot wait, in the order of their submission. */
  Disposable runLater(Runnable write) {
    return Mono.fromRunnable(write)
        .subscribeOn(deferred)
        .subscribe(
            null, failure -> log.warn("A cache write from a reactive callback failed", failure));
  }

  @Override
  public void destroy() {
    workers.dispose();
    deferred.disposeGracefully().timeout(Duration.ofSeconds(2)).onErrorComplete().toFuture().join();
    deferred.dispose();
  }
}
