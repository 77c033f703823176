package io.github.jedisfailover.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.settings.ClientDraft;
import io.github.jedisfailover.internal.base.settings.ClientSettings;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyTimeoutTest {
  private final ClientDraft draft = new ClientDraft();

  @Test
  void onlyAWriteThatFailsFastHasALimitByDefault() {
    ResolvedConfig config = draft.resolve();

    assertThat(config.copyTimeout()).isEmpty();
    assertThat(config.shortCopyTimeout()).hasSeconds(1);
  }

  @ParameterizedTest
  @CsvSource({"200", "1000", "30000"})
  void anExplicitValueTakesPrecedence(long millis) {
    ResolvedConfig config =
        draft.set(ClientSettings.COPY_TIMEOUT, Duration.ofMillis(millis)).resolve();

    assertThat(config.copyTimeout()).contains(Duration.ofMillis(millis));
    assertThat(config.shortCopyTimeout()).hasMillis(millis);
  }
}
