package io.github.jedisfailover.internal.base.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.jedisfailover.config.Preset;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.DefaultJedisClientConfig;

/** Covers the settings of retried writes, and which socket timeouts a write outlasts. */
class RetryWritesSettingsTest {
  private final ClientDraft builder = new ClientDraft();
  private final NamedSettings named = new NamedSettings(builder);

  @ParameterizedTest
  @EnumSource
  void noPresetTurnsRetriesOff(Preset preset) {
    named.preset(preset);

    assertThat(named.build().retryWrites()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "retryWrites=true, true",
    "connectionTimeout=1s&callTimeout=5s, true",
    "retryWrites=false, false",
    "socketTimeout=2s, false",
    "socket-timeout=3s, false",
    "preset=fastFailover, false"
  })
  void writesOutlastOnlyTheDefaultTimeout(String query, boolean outlasts) {
    named.add(SettingUri.parse("redis+failover://127.0.0.1?" + query));
    ResolvedConfig config = named.build();

    assertThat(config.writesOutlastSocketTimeout()).isEqualTo(outlasts);
    assertThat(
            config
                .with(d -> NamedSettings.change(d, "callTimeout", "9s"))
                .writesOutlastSocketTimeout())
        .as("after a change at run time")
        .isEqualTo(outlasts);
  }

  @ParameterizedTest
  @CsvSource({"2000, true", "0, false", "1999, false", "2001, false"})
  void twoSecondsInAClientConfigCountAsTheDefault(int millis, boolean outlasts) {
    builder.clientConfig(DefaultJedisClientConfig.builder().socketTimeoutMillis(millis).build());

    assertThat(builder.resolve().writesOutlastSocketTimeout()).isEqualTo(outlasts);
  }

  @Test
  void aNamedTimeoutOverridesALaterClientConfig() {
    named.add(Map.of("socketTimeout", "2s"));
    builder.clientConfig(DefaultJedisClientConfig.builder().socketTimeoutMillis(7).build());

    assertThat(named.build().clientConfig().getSocketTimeoutMillis()).isEqualTo(2_000);
    assertThat(named.build().writesOutlastSocketTimeout()).isFalse();
  }

  @Test
  void theTimeoutSetterKeepsTheOtherConnectionSettings() {
    builder.clientConfig(DefaultJedisClientConfig.builder().database(3).timeoutMillis(7).build());
    ResolvedConfig config = builder.socketTimeout(Duration.ofSeconds(2)).resolve();

    assertThat(config.clientConfig().getSocketTimeoutMillis()).isEqualTo(2_000);
    assertThat(config.clientConfig().getConnectionTimeoutMillis()).isEqualTo(7);
    assertThat(config.clientConfig().getDatabase()).isEqualTo(3);
    assertThat(config.writesOutlastSocketTimeout()).isFalse();
  }

  @Test
  void thePrefixMayHaveTheColonOfAnAclPattern() {
    named.add(Map.of("retryWritesKeyPrefix", "shop:sent-"));

    assertThat(named.build().retryWritesKeyPrefix()).isEqualTo("shop:sent-");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a b", "a\nb", "a,b", "café"})
  void anInvalidPrefixIsRejected(String prefix) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> named.add(Map.of("retryWritesKeyPrefix", prefix)))
        .withMessageStartingWith("retryWritesKeyPrefix must be 1..128 printable ASCII characters");
  }

  @ParameterizedTest
  @ValueSource(strings = {"retryWrites", "retryWritesKeyPrefix"})
  void theSettingsCannotChangeAtRunTime(String name) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> NamedSettings.live(name))
        .withMessageStartingWith(name + " must be set before the client starts");
  }
}
