package io.github.jedisfailover.comparison.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ComparisonTest {
  private static Comparison againstSentinel(String id, Outcome voters, Outcome sentinel) {
    return new Comparison(Pairing.VOTERS_AND_SENTINEL, id, voters, sentinel);
  }

  private static Comparison againstVoters(String id, Outcome election, Outcome voters) {
    return new Comparison(Pairing.ELECTION_AND_VOTERS, id, election, voters);
  }

  private static Outcome recovered(int seconds, int lostWrites) {
    return new Outcome(Duration.ofSeconds(seconds), true, lostWrites, Optional.empty());
  }

  private static Outcome unavailable(int lostWrites) {
    return new Outcome(Duration.ofSeconds(55), false, lostWrites, Optional.of("no writes"));
  }

  @Test
  void oneMoreLostWriteFailsDespiteAShorterOutage() {
    assertThat(againstSentinel("1", recovered(0, 16), recovered(9, 15)).fails()).isTrue();
  }

  @Test
  void aLongerOutageFailsOnlyBeyondTheTolerance() {
    assertThat(againstSentinel("1", recovered(7, 0), recovered(4, 0)).fails()).isFalse();
    assertThat(againstSentinel("1", recovered(8, 0), recovered(4, 0)).fails()).isTrue();
  }

  @Test
  void needingAnOperatorFailsUnlessSentinelNeedsOneToo() {
    Outcome splitBrain = new Outcome(Duration.ZERO, true, 0, Optional.of("second master"));

    assertThat(againstSentinel("1", splitBrain, recovered(4, 0)).fails()).isTrue();
    assertThat(againstSentinel("1", splitBrain, splitBrain).fails()).isFalse();
    assertThat(againstSentinel("1", unavailable(0), splitBrain).fails()).isTrue();
  }

  @Test
  void nodeElectionMayOnlyWaitLongerWhileAMajorityHasNoElectionState() {
    assertThat(againstVoters("8", recovered(9, 0), recovered(0, 0)).fails()).isFalse();
    assertThat(againstVoters("8", recovered(9, 1), recovered(0, 0)).fails()).isTrue();
    assertThat(againstVoters("8", unavailable(0), recovered(0, 0)).fails()).isTrue();
    assertThat(againstVoters("9", recovered(9, 0), recovered(0, 0)).fails()).isTrue();
    assertThat(againstVoters("25", unavailable(0), recovered(0, 0)).fails()).isTrue();
  }

  @Test
  void theDocumentedExceptionDoesNotCoverLostWrites() {
    assertThat(againstSentinel("25", unavailable(0), recovered(0, 0)).fails()).isFalse();
    assertThat(againstSentinel("25", unavailable(1), recovered(0, 0)).fails()).isTrue();
  }
}
