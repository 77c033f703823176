package io.github.jedisfailover.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.settings.ClientDraft;
import io.github.jedisfailover.internal.base.settings.ClientSettings;
import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CommandTimeoutTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private static ClientDraft builder() {
    return new ClientDraft();
  }

  /** Copies the configuration first, as each change at runtime does. */
  private static String timeouts(ClientDraft builder) {
    ResolvedConfig config = builder.resolve().with(draft -> {});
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
  void aLaterValueReplacesBothTimeouts() {
    ClientDraft copy = builder().commandTimeout(MINUTE);
    assertThat(timeouts(copy.commandTimeout(Duration.ofSeconds(5))))
        .isEqualTo("call 5000, socket 5000, fail fast 5000, check 2000");
  }

  @Test
  void aPresetKeepsItsSocketTimeoutAlsoIfAnEarlierValueWasEqual() {
    ClientDraft preset = builder();
    new NamedSettings(preset).preset(Preset.FAST_FAILOVER);
    preset.commandTimeout(Duration.ofSeconds(1));
    assertThat(timeouts(preset.commandTimeout(MINUTE))).contains("socket 1000,", "check 0");
  }

  @Test
  void aCopiedClientConfigKeepsTheOriginOfItsSocketTimeout() {
    ResolvedConfig config = builder().commandTimeout(MINUTE).resolve();
    assertThat(timeouts(builder().clientConfig(config.clientConfig()).commandTimeout(MINUTE)))
        .isEqualTo(timeouts(builder().commandTimeout(MINUTE).clientConfig(config.clientConfig())))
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
    ClientDraft explicit = builder().set(ClientSettings.CALL_TIMEOUT, MINUTE).socketTimeout(MINUTE);
    assertThat(timeouts(explicit)).isEqualTo(expected);
    assertThat(timeouts(explicit.commandTimeout(MINUTE))).isEqualTo(expected);
    assertThat(timeouts(explicit.commandTimeout(Duration.ofSeconds(1)))).isEqualTo(expected);
  }

  @Test
  void itEndsTheWaitOfARetriedWriteEvenIfItIsTwoSeconds() {
    ResolvedConfig config = builder().commandTimeout(Duration.ofSeconds(2)).resolve();
    assertThat(config.writesOutlastSocketTimeout()).isFalse();
  }
}
