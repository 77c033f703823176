package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.SharedGroup;
import io.github.jedisfailover.testsupport.NeedsVirtualThreads;
import io.github.jedisfailover.testsupport.Waits;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A thread continues to make calls with its interrupt flag set, as after a cancelled request. */
class InterruptedCallersIT {
  @RegisterExtension static final SharedGroup SERVERS = new SharedGroup(2);

  private final FaultStage stage = new FaultStage(SERVERS);

  @AfterEach
  void close() {
    stage.close();
  }

  private static int answered(ThreadFactory kind, RedisFailoverClient redis) throws Exception {
    AtomicInteger answered = new AtomicInteger();
    Thread thread =
        kind.newThread(
            () -> {
              Thread.currentThread().interrupt();
              for (int i = 0; i < 100; i++) {
                redis.set("key", "" + i);
                boolean right = ("" + i).equals(redis.get("key"));
                answered.addAndGet(right && Thread.currentThread().isInterrupted() ? 1 : 0);
              }
            });
    thread.start();
    thread.join(Waits.DEFAULT.toMillis());
    return answered.get();
  }

  @Test
  void callsSucceedOnAnInterruptedPlatformThread() throws Exception {
    try (RedisFailoverClient redis = stage.client()) {
      assertThat(answered(Thread::new, redis)).isEqualTo(100);
    }
  }

  /**
   * The JDK closes a socket on which an interrupted virtual thread blocks. The test uses reflection
   * because Java 17 has no virtual threads.
   */
  @Test
  @NeedsVirtualThreads
  void callsSucceedOnAnInterruptedVirtualThread() throws Exception {
    Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
    Class<?> type = Class.forName("java.lang.Thread$Builder");
    ThreadFactory virtual = (ThreadFactory) type.getMethod("factory").invoke(builder);
    try (RedisFailoverClient redis = stage.client()) {
      assertThat(answered(virtual, redis)).isEqualTo(100);
    }
  }
}
