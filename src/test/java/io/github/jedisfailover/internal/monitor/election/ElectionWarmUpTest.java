package io.github.jedisfailover.internal.monitor.election;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ElectionWarmUpTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void itRunsAsFarAsAPromotion(int copies) {
    assertThat(ElectionWarmUp.play(copies)).isTrue();
  }
}
