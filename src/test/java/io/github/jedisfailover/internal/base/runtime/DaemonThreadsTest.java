package io.github.jedisfailover.internal.base.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testsupport.Waits;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DaemonThreadsTest {
  @Test
  void aLastingThreadRestartsItsBodyAfterAnError() throws InterruptedException {
    AtomicInteger begun = new AtomicInteger();
    Thread thread;
    try (DaemonThreads threads = new DaemonThreads("test")) {
      thread =
          threads.startLasting(
              "loop",
              () -> {
                if (begun.incrementAndGet() < 3) {
                  throw new OutOfMemoryError("unable to create native thread");
                }
                DaemonThreads.pause(Waits.NEVER_EXPIRES.toMillis());
              });
      await().until(() -> begun.get() == 3);
      assertThat(thread.isAlive()).isTrue();
    }
    thread.join(Waits.DEFAULT.toMillis());
    assertThat(thread.isAlive()).as("its owner is closed").isFalse();
  }

  /** A listener, or a library that the listener calls, may interrupt the thread. */
  @Test
  void aLastingThreadSurvivesInterruptsUntilItsOwnerCloses() throws InterruptedException {
    AtomicInteger begun = new AtomicInteger();
    Thread thread;
    try (DaemonThreads threads = new DaemonThreads("test")) {
      thread =
          threads.startLasting(
              "loop",
              () -> {
                begun.incrementAndGet();
                DaemonThreads.pause(Waits.NEVER_EXPIRES.toMillis());
              });
      for (int i = 1; i <= 3; i++) {
        int times = i;
        await().until(() -> begun.get() == times);
        thread.interrupt();
      }
      await().until(() -> begun.get() == 4);
    }
    thread.join(Waits.DEFAULT.toMillis());
    assertThat(thread.isAlive()).as("its owner is closed").isFalse();
  }
}
