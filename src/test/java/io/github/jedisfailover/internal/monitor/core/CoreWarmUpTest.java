package io.github.jedisfailover.internal.monitor.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CoreWarmUpTest {
  /** Else it would not run what a real failover runs. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void itsFailoverSucceeds(int copies) {
    assertThat(CoreWarmUp.play(copies)).isTrue();
  }
}
