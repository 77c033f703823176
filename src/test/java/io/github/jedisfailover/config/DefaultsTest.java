package io.github.jedisfailover.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.internal.base.settings.ClientDraft;
import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.internal.base.settings.SettingUri;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.ConnectionPoolConfig;

/** Covers the defaults, the settings that take precedence over them, and the presets. */
class DefaultsTest {
  @ParameterizedTest
  @ValueSource(strings = {"database=0", "preset=recommended", "preset=standard", "election=nodes"})
  void theNodesAreACompleteConfiguration(String query) {
    NamedSettings named = named(query);

    ResolvedConfig client = named.build();
    assertThat(client.sharedConnections()).isEqualTo(SharedConnections.ALL);
    assertThat(client.sharedWriteLimit()).isEqualTo(200);
    assertThat(sizes(client)).isEqualTo("32 32 0");
    assertThat(client.writesOutlastSocketTimeout()).isTrue();
    assertThat(client.copyTimeout()).isEmpty();
    assertThat(times(client)).isEqualTo("true 15 10");
    assertThat(Stream.of(named.monitor().orElseThrow(), MonitorConfig.builder().build()))
        .allSatisfy(
            monitor -> {
              assertThat(monitor.election()).isEqualTo(ElectionMode.NODES);
              assertThat(detection(monitor)).isEqualTo("3 10 30");
              assertThat(monitor.masterRebootDownAfterPeriod()).hasSeconds(30);
            });
  }

  @Test
  void twoNodesWithoutAModeGetTheRemedies() {
    assertThatThrownBy(
            () -> RedisFailoverClient.builder().nodes("127.0.0.1:1, 127.0.0.1:2").build())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("nodes must have at least three addresses")
        .hasMessageContainingAll("Add a replica", "'monitors'", "'sentinels'", "'staticNodes'");
  }

  @ParameterizedTest
  @CsvSource({
    "retryWrites=false, false 15 10, 3 10 30",
    "callTimeout=10s, true 10 10, 3 10 30",
    "callTimeout=20s, true 20 20, 3 10 30",
    "hungAfter=20s, true 15 10, 3 20 30",
    "hungAfter=off, true 15 10, 3 0 30",
    "unreachableAfter=5s, true 15 10, 5 10 30",
    "unreachableAfter=OFF, true 15 10, 0 10 30",
    "unreachableAfter=false&hungAfter=false, true 15 10, 0 0 30",
    "downAfter=30s, true 15 10, 3 0 30",
    "downAfter=60s&hungAfter=6s, true 15 10, 3 6 60",
    "preset=fastFailover, true 5 5, 3 0 1",
    "preset=conservative, true 60 60, 3 0 30",
    "preset=readHeavy, true 15 10, 3 0 5",
    "monitors=m, true 15 10, 0 0 30",
    "monitors=m&hungAfter=off&unreachableAfter=off, true 15 10, 0 0 30"
  })
  void aSettingReplacesOnlyItsOwnDefault(String query, String times, String detection) {
    String empty = "preset=recommended";
    assertThat(Stream.of(named(query), named(query, empty), named(empty, query)))
        .allSatisfy(
            named -> {
              assertThat(times(named.build())).isEqualTo(times);
              assertThat(detection(named.monitor().orElseThrow())).isEqualTo(detection);
            });
  }

  @Test
  void theLastCallDecidesWhetherADetectionTimeIsOff() {
    String on = "unreachableAfter=4s&hungAfter=7s";
    String off = "unreachableAfter=off&hungAfter=off";

    assertThat(detection(named(on, off).monitor().orElseThrow())).isEqualTo("0 0 30");
    assertThat(detection(named(off, on).monitor().orElseThrow())).isEqualTo("4 7 30");
    assertThat(
            detection(MonitorConfig.builder().withoutUnreachableAfter().withoutHungAfter().build()))
        .isEqualTo("0 0 30");
  }

  @ParameterizedTest
  @CsvSource({"60, true 60 10", "3, true 3 3"})
  void aCommandTimeoutReplacesTheDefaultOfTheCallTimeout(long seconds, String times) {
    ClientDraft draft = new ClientDraft().commandTimeout(Duration.ofSeconds(seconds));

    assertThat(times(draft.resolve())).isEqualTo(times);
  }

