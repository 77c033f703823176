package io.github.jedisfailover.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.SettingUri;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.ConnectionPoolConfig;

/** The values of the preset {@code standard}, and the settings that take precedence over them. */
@NullMarked
class StandardPresetTest {
  @Test
  void thePresetAndTheNodesAreACompleteConfiguration() {
    NamedSettings named = named("preset=standard");

    FailoverConfig client = named.build();
    assertThat(client.hasPreset(Preset.STANDARD)).isTrue();
    assertThat(client.sharedConnections()).isEqualTo(SharedConnections.ALL);
    assertThat(client.sharedWriteLimit()).hasValue(200);
    assertThat(sizes(client)).isEqualTo("32 32 0");
    assertThat(client.toBuilder().build().hasPreset(Preset.STANDARD)).isTrue();
    MonitorConfig monitor = named.monitor().orElseThrow();
    assertThat(monitor.election()).isEqualTo(ElectionMode.NODES);
    assertThat(monitor.unreachableAfter()).hasValue(Duration.ofSeconds(3));
    assertThat(monitor.downAfter()).hasSeconds(30);
  }

  @ParameterizedTest
  @CsvSource({
    "election=nodes, 8 8 0",
    "election=nodes&pool.maxTotal=20, 20 8 0",
    "election=nodes&preset=fastFailover, 8 8 0",
    "election=nodes&preset=readHeavy, 64 64 0"
  })
  void withoutThePresetNoDefaultChanges(String query, String sizes) {
    NamedSettings named = named(query);

    FailoverConfig client = named.build();
    assertThat(client.hasPreset(Preset.STANDARD)).isFalse();
    assertThat(client.sharedConnections()).isEqualTo(SharedConnections.OFF);
    assertThat(client.sharedWriteLimit()).isEmpty();
    assertThat(sizes(client)).isEqualTo(sizes);
    assertThat(named.monitor().orElseThrow().unreachableAfter()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "pool.maxTotal=8, 8 8 0",
    "pool.maxTotal=100, 100 100 0",
    "pool.maxIdle=4, 32 4 0",
    "pool.maxTotal=100&pool.maxIdle=8, 100 8 0",
    "pool.minIdle=4, 32 32 4",
    "pool.minIdle=50, 50 50 50",
    "pool.testOnBorrow=true, 32 32 0"
  })
  void aNamedPoolSizeWinsInEitherOrder(String query, String sizes) {
    assertThat(Stream.of(named(query, "preset=standard"), named("preset=standard", query)))
        .allSatisfy(named -> assertThat(sizes(named.build())).isEqualTo(sizes));
  }

  @Test
  void settersWinInEitherOrder() {
    Consumer<FailoverConfig.Builder> preset = b -> b.preset(Preset.STANDARD);
    Consumer<FailoverConfig.Builder> own =
        b ->
            b.poolConfig(new ConnectionPoolConfig())
                .sharedConnections(SharedConnections.OFF)
                .sharedWriteLimit(7);

    assertThat(Stream.of(preset.andThen(own), own.andThen(preset)))
        .allSatisfy(
            calls -> {
              FailoverConfig.Builder builder = FailoverConfig.builder().nodes("a");
              calls.accept(builder);
              FailoverConfig client = builder.build();
              assertThat(sizes(client)).isEqualTo("8 8 0");
              assertThat(client.sharedConnections()).isEqualTo(SharedConnections.OFF);
              assertThat(client.sharedWriteLimit()).hasValue(7);
            });
  }

  @Test
  void aCopyOfTheDefaultsTakesThePreset() {
    FailoverConfig plain = FailoverConfig.builder().nodes("a").build();

    FailoverConfig copy = plain.toBuilder().preset(Preset.STANDARD).build();

    assertThat(copy.sharedConnections()).isEqualTo(SharedConnections.ALL);
    assertThat(sizes(copy)).isEqualTo("32 32 0");
    assertThat(sizes(plain)).isEqualTo("8 8 0");
  }

