package io.github.jedisfailover.internal.discovery.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.topology.NodeAddress;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class ReportedAddressesTest {
  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1:6379", "127.0.1.1:6379", "localhost:6379", "[::1]:6379"})
  void onlyALocalCallerGetsALoopbackAddress(String text) {
    NodeAddress node = NodeAddress.parse(text);
    FailoverConfig group = FailoverConfig.builder().nodes(node).build();

    assertThat(ReportedAddresses.of(node, group, false)).contains(node);
    assertThat(ReportedAddresses.of(node, group, true)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.0.0.1:6379", "redis-0:6379"})
  void aRemoteCallerGetsAnyOtherAddressUnchanged(String text) {
    NodeAddress node = NodeAddress.parse(text);

    assertThat(ReportedAddresses.of(node, FailoverConfig.builder().nodes(node).build(), true))
        .contains(node);
  }
}
