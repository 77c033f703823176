package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.dao.QueryTimeoutException;
import reactor.core.publisher.Mono;

/** Checks the limits of the queue of cache writes. */
class CacheWorkersTest {
  private final CompletableFuture<Boolean> recovery = new CompletableFuture<>();

  @Test
  void aFullQueueRejectsWritesUntilItDrains() {
    CacheWorkers workers = new CacheWorkers(Duration.ZERO);
    try {
      CompletableFuture<?> first = workers.submit("first", null, recovery::join);
      CompletableFuture<?> never = new CompletableFuture<>();
      for (int i = 1; i < CacheWorkers.CAPACITY; i++) {
        workers.submit("other", null, () -> Mono.fromFuture(never).block());
      }
      assertThatThrownBy(workers.submit("first", null, () -> {})::join)
          .hasMessageContaining("rejected");
      recovery.complete(true);
      first.join();
      assertThat(workers.submit("first", null, () -> {})).succeedsWithin(Waits.DEFAULT);
    } finally {
      workers.destroy();
    }
  }

  @Test
  void aTimeoutEndsTheWaitButNotTheWrite() {
    CacheWorkers workers = new CacheWorkers(Duration.ofMillis(10));
    try {
      AtomicInteger writes = new AtomicInteger();
      workers.submit("prices", null, recovery::join);
      assertThatThrownBy(workers.submit("prices", null, writes::incrementAndGet)::join)
          .hasCauseInstanceOf(QueryTimeoutException.class);
      assertThatThrownBy(workers.settled("prices", null)::join)
          .hasCauseInstanceOf(QueryTimeoutException.class);
      recovery.complete(true);
      await().until(() -> writes.get() == 1);
    } finally {
      workers.destroy();
    }
  }

  @Test
  void callersThatWaitForAnotherWriteDoNotOccupyTheWriters() throws Exception {
    CacheWorkers busy = new CacheWorkers(Duration.ZERO);
    CompletableFuture<Boolean> available = new CompletableFuture<>();
    CompletableFuture<Boolean> allContinue = new CompletableFuture<>();
    CompletableFuture<?>[] calls = new CompletableFuture<?>[300];
    AtomicInteger continued = new AtomicInteger();
    try {
      for (int i = 0; i < calls.length; i++) {
        String cache = "cache" + i;
        calls[i] =
            busy.submit(cache, null, available::join)
                .thenRun(
                    () -> {
                      if (continued.incrementAndGet() == calls.length) {
                        allContinue.complete(true);
                      }
                      allContinue.join();
                      busy.submit(cache, null, () -> {}).join();
                    });
      }
      available.complete(true);
      Waits.resultOf(CompletableFuture.allOf(calls));
      assertThat(continued).hasValue(calls.length);
    } finally {
      allContinue.complete(true);
      busy.destroy();
    }
  }

  @Test
  void noThreadDelaysTheExitOfTheJvm() {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    CacheWorkers closing = new CacheWorkers(Waits.DEFAULT);
    closing.submit("cache", null, () -> {}).join();
    closing.destroy();
    assertThat(Thread.getAllStackTraces().keySet())
        .allMatch(thread -> thread.isDaemon() || before.contains(thread));
  }
}
