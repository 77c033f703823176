package io.github.jedisfailover.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.topology.NodeAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The setters for addresses accept comma-separated lists, as the named settings do. */
class AddressListsTest {
  @Test
  void listsAndSingleAddressesCanBeMixed() {
    FailoverConfig config = FailoverConfig.builder().nodes("a:7000, b,[::1]:7001 ", "c").build();

    assertThat(config.nodes())
        .map(NodeAddress::toString)
        .containsExactly("a:7000", "b:6379", "[::1]:7001", "c:6379");
  }

  @Test
  void listsOfMonitorsHaveTheSentinelPort() {
    MonitorConfig voters = MonitorConfig.builder().voters("a, b:1").build();
    MonitorConfig port =
        MonitorConfig.builder()
            .election(ElectionMode.NODES)
            .sentinelPort("a")
            .sentinelPortPeers("a, b:1")
            .build();

    assertThat(voters.voters()).map(NodeAddress::toString).containsExactly("a:26379", "b:1");
    assertThat(port.sentinelPortPeers()).isEqualTo(voters.voters());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ""                      | nodes must be a comma-separated list without empty entries, but entry 1 is empty
          a:1, b:1,               | nodes must be a comma-separated list without empty entries, but entry 3 is empty
          a:1, b:x                | nodes, entry 2: address must be host:port with a numeric port
          a:1 b:1                 | nodes, entry 1: address must be host:port
          a, a:6379               | nodes must be different addresses
          redis://u:se,cret@a:1   | nodes, entry 1: address must be host:port, not a URL
          a,,redis://u:secret@a:1 | nodes must be a comma-separated list without empty entries, but entry 2 is empty
          """)
  void anInvalidListIsRejectedWithoutItsPassword(String list, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> RedisFailoverClient.builder().nodes(list))
        .withMessageStartingWith(message)
        .withMessageNotContaining("cret");
  }

  @Test
  void theLimitsApplyToTheEntries() {
    String sixteen = "a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p";

    assertThatIllegalArgumentException()
        .isThrownBy(() -> RedisFailoverClient.builder().sentinels(sixteen))
        .withMessage("sentinels must be 1..15 addresses, was 16");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> MonitorConfig.builder().sentinelPortPeers(sixteen))
        .withMessageContainingAll("sentinelPort.peers", "was 16");
  }
}
