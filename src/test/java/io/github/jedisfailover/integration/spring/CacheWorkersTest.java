package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testsupport.Waits;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.dao.QueryTimeoutException;
import reactor.core.publisher.Mono;

/** Checks the limits of the queue of cache writes. */
@Tag("slow")
class CacheWorkersTest {
  private final CompletableFuture<Boolean> recovery = new CompletableFuture<>();

  @Test
  void aFullQueueRejectsWritesUntilItDrains() {
    CacheWorkers workers = new CacheWorkers(Duration.ZERO);
    try {
      CompletableFuture<?> first = workers.submit(clear("first", recovery::join));
      CompletableFuture<?> never = new CompletableFuture<>();
      for (int i = 1; i < CacheWorkers.CAPACITY; i++) {
        workers.submit(clear("other", () -> Mono.fromFuture(never).block()));
      }
      assertThatThrownBy(workers.submit(clear("first", () -> {}))::join)
          .hasMessageContaining("rejected");
      recovery.complete(true);
      first.join();
      assertThat(workers.submit(clear("first", () -> {}))).succeedsWithin(Waits.DEFAULT);
    } finally {
      workers.destroy();
    }
  }

  @Test
  void aTimeoutEndsTheWaitButNotARemoval() {
    CacheWorkers workers = new CacheWorkers(Duration.ofMillis(10));
    try {
      AtomicInteger writes = new AtomicInteger();
      occupy(workers);
      assertThatThrownBy(workers.submit(clear("prices", writes::incrementAndGet))::join)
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
            busy.submit(clear(cache, available::join))
                .thenRun(
                    () -> {
                      if (continued.incrementAndGet() == calls.length) {
                        allContinue.complete(true);
                      }
                      allContinue.join();
                      busy.submit(clear(cache, () -> {})).join();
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
    closing.submit(clear("cache", () -> {})).join();
    closing.destroy();
    assertThat(Thread.getAllStackTraces().keySet())
        .allMatch(thread -> thread.isDaemon() || before.contains(thread));
  }

  private static CacheWrite clear(String cache, Runnable command) {
    return new CacheWrite(CacheWrite.Kind.CLEAR, cache, ByteBuffer.allocate(0), command, null);
  }

  /** Later writes to the cache wait until the recovery. */
  private void occupy(CacheWorkers workers) {
    CompletableFuture<Boolean> started = new CompletableFuture<>();
    workers.submit(
        clear(
            "prices",
            () -> {
              started.complete(true);
              Mono.fromFuture(recovery).block();
            }));
    started.join();
  }

  /** Each write is the initial of its kind, a key or pattern, and a serial number. */
  @ParameterizedTest
  @CsvSource({
    "Pa1 Pa2 Pa3, Pa3",
    "Oa1 Pa2 Ea3, Ea3",
    "Ea1 Pa2 Oa3, Ea1 Pa2 Oa3",
    "Ea1 Pa2 Oa3 Ea4 Pa5 Pa6, Ea4 Pa6",
    "Pa1 Ca2 Pa3, Pa1 Ca2 Pa3",
    "Ca1 Pa2 Ca3, Ca1 Pa2 Ca3",
    "Ca1 Ca2 Cb3, Ca2 Cb3"
  })
  void waitingWritesAreMergedIfNoStaleEntryCanRemain(String submitted, String expected) {
    CacheWorkers workers = new CacheWorkers(Duration.ZERO);
    try {
      occupy(workers);
      List<String> sent = new CopyOnWriteArrayList<>();
      List<CompletableFuture<?>> outcomes = new ArrayList<>();
      for (String name : submitted.split(" ")) {
        outcomes.add(workers.submit(write(name, () -> sent.add(name))));
      }
      assertThat(outcomes).noneMatch(CompletableFuture::isDone);
      recovery.complete(true);
      assertThat(outcomes).allSatisfy(outcome -> assertThat(outcome).succeedsWithin(Waits.DEFAULT));
      assertThat(sent).containsExactly(expected.split(" "));
    } finally {
      workers.destroy();
    }
  }

  private static CacheWrite write(String name, Runnable command) {
    CacheWrite.Kind kind = CacheWrite.Kind.values()["OPEC".indexOf(name.charAt(0))];
    return new CacheWrite(
        kind, "prices", ByteBuffer.allocate(2).putChar(0, name.charAt(1)), command, null);
  }

  @Test
  void aReplacedWriteFailsWithItsReplacement() {
    CacheWorkers workers = new CacheWorkers(Duration.ZERO);
    try {
      occupy(workers);
      CompletableFuture<?> replaced = workers.submit(write("Pa1", () -> {}));
      workers.submit(
          write(
              "Ea2",
              () -> {
                throw new IllegalStateException("NOPERM");
              }));
      recovery.complete(true);
      assertThatThrownBy(replaced::join).hasRootCauseMessage("NOPERM");
    } finally {
      workers.destroy();
    }
  }

  @Test
  void writesThatTheShutdownDropsFail() {
    CacheWorkers workers = new CacheWorkers(Duration.ZERO);
    occupy(workers);
    CompletableFuture<?> dropped = workers.submit(write("Ea1", () -> {}));
    workers.destroy();
    assertThatThrownBy(dropped::join).hasMessageContaining("shutting down");
    assertThatThrownBy(workers.submit(write("Ea2", () -> {}))::join)
        .hasMessageContaining("shutting down");
  }
}
