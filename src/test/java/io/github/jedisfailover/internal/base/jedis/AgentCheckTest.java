package io.github.jedisfailover.internal.base.jedis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class AgentCheckTest {
  private static boolean makesSpans(boolean present, Map<String, String> settings) {
    return new AgentCheck(present, settings::get).makesSpansOfJedis();
  }

  @Test
  void theAgentsOwnSwitchesCount() {
    Map<String, String> off = Map.of("otel.instrumentation.common.default-enabled", "false");
    assertThat(makesSpans(false, Map.of())).isFalse();
    assertThat(makesSpans(true, Map.of())).isTrue();
    assertThat(makesSpans(true, off)).isFalse();
    assertThat(makesSpans(true, Map.of("otel.instrumentation.jedis.enabled", "false"))).isFalse();
    assertThat(makesSpans(true, Map.of("otel.instrumentation.jedis-4.0.enabled", "false")))
        .isFalse();
    assertThat(makesSpans(true, Map.of("otel.javaagent.enabled", "false"))).isFalse();
    assertThat(
            makesSpans(
                true,
                Map.of(
                    "otel.instrumentation.common.default-enabled", "false",
                    "otel.instrumentation.jedis.enabled", "true")))
        .isTrue();
  }

  @Test
  void thisJvmHasNoAgent() {
    assertThat(AgentCheck.ofThisJvm().present()).isFalse();
  }
}
