package io.github.jedisfailover.internal.base.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class WarnPaceTest {
  @Test
  void warnsAtOnceAndThenOnceAMinute() {
    WarnPace pace = new WarnPace();
    long start = -5; // a monotonic clock may begin anywhere
    assertThat(pace.due(start)).isTrue();
    assertThat(pace.due(start)).isFalse();
    assertThat(pace.due(start + 59_999)).isFalse();
    assertThat(pace.due(start + 60_000)).isTrue();
    assertThat(pace.due(start + 60_001)).isFalse();
  }

  @Test
  void oneOfManyThreadsWarnsEachMinute() throws Exception {
    int threads = 4;
    int minutes = 2_000;
    WarnPace shared = new WarnPace();
    CyclicBarrier together = new CyclicBarrier(threads);
    Callable<Integer> caller =
        () -> {
          int warnings = 0;
          for (int minute = 0; minute < minutes; minute++) {
            together.await();
            warnings += shared.due(minute * 60_000L) ? 1 : 0;
          }
          return warnings;
        };
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try {
      int total = 0;
      for (Future<Integer> warnings : pool.invokeAll(Collections.nCopies(threads, caller))) {
        total += warnings.get();
      }
      assertThat(total).isEqualTo(minutes);
    } finally {
      pool.shutdownNow();
    }
  }
}
