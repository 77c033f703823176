package io.github.jedisfailover.internal.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.monitor.MonitorLoop.Delivery;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.testsupport.LogLines;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MonitorLoopTest implements MonitorLoop.Machine<String> {
  private final MonitorLoop<String> loop =
      new MonitorLoop<>(
          "loop",
          MonotonicClock.SYSTEM,
          new MetricsQueue(FailoverMetrics.NONE),
          2,
          Integer.MAX_VALUE);
  private final List<String> calls = new ArrayList<>();
  private long wakeAt = MonotonicClock.SYSTEM.millis() + 600_000;

  @Test
  void aBacklogDropsNoRequiredInputEvenOfAnInterruptedSender() {
    loop.feed("hint", Delivery.COALESCED);
    loop.feed("hint", Delivery.COALESCED);
    loop.feed("message", Delivery.DROPPABLE);
    loop.feed("excess", Delivery.DROPPABLE);
    Thread.currentThread().interrupt();
    loop.feed("reply", Delivery.REQUIRED);
    assertThat(Thread.interrupted()).isTrue();

    assertThat(run()).containsExactly("hint", "message", "reply");
  }

  @Test
  void aPauseIsLoggedAndTheTimerGoesFirst() {
    wakeAt = MonotonicClock.SYSTEM.millis() - 5_000;
    loop.feed("reply", Delivery.REQUIRED);
    try (LogLines log = LogLines.from(Level.WARN)) {
      assertThat(run()).containsExactly("wake", "reply");
      await().until(() -> log.with("[loop] The monitor ran").size() == 1);
    }
  }

  @Test
  void theMachineRecoversFromAnError() {
    loop.feed("error", Delivery.REQUIRED);
    loop.feed("reply", Delivery.REQUIRED);

    assertThat(run()).containsExactly("recover", "reply");
  }

  private List<String> run() {
    assertThat(loop.submit(any -> loop.close())).isTrue();
    loop.run(new DaemonThreads("loop"), this);
    return calls;
  }

  @Override
  public long wakeAt() {
    return wakeAt;
  }

  @Override
  public void wake(boolean idle) {
    calls.add("wake");
    wakeAt += 600_000;
  }

  @Override
  public void step(String input) {
    if ("error".equals(input)) {
      throw new NoClassDefFoundError();
    }
    calls.add(input);
  }

  @Override
  public void recover() {
    calls.add("recover");
  }
}
