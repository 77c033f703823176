package io.github.jedisfailover.internal.base.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.jedisfailover.config.FailoverConfig;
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
  private final FailoverConfig.Builder builder = FailoverConfig.builder().nodes("127.0.0.1");
  private final NamedSettings named = new NamedSettings(builder);

  @ParameterizedTest
  @EnumSource
  void onlyTheRecommendedPresetRetriesWrites(Preset preset) {
    assertThat(builder.preset(preset).build().retryWrites())
        .isEqualTo(preset == Preset.RECOMMENDED);
  }

  @ParameterizedTest
  @CsvSource({
    "retryWrites=true, true",
    "retry-writes=true&preset=standard, true",
    "retryWrites=true&connectionTimeout=1s&callTimeout=5s, true",
    "retryWrites=false, false",
    "retryWrites=true&socketTimeout=2s, false",
    "retryWrites=true&socket-timeout=3s, false",
    "retryWrites=true&preset=fastFailover, false"
  })
  void writesOutlastOnlyTheDefaultTimeout(String query, boolean outlasts) {
    named.add(SettingUri.parse("redis+failover://127.0.0.1?" + query));
    FailoverConfig config = named.build();

    assertThat(config.writesOutlastSocketTimeout()).isEqualTo(outlasts);
    assertThat(new NamedSettings(config.toBuilder()).build().writesOutlastSocketTimeout())
        .as("a copy, as a change at run time makes it")
        .isEqualTo(outlasts);
  }

  @ParameterizedTest
  @CsvSource({"2000, true", "0, false", "1999, false", "2001, false"})
  void twoSecondsInAClientConfigCountAsTheDefault(int millis, boolean outlasts) {
    builder.clientConfig(DefaultJedisClientConfig.builder().socketTimeoutMillis(millis).build());

    assertThat(builder.retryWrites(true).build().writesOutlastSocketTimeout()).isEqualTo(outlasts);
  }

  @Test
  void aNamedTimeoutOverridesALaterClientConfig() {
    named.add(Map.of("retryWrites", "true", "socketTimeout", "2s"));
    builder.clientConfig(DefaultJedisClientConfig.builder().socketTimeoutMillis(7).build());

    assertThat(named.build().clientConfig().getSocketTimeoutMillis()).isEqualTo(2_000);
    assertThat(named.build().writesOutlastSocketTimeout()).isFalse();
  }

  @Test
  void theTimeoutSetterKeepsTheOtherConnectionSettings() {
    builder.clientConfig(DefaultJedisClientConfig.builder().database(3).timeoutMillis(7).build());
    FailoverConfig config = builder.socketTimeout(Duration.ofSeconds(2)).retryWrites(true).build();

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
