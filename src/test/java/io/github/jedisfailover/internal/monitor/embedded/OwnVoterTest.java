package io.github.jedisfailover.internal.monitor.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.config.ListenerConfig;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.topology.NodeAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how a host finds its own entry in the voter list from its addresses and host names. */
class OwnVoterTest {
  private static final String[] THREE = {"m1:26379", "m2:26379", "m3:26379"};

  /** The host 10.0.1.2, on which /etc/hosts has the usual line for its own name. */
  private static final HostNames M2 =
      new Names(
          List.of("127.0.0.1", "10.0.1.2", "fd00::2"),
          Map.of(
              "localhost", "127.0.0.1",
              "m1", "10.0.1.1",
              "m2", "127.0.1.1",
              "m3", "10.0.1.3",
              "both", "10.0.1.9,fd00::2"));

  private record Names(List<String> addresses, Map<String, String> hosts) implements HostNames {
    @Override
    public List<InetAddress> own() {
      return addresses.stream().map(Names::address).toList();
    }

    @Override
    public List<InetAddress> lookUp(String host) {
      if (host.matches("[0-9.]+|.*:.*")) {
        return List.of(address(host));
      }
      return hosts.containsKey(host)
          ? Arrays.stream(hosts.get(host).split(",")).map(Names::address).toList()
          : List.of();
    }

    private static InetAddress address(String numbers) {
      try {
        return InetAddress.getByName(numbers);
      } catch (UnknownHostException e) {
        throw new IllegalArgumentException(e);
      }
    }
  }

  private static MonitorConfig.Builder auto(String... voters) {
    return MonitorConfig.builder().voters(voters).listen("auto");
  }

  private static List<String> found(MonitorConfig.Builder config) {
    return OwnVoter.in(config.build(), M2).stream().map(v -> v.address().toString()).toList();
  }

  @Test
  void autoSelectsTheVoterWithAnAddressOfThisHost() {
    assertThat(found(auto("10.0.1.1:1", "10.0.1.2:1", "10.0.1.3:1"))).containsExactly("10.0.1.2:1");
    assertThat(found(auto(THREE))).containsExactly("m2:26379");
    assertThat(found(auto("m1:1", "both:1"))).containsExactly("both:1");
    assertThat(found(auto("m1:1", "[fd00::2]:1"))).containsExactly("[fd00::2]:1");
  }

  @Test
  void anExplicitListenAddressIsUsedAsGiven() {
    assertThat(found(auto(THREE).listen("m3:26379"))).containsExactly("m3:26379");
  }

  @Test
  void severalVotersOnOneHostGetSeparateStateDirectories() {
    Path state = Path.of("state");
    MonitorConfig one = auto(THREE).stateDirectory(state).build();
    assertThat(OwnVoter.in(one, M2))
        .extracting(OwnVoter::stateDirectory)
        .contains(Optional.of(state));

    MonitorConfig several =
        auto("localhost:1", "localhost:2", "m1:1").stateDirectory(state).build();
    assertThat(OwnVoter.in(several, M2))
        .containsExactly(
            new OwnVoter(
                new NodeAddress("localhost", 1), Optional.of(state.resolve("localhost-1"))),
            new OwnVoter(
                new NodeAddress("localhost", 2), Optional.of(state.resolve("localhost-2"))));
  }

  @Test
  void ifNoVoterMatchesTheErrorListsTheHostsAddressesAndTheMonitors() {
    MonitorConfig elsewhere = auto("m1:26379", "10.0.1.3:26379", "m9:26379").build();
    assertThatThrownBy(() -> OwnVoter.in(elsewhere, M2))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("listen must ")
        .hasMessageContaining("the addresses [10.0.1.2, fd00:0:0:0:0:0:0:2]")
        .hasMessageContaining(
            "the monitors are [m1:26379 (10.0.1.1), 10.0.1.3:26379, m9:26379 (unknown host)]");
  }

  @Test
  void aVoterWhoseHostNameResolvesToLoopbackListensOnAllInterfaces() {
    assertThat(hosts(auto(THREE).build())).containsExactly("0.0.0.0");
    assertThat(hosts(auto(THREE).listen("m2:26379").build())).containsExactly("0.0.0.0");
  }

  @Test
  void aVoterNormallyListensOnItsOwnAddressOrTheBindAddress() {
    assertThat(hosts(auto("10.0.1.2:1", "m1:1").build())).containsExactly("10.0.1.2");
    assertThat(hosts(auto("m2:1").build())).as("no other voter").containsExactly("m2");
    assertThat(hosts(auto("localhost:1", "m1:1").build())).containsExactly("localhost");
    ListenerConfig bound = ListenerConfig.builder().bind("10.0.1.2").build();
    assertThat(hosts(auto(THREE).listener(bound).build())).containsExactly("10.0.1.2");
  }

  private static List<String> hosts(MonitorConfig config) {
    return OwnVoter.in(config, M2).get(0).listenOn(config, M2);
  }
}
