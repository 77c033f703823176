package io.github.jedisfailover.integration.opentelemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.metrics.CallObserver;
import io.opentelemetry.api.OpenTelemetry;
import org.junit.jupiter.api.Test;

class OpenTelemetryCallsTest {
  @Test
  void itIsDisabledOnlyBesideTheAgent() {
    assertThat(OpenTelemetryCalls.of(OpenTelemetry.noop(), true)).isSameAs(CallObserver.NONE);
    assertThat(OpenTelemetryCalls.of(OpenTelemetry.noop())).isNotSameAs(CallObserver.NONE);
  }
}
