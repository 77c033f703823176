package io.github.jedisfailover.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.SettingUri;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The values of the preset {@code recommended}, and the settings that take precedence. */
class RecommendedPresetTest {
  private static final String PRESET = "preset=recommended";

  @Test
  void thePresetAndTheNodesAreACompleteConfiguration() {
    NamedSettings named = named(PRESET);

    assertThat(Stream.of(named.build(), named.build().toBuilder().build()))
        .allSatisfy(
            client -> {
              assertThat(client.hasPreset(Preset.RECOMMENDED)).isTrue();
              assertThat(client.sharedConnections()).isEqualTo(SharedConnections.ALL);
              assertThat(client.sharedWriteLimit()).hasValue(200);
              assertThat(client.poolConfig().getMaxTotal()).isEqualTo(32);
              assertThat(client.writesOutlastSocketTimeout()).isTrue();
              assertThat(times(client)).isEqualTo("true 15 10");
            });
    MonitorConfig monitor = named.monitor().orElseThrow();
    assertThat(monitor.election()).isEqualTo(ElectionMode.NODES);
    assertThat(monitor.unreachableAfter()).hasValue(Duration.ofSeconds(3));
    assertThat(monitor.hungAfter()).hasValue(Duration.ofSeconds(10));
    assertThat(monitor.downAfter()).hasSeconds(30);
    assertThat(monitor.masterRebootDownAfterPeriod()).hasSeconds(30);
  }

  @ParameterizedTest
  @CsvSource({
    "retryWrites=false, false 15 10, 10",
    "callTimeout=10s, true 10 10, 10",
    "callTimeout=20s, true 20 20, 10",
    "hungAfter=20s, true 15 10, 20",
    "downAfter=30s, true 15 10, 0",
    "downAfter=60s&hungAfter=6s, true 15 10, 6",
    "preset=standard, true 15 10, 10",
    "preset=fastFailover, true 5 5, 0",
    "monitors=m, true 15 10, 0"
  })
  void anotherSettingWinsInEitherOrder(String query, String times, long hungAfter) {
    assertThat(Stream.of(named(query, PRESET), named(PRESET, query)))
        .allSatisfy(
            named -> {
              assertThat(times(named.build())).isEqualTo(times);
              assertThat(named.monitor().orElseThrow().hungAfter().orElse(Duration.ZERO))
                  .hasSeconds(hungAfter);
            });
  }

  @ParameterizedTest
  @CsvSource({"60, true 60 10", "3, true 3 3"})
  void aCommandTimeoutWinsInEitherOrder(long seconds, String times) {
    Duration timeout = Duration.ofSeconds(seconds);

    assertThat(
            Stream.of(
                FailoverConfig.builder().commandTimeout(timeout).preset(Preset.RECOMMENDED),
                FailoverConfig.builder().preset(Preset.RECOMMENDED).commandTimeout(timeout)))
        .map(builder -> times(builder.nodes("a").build()))
        .containsOnly(times);
  }

  @Test
  void explicitRetryClassesEndTheContinuationOfPopsAlsoInACopy() {
    assertThat(named(PRESET).build().continuesSpringPops()).isTrue();
    assertThat(
            named("retry.repeats=read", PRESET).build().toBuilder().build().continuesSpringPops())
        .isFalse();
  }

  @Test
  void aCopyOfTheDefaultsTakesThePreset() {
    FailoverConfig plain = FailoverConfig.builder().nodes("a").build();

    assertThat(times(plain)).isEqualTo("false 10 10");
    assertThat(times(plain.toBuilder().preset(Preset.RECOMMENDED).build())).isEqualTo("true 15 10");
  }

  @ParameterizedTest
  @CsvSource({"sentinels=s", "staticNodes=true"})
  void aModeWithoutMonitorGetsOnlyTheClientsValues(String mode) {
    NamedSettings named = named(PRESET, mode);

    assertThat(named.monitor()).isEmpty();
    assertThat(times(named.build())).isEqualTo("true 15 10");
  }

  @ParameterizedTest
  @CsvSource({"election=nodes", "preset=standard"})
  void hungAfterIsUnsetWithoutThePreset(String query) {
    assertThat(named(query).monitor().orElseThrow().hungAfter()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "preset=recommended&hungAfter=5999ms, hungAfter must be at least 6 s",
    "preset=recommended&hungAfter=2h, hungAfter must be",
    "hungAfter=10s, hungAfter must not be set unless election is nodes",
    "hungAfter=10s&monitors=m, hungAfter must not be set unless election is nodes",
    "preset=recommended&hungAfter=10s&sentinels=s, hungAfter must not be set unless election is nodes"
  })
  void aWrongHungAfterIsRejected(String query, String message) {
    assertThatThrownBy(() -> named(query).monitor())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  private static NamedSettings named(String... queries) {
    NamedSettings named = new NamedSettings(FailoverConfig.builder());
    for (String query : queries) {
      named.add(SettingUri.parse("redis+failover://a,b,c?" + query));
    }
    return named;
  }

  /** Returns {@code retryWrites}, and the seconds of a call and of one that fails fast. */
  private static String times(FailoverConfig client) {
    return "%s %d %d"
        .formatted(
            client.retryWrites(),
            client.callTimeout().toSeconds(),
            client.failFastTimeout().toSeconds());
  }
}