  @Test
  void monitorSettingsWinInEitherOrder() {
    String own = "unreachableAfter=5s&mayLead=false";
    assertThat(Stream.of(named(own, "preset=standard"), named("preset=standard", own)))
        .map(named -> named.monitor().orElseThrow())
        .allSatisfy(
            monitor -> {
              assertThat(monitor.election()).isEqualTo(ElectionMode.NODES);
              assertThat(monitor.unreachableAfter()).hasValue(Duration.ofSeconds(5));
              assertThat(monitor.mayLead()).isFalse();
            });
  }

  @Test
  void anotherPresetAddsItsValuesInEitherOrder() {
    assertThat(
            Stream.of(
                named("preset=readHeavy", "preset=standard"),
                named("preset=standard", "preset=readHeavy")))
        .allSatisfy(
            named -> {
              assertThat(sizes(named.build())).isEqualTo("64 64 0");
              assertThat(named.monitor().orElseThrow().election()).isEqualTo(ElectionMode.NODES);
              assertThat(named.monitor().orElseThrow().downAfter()).hasSeconds(5);
            });
  }

  @Test
  void votersGetNoUnreachableAfter() {
    assertThat(
            Stream.of(
                named("preset=standard", "monitors=m").monitor().orElseThrow(),
                named("monitors=m", "preset=standard").monitor().orElseThrow(),
                MonitorConfig.builder().preset(Preset.STANDARD).voters("m").build(),
                MonitorConfig.builder().voters("m").preset(Preset.STANDARD).build()))
        .allSatisfy(
            monitor -> {
              assertThat(monitor.election()).isEqualTo(ElectionMode.VOTERS);
              assertThat(monitor.unreachableAfter()).isEmpty();
            });
  }

  @ParameterizedTest
  @CsvSource({"sentinels=s", "staticNodes=true"})
  void aModeWithoutMonitorGetsOnlyTheClientsValues(String mode) {
    NamedSettings named = named("preset=standard");
    assertThat(named.monitor()).isPresent();

    named.add(SettingUri.parse("redis+failover://a?" + mode));

    assertThat(named.monitor()).isEmpty();
    assertThat(named.build().sharedConnections()).isEqualTo(SharedConnections.ALL);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          listen=auto                     | monitors (in Java, voters) must be set when listen is set. Without them, the preset
          election=voters                 | monitors must be set when election is set
          election=nodes&monitors=m       | monitors (in Java, voters) must not be set when election is nodes
          sentinels=s&downAfter=5s        | monitors must be set when downAfter is set, unless election is nodes
          sentinels=s&unreachableAfter=5s | unreachableAfter must not be set unless election is nodes
          monitors=m&mayLead=false        | mayLead must not be false unless election is nodes
          """)
  void contradictionsAreRejected(String query, String message) {
    assertThatThrownBy(() -> named("preset=standard", query).monitor())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(message);
  }

  @Test
  void theWriteLimitIsShownButNotLive() {
    assertThat(NamedSettings.shown(named("pool.maxTotal=20").build()))
        .contains("sharedWriteLimit 20");
    assertThat(NamedSettings.shown(named("sharedWriteLimit=1").build()))
        .contains("sharedWriteLimit 1");
    assertThatThrownBy(() -> NamedSettings.live("sharedWriteLimit"))
        .hasMessageContaining("must be set before the client starts");
    assertThatThrownBy(() -> FailoverConfig.builder().sharedWriteLimit(0))
        .hasMessageStartingWith("sharedWriteLimit must be");
  }

  /** Each query stands for one call of a builder. */
  private static NamedSettings named(String... queries) {
    NamedSettings named = new NamedSettings(FailoverConfig.builder());
    for (String query : queries) {
      Map<String, String> settings = SettingUri.parse("redis+failover://a,b,c?" + query);
      named.add(settings);
    }
    return named;
  }

  /** Returns maxTotal, maxIdle and minIdle. */
  private static String sizes(FailoverConfig client) {
    return "%d %d %d"
        .formatted(
            client.poolConfig().getMaxTotal(),
            client.poolConfig().getMaxIdle(),
            client.poolConfig().getMinIdle());
  }
}
