package io.github.jedisfailover.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.internal.base.settings.ClientDraft;
import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.SettingUri;
import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class SentinelPortSettingsTest {
  private static final String URI = "redis+failover://127.0.0.1:1?";

  @Test
  void thePortIsOffByDefault() {
    assertThat(MonitorConfig.builder().build().sentinelPort()).isEmpty();
  }

  @Test
  void aUriSetsThePortAndItsPeers() {
    NamedSettings named = new NamedSettings(new ClientDraft());
    named.add(SettingUri.parse(URI + "sentinelPort.listen=0.0.0.0&sentinelPort.peers=a,[::1]:7"));
    MonitorConfig config = named.monitor().orElseThrow();

    assertThat(config.sentinelPort()).contains(new NodeAddress("0.0.0.0", 26_379));
    assertThat(config.sentinelPortPeers())
        .containsExactly(new NodeAddress("a", 26_379), new NodeAddress("::1", 7));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sentinelPort.listen=localhost&staticNodes=true     | sentinelPort.listen must not be set unless election is nodes
          sentinelPort.listen=localhost&monitors=127.0.0.1:2 | sentinelPort.listen must not be set unless election is nodes
          sentinelPort.peers=a                               | sentinelPort.listen must be set when sentinelPort.peers is set
          sentinelPort.listen=26379                          | sentinelPort.listen must be one address as host[:port]
          sentinelPort.listen=a:1,b:1                        | sentinelPort.listen must be one address as host[:port]
          sentinelPort.peers=a,a:26379                       | sentinelPort.peers must be different addresses
          listener.maxClients=5                              | listener must not be set when election is nodes, unless sentinelPort.listen
          """)
  void aWrongSettingIsNamed(String query, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> RedisFailoverClient.builder().uri(URI + query).build())
        .withMessageStartingWith(message);
  }

  @Test
  void theClientsBuilderChecksTheAddresses() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> RedisFailoverClient.builder().sentinelPort("localhost", "a", "a"))
        .withMessageStartingWith("sentinelPort.peers must be different addresses");
  }
}
