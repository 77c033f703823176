package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.dao.TransientDataAccessResourceException;

/** Checks that a key stays usable after the process has reached its limit of threads. */
class CacheWriteQueueTest {
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private boolean atLimit = true;

  @Test
  void aWriteFailsIfItsWriterCannotStart() {
    assertRecovers(
        new CacheWriteQueue(
            task -> {
              startThread();
              tasks.add(task);
            },
            CacheWriteQueue.Entry::succeed));
  }

  @Test
  void aWriteFailsIfItsTimerCannotStart() {
    assertRecovers(
        new CacheWriteQueue(
            task -> CompletableFuture.runAsync(task, tasks::add),
            entry -> {
              startThread();
              entry.succeed();
            }));
  }

  private void startThread() {
    if (atLimit) {
      throw new OutOfMemoryError("unable to create native thread");
    }
  }

  private void assertRecovers(CacheWriteQueue queue) {
    CompletableFuture<?> failed = evict(queue);
    atLimit = false;
    assertThat(evict(queue)).isCompleted();
    assertThat(queue.settled()).isCompleted();
    assertThat(failed).isDone();
    assertThatThrownBy(failed::join).hasCauseInstanceOf(TransientDataAccessResourceException.class);
  }

  private CompletableFuture<?> evict(CacheWriteQueue queue) {
    CompletableFuture<?> outcome = new CompletableFuture<>();
    queue.add(
        new CacheWrite(CacheWrite.Kind.EVICTION, "prices", ByteBuffer.allocate(1), () -> {}, null),
        outcome);
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
    return outcome;
  }
}
