package io.github.jedisfailover.internal.client.execution.marking;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CreationPauseTest {
  private static final long SECOND = 1_000_000_000;

  @Test
  void aFailurePausesOnlyItsOwnProcess() {
    CreationPause pause = CreationPause.afterFailure("full", false, 0);
    assertThat(pause.holds("full", SECOND / 2)).isTrue();
    assertThat(pause.holds("full", SECOND)).isFalse();
    assertThat(pause.holds("next", 0)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"1, true", "200, false"})
  void onlyKeysThatDisappearQuicklyCauseAPause(long millis, boolean pauses) {
    CreationPause pause = CreationPause.NONE;
    long now = 0;
    for (int i = 0; i < 30 && !pause.holds("master", now); i++) {
      now += millis * 1_000_000;
      pause = pause.afterCreation("master", now);
    }
    assertThat(pause.holds("master", now)).isEqualTo(pauses);
  }
}
