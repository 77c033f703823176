package io.github.jedisfailover.comparison.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ComparisonTest {
  private static Outcome recovered(int seconds, int lostWrites) {
    return new Outcome(Duration.ofSeconds(seconds), true, lostWrites, Optional.empty());
  }

  private static Outcome unavailable(int lostWrites) {
    return new Outcome(Duration.ofSeconds(55), false, lostWrites, Optional.of("no writes"));
  }

  @Test
  void oneMoreLostWriteFailsDespiteAShorterOutage() {
    assertThat(new Comparison("1", recovered(0, 16), recovered(9, 15)).fails()).isTrue();
  }

  @Test
  void aLongerOutageFailsOnlyBeyondTheTolerance() {
    assertThat(new Comparison("1", recovered(7, 0), recovered(4, 0)).fails()).isFalse();
    assertThat(new Comparison("1", recovered(8, 0), recovered(4, 0)).fails()).isTrue();
  }

  @Test
  void needingAnOperatorFailsUnlessSentinelNeedsOneToo() {
    Outcome splitBrain = new Outcome(Duration.ZERO, true, 0, Optional.of("second master"));

    assertThat(new Comparison("1", splitBrain, recovered(4, 0)).fails()).isTrue();
    assertThat(new Comparison("1", splitBrain, splitBrain).fails()).isFalse();
    assertThat(new Comparison("1", unavailable(0), splitBrain).fails()).isTrue();
  }

  @Test
  void theDocumentedExceptionDoesNotCoverLostWrites() {
    assertThat(new Comparison("25", unavailable(0), recovered(0, 0)).fails()).isFalse();
    assertThat(new Comparison("25", unavailable(1), recovered(0, 0)).fails()).isTrue();
  }
}
