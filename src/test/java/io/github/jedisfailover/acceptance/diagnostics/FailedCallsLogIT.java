package io.github.jedisfailover.acceptance.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The log reports the failures that its rate limit has held back, without a further event. */
@Tag("client")
class FailedCallsLogIT {
  private static final String REPORT = "failed calls since the last report: ";

  @Test
  void aTimerReportsTheFailuresAndALaterSwitchoverDoesNot() {
    try (FaultStage stage = new FaultStage();
        LogLines lines = LogLines.from(Level.WARN);
        RedisFailoverClient redis = stage.client()) {
      redis.set("k", "v");
      stage.master.command("CLIENT", "PAUSE", "600000", "WRITE");
      // A write that is queued behind an unanswered one is not sent.
      for (int i = 0; i < 3; i++) {
        assertThatThrownBy(() -> redis.within(Duration.ofSeconds(2)).incr("n"))
            .isInstanceOfAny(OutcomeUnknownException.class, NotAppliedException.class);
      }
      stage.master.command("CLIENT", "UNPAUSE");
      redis.set("k", "v");
      stage.syncReplicas();
      stage.switchToOne();
      redis.set("k", "w");
      assertThat(lines.with(REPORT)).hasSize(1);

      await()
          .atMost(Waits.DEFAULT.plusMinutes(1))
          .untilAsserted(() -> assertThat(lines.with(REPORT + "2. ")).hasSize(1));
    }
  }
}
