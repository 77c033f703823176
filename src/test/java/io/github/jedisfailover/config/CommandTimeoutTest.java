package io.github.jedisfailover.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class CommandTimeoutTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private static FailoverConfig.Builder builder() {
    return FailoverConfig.builder().nodes("localhost:6379");
  }

  /** Copies the configuration first, as each change at runtime does. */
  private static String timeouts(FailoverConfig.Builder builder) {
    FailoverConfig config = builder.build().toBuilder().build();
    return "call %d, socket %d, fail fast %d, check %d"
        .formatted(
            config.callTimeout().toMillis(),
            config.clientConfig().getSocketTimeoutMillis(),
            config.failFastTimeout().toMillis(),
            config.checkTimeoutMillis());
  }

  @Test
  void aLongValueLeavesChecksAndCallsThatFailFastTheirDefaults() {
    assertThat(timeouts(builder().commandTimeout(MINUTE)))
        .isEqualTo("call 60000, socket 60000, fail fast 10000, check 2000");
  }

  @Test
  void aCopyFollowsANewValue() {
    FailoverConfig.Builder copy = builder().commandTimeout(MINUTE).build().toBuilder();
    assertThat(timeouts(copy.commandTimeout(Duration.ofSeconds(5))))
        .isEqualTo("call 5000, socket 5000, fail fast 5000, check 2000");
  }

  @Test
  void aPresetKeepsItsSocketTimeoutAlsoIfAnEarlierValueWasEqual() {
    FailoverConfig.Builder preset =
        builder().preset(Preset.FAST_FAILOVER).commandTimeout(Duration.ofSeconds(1));
    assertThat(timeouts(preset.build().toBuilder().commandTimeout(MINUTE)))
        .contains("socket 1000,", "check 0");
  }

  @Test
  void aCopiedClientConfigKeepsTheOriginOfItsSocketTimeout() {
    FailoverConfig config = builder().commandTimeout(MINUTE).build();
    assertThat(timeouts(builder().clientConfig(config.clientConfig()).commandTimeout(MINUTE)))
        .isEqualTo(timeouts(config.toBuilder().clientConfig(config.clientConfig())))
        .endsWith("check 2000");
  }

  @Test
  void aShortValueAppliesToEverything() {
    assertThat(timeouts(builder().commandTimeout(Duration.ofMillis(250))))
        .isEqualTo("call 250, socket 250, fail fast 250, check 0");
  }

  @Test
  void explicitTimeoutsApplyToEverythingInAnyOrder() {
    String expected = "call 60000, socket 60000, fail fast 60000, check 0";
    FailoverConfig.Builder explicit = builder().callTimeout(MINUTE).socketTimeout(MINUTE);
    assertThat(timeouts(explicit)).isEqualTo(expected);
    assertThat(timeouts(explicit.commandTimeout(MINUTE))).isEqualTo(expected);
    assertThat(timeouts(explicit.commandTimeout(Duration.ofSeconds(1)))).isEqualTo(expected);
  }

  @Test
  void itEndsTheWaitOfARetriedWriteEvenIfItIsTwoSeconds() {
    FailoverConfig config =
        builder().retryWrites(true).commandTimeout(Duration.ofSeconds(2)).build();
    assertThat(config.writesOutlastSocketTimeout()).isFalse();
  }
}