  @Test
  void explicitRetryClassesEndTheContinuationOfPopsAlsoInACopy() {
    assertThat(named().build().continuesSpringPops()).isTrue();
    assertThat(named("retry.repeats=read").build().with(draft -> {}).continuesSpringPops())
        .isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "sentinels=s",
    "staticNodes=true",
    "sentinels=s&preset=readHeavy",
    "staticNodes=true&hungAfter=off&unreachableAfter=off"
  })
  void aModeWithoutMonitorGetsOnlyTheClientsValues(String mode) {
    NamedSettings named = named();
    assertThat(named.monitor()).isPresent();

    named.add(SettingUri.parse("redis+failover://a?" + mode));

    assertThat(named.monitor()).isEmpty();
    assertThat(times(named.build())).isEqualTo("true 15 10");
    assertThat(named.build().sharedConnections()).isEqualTo(SharedConnections.ALL);
  }

  @ParameterizedTest
  @CsvSource({
    "pool.maxTotal=8, 8 8 0",
    "pool.maxTotal=100, 100 100 0",
    "pool.maxIdle=4, 32 4 0",
    "pool.maxTotal=100&pool.maxIdle=8, 100 8 0",
    "pool.minIdle=4, 32 32 4",
    "pool.minIdle=50, 50 50 50",
    "pool.testOnBorrow=true, 32 32 0",
    "preset=readHeavy, 64 64 0"
  })
  void unsetPoolSizesFollowTheOthers(String query, String sizes) {
    assertThat(sizes(named(query).build())).isEqualTo(sizes);
  }

  @Test
  void aPoolConfigKeepsAllItsSizes() {
    assertThat(sizes(new ClientDraft().poolConfig(new ConnectionPoolConfig()).resolve()))
        .isEqualTo("8 8 0");
  }

  @ParameterizedTest
  @EnumSource
  void aPresetEqualsItsListOfSettings(Preset preset) {
    NamedSettings listed = named();
    preset.settings().forEach((name, value) -> listed.add(Map.of(name, value.toString())));
    NamedSettings named = named("preset=" + preset);

    assertThat(NamedSettings.shown(named.build())).isEqualTo(NamedSettings.shown(listed.build()));
    assertThat(
            Stream.of(
                named.monitor().orElseThrow(), MonitorConfig.builder().preset(preset).build()))
        .allSatisfy(
            monitor ->
                assertThat(monitor)
                    .usingRecursiveComparison()
                    .isEqualTo(listed.monitor().orElseThrow()));
  }

  @Test
  void aLaterSetterOverridesAPreset() {
    ClientDraft draft = new ClientDraft();
    NamedSettings named = new NamedSettings(draft);
    named.preset(Preset.FAST_FAILOVER);
    named.preset(Preset.READ_HEAVY);

    draft.socketTimeout(Duration.ofSeconds(7)).retry(RetryPolicy.DEFAULT);
    draft.poolConfig(new ConnectionPoolConfig());

    ResolvedConfig client = named.build();
    assertThat(client.clientConfig().getSocketTimeoutMillis()).isEqualTo(7_000);
    assertThat(client.clientConfig().getConnectionTimeoutMillis()).isEqualTo(500);
    assertThat(client.retry()).isEqualTo(RetryPolicy.DEFAULT);
    assertThat(sizes(client)).isEqualTo("8 8 0");
  }

  @Test
  void aResolvedConfigurationIgnoresLaterCallsOfItsBuilder() {
    NamedSettings named = named();
    ResolvedConfig first = named.build();

    named.add(Map.of("preset", "readHeavy", "callTimeout", "1s", "pool.minIdle", "3"));
    named.build();

    assertThat(Stream.of(first, first.with(draft -> {})))
        .map(client -> sizes(client) + " " + times(client))
        .containsOnly("32 32 0 true 15 10");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          listen=auto                     | monitors (in Java, voters) must be set when listen is set
          election=voters                 | monitors must be set when election is set
          election=nodes&monitors=m       | monitors (in Java, voters) must not be set when election is nodes
          sentinels=s&downAfter=5s        | monitors must be set when downAfter is set, unless election is nodes
          sentinels=s&unreachableAfter=5s | unreachableAfter must not be set unless election is nodes
          monitors=m&mayLead=false        | mayLead must not be false unless election is nodes
          hungAfter=5999ms                | hungAfter must be at least 6 s
          hungAfter=2h                    | hungAfter must be
          hungAfter=never                 | hungAfter must be a duration
          hungAfter=10s&monitors=m        | hungAfter must not be set unless election is nodes
          hungAfter=10s&sentinels=s       | hungAfter must not be set unless election is nodes
          sharedWriteLimit=0              | sharedWriteLimit must be
          """)
  void contradictionsAndWrongValuesAreRejected(String query, String message) {
    assertThatThrownBy(() -> named(query).monitor())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(message);
  }

  @Test
  void theWriteLimitIsShownButNotLive() {
    assertThat(NamedSettings.shown(named("sharedWriteLimit=1").build()))
        .contains("sharedWriteLimit 1");
    assertThatThrownBy(() -> NamedSettings.live("sharedWriteLimit"))
        .hasMessageContaining("must be set before the client starts");
  }

  /** Each query stands for one call of a builder. */
  private static NamedSettings named(String... queries) {
    NamedSettings named = new NamedSettings(new ClientDraft());
    named.add(Map.of("nodes", "a,b,c"));
    for (String query : queries) {
      named.add(SettingUri.parse("redis+failover://a,b,c?" + query));
    }
    return named;
  }

  /** Returns {@code retryWrites}, and the seconds of a call and of one that fails fast. */
  private static String times(ResolvedConfig client) {
    return "%s %d %d"
        .formatted(
            client.retryWrites(),
            client.callTimeout().toSeconds(),
            client.failFastTimeout().toSeconds());
  }

  /** Returns the seconds of unreachableAfter, hungAfter and downAfter, with 0 for off. */
  private static String detection(MonitorConfig monitor) {
    return "%d %d %d"
        .formatted(
            monitor.unreachableAfter().orElse(Duration.ZERO).toSeconds(),
            monitor.hungAfter().orElse(Duration.ZERO).toSeconds(),
            monitor.downAfter().toSeconds());
  }

  /** Returns maxTotal, maxIdle and minIdle. */
  private static String sizes(ResolvedConfig client) {
    return "%d %d %d"
        .formatted(
            client.poolConfig().getMaxTotal(),
            client.poolConfig().getMaxIdle(),
            client.poolConfig().getMinIdle());
  }
}
