package io.github.jedisfailover.internal.client.execution.stats;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.testsupport.LogLines;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class FailedCallsTest {
  private static final String PREFIX = "[c] failed calls since the last report: ";

  private final FailedCalls calls = new FailedCalls("c", MonotonicClock.SYSTEM);

  private void fail(String... texts) {
    for (String text : texts) {
      calls.add(new CallWatch.Failed(Instant.EPOCH, text));
    }
  }

  @Test
  void logsTheFirstFailureImmediatelyAndSummarizesTheRestOnce() {
    try (LogLines lines = LogLines.from(Level.WARN)) {
      calls.logRemaining();
      fail("INCR a", "INCR b", "INCR c", "INCR d");
      assertThat(lines.with(PREFIX)).containsExactly(PREFIX + "1. Latest failure: INCR a");
      calls.logRemaining();
      calls.logRemaining();
      assertThat(lines.with(PREFIX))
          .containsExactly(
              PREFIX + "1. Latest failure: INCR a", PREFIX + "3. Latest failure: INCR d");
    }
  }

  @Test
  void namesTheGroupOnlyIfTheClientHasAnotherName() {
    try (LogLines lines = LogLines.from(Level.WARN)) {
      fail("Master group 'c': no master", "Master group 'orders': no master");
      calls.logRemaining();
      assertThat(lines.with(PREFIX))
          .containsExactly(
              PREFIX + "1. Latest failure: no master",
              PREFIX + "1. Latest failure: Master group 'orders': no master");
    }
  }

  @Test
  void keepsTheLatestTwentyFailures() {
    for (int i = 0; i < 30; i++) {
      fail("call " + i);
    }
    assertThat(calls.last()).hasSize(20).last().extracting("text").isEqualTo("call 29");
  }
}
