package io.github.jedisfailover.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyTimeoutTest {
  private final FailoverConfig.Builder builder =
      FailoverConfig.builder().nodes(new NodeAddress("127.0.0.1", 6379));

  @Test
  void onlyTheRecommendedPresetRaisesTheDefault() {
    assertThat(builder.build().copyTimeout()).hasSeconds(1);
    assertThat(builder.preset(Preset.STANDARD).build().copyTimeout()).hasSeconds(1);
    assertThat(builder.preset(Preset.RECOMMENDED).build().copyTimeout()).hasSeconds(10);
  }

  @ParameterizedTest
  @CsvSource({"300, 1000", "1500, 1000", "3000, 2000", "10000, 6666", "60000, 10000"})
  void thePresetWaitsTwoThirdsOfTheCallTimeoutAndOneToTenSeconds(long call, long expected) {
    FailoverConfig config =
        builder.callTimeout(Duration.ofMillis(call)).preset(Preset.RECOMMENDED).build();

    assertThat(config.copyTimeout()).hasMillis(expected);
    assertThat(config.shortCopyTimeout()).hasSeconds(1);
  }

  @ParameterizedTest
  @CsvSource({"200", "1000", "30000"})
  void anExplicitValueTakesPrecedence(long millis) {
    FailoverConfig config =
        builder.copyTimeout(Duration.ofMillis(millis)).preset(Preset.RECOMMENDED).build();

    assertThat(config.copyTimeout()).hasMillis(millis);
    assertThat(config.shortCopyTimeout()).hasMillis(millis);
  }

  @Test
  void theDefaultFollowsAChangeOfTheCallTimeout() {
    FailoverConfig config = builder.preset(Preset.RECOMMENDED).build();

    assertThat(config.toBuilder().callTimeout(Duration.ofSeconds(6)).build().copyTimeout())
        .hasSeconds(4);
  }
}
