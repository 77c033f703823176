package io.github.jedisfailover.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeAddressTest {
  private static NodeAddress at(String host) {
    return new NodeAddress(host, 6379);
  }

  @Test
  void anIpv6AddressIsNormalized() {
    Map<String, List<String>> forms =
        Map.of(
            "::1", List.of("0:0:0:0:0:0:0:1", "0000::0001", "::0.0.0.1"),
            "::", List.of("0::0", "0:0:0:0:0:0:0:0"),
            "2001:db8::a:0:1", List.of("2001:DB8:0:0:0:A:0:1", "2001:db8::a:0.0.0.1"),
            "2001:db8::1:0:0:1", List.of("2001:db8:0:0:1:0:0:1", "2001:db8:0:0:1::1"),
            "2001:db8:0:1:1:1:1:1", List.of("2001:db8::1:1:1:1:1"),
            "1:2:3:4:5:6::", List.of("1:2:3:4:5:6:0:0"),
            "fe80::1%eth0", List.of("FE80:0::0:1%eth0"),
            "10.0.0.7", List.of("::ffff:10.0.0.7", "::ffff:a00:7"));
    forms.forEach(
        (text, others) -> {
          assertThat(at(text).host()).isEqualTo(text);
          assertThat(others).allSatisfy(other -> assertThat(at(other)).isEqualTo(at(text)));
        });
  }

  @Test
  void theJavaAndRedisFormsOfIpv6LoopbackAreEqual() throws UnknownHostException {
    assertThat(at(InetAddress.getByName("::1").getHostAddress())).isEqualTo(at("::1"));
  }

  @Test
  void aHostThatIsNotAValidIpv6AddressIsUnchanged() {
    List<String> hosts =
        List.of(
            "redis1",
            "a:b",
            ":::",
            "1::2::3",
            "::12345",
            "::1.2.3",
            "::1.2.3.256",
            "1:2:3:4:5:6:7:8:9",
            "1:2:3:4:5:6:7:8::",
            "1:2:3:4:5:6:7:1.2.3.4");
    assertThat(hosts).allSatisfy(host -> assertThat(at(host).host()).isEqualTo(host));
  }

  @Test
  void aUrlIsRejectedWithoutRevealingItsPassword() {
    for (String url : List.of("redis://10.0.0.1:7000", "rediss://user:secret@10.0.0.1:7000/0")) {
      assertThatThrownBy(() -> NodeAddress.parse(url))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("not a URL")
          .hasMessageNotContaining("secret");
    }
  }
}
