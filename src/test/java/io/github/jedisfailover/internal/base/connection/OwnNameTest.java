package io.github.jedisfailover.internal.base.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;

class OwnNameTest {
  private static final InetAddress NETWORK = ip("10.0.0.1");
  private static final Map<String, String> HOSTS =
      Map.of(
          "own",
          "127.0.1.1",
          "alias",
          "127.0.1.1",
          "localhost",
          "127.0.1.1",
          "127.0.1.1",
          "127.0.1.1",
          "tunnel",
          "127.0.0.1",
          "box",
          "127.0.0.1",
          "box.example",
          "127.0.0.1",
          "interface",
          "10.0.0.1",
          "remote",
          "10.0.0.2");

  private static InetAddress ip(String text) {
    return new InetSocketAddress(text, 1).getAddress();
  }

  private static List<InetAddress> lookUp(String host) {
    return Stream.ofNullable(HOSTS.get(host)).map(OwnNameTest::ip).toList();
  }

  @ParameterizedTest
  @CsvSource({"box, true", "box.example, true", "tunnel, false"})
  void aNameIsNotTheOwnNameBecauseItSharesLocalhostsAddress(String host, boolean own) {
    OwnName box = new OwnName("box", OwnNameTest::lookUp, server -> Optional.of(NETWORK));

    assertThat(box.networkAddresses(host, lookUp(host), List.of(new NodeAddress("remote", 1))))
        .hasSize(own ? 1 : 0);
  }

  @ParameterizedTest(name = "{0} beside {1}: {2}")
  @CsvSource({
    "own, remote, true",
    "alias, unknown remote, true",
    "localhost, remote, false",
    "127.0.1.1, remote, false",
    "tunnel, remote, false",
    "interface, remote, false",
    "own, alias tunnel interface unknown, false"
  })
  void onlyTheOwnNameBesideARemoteNodeIsCorrected(String host, String others, boolean corrected) {
    OwnName own =
        new OwnName(
            "own",
            OwnNameTest::lookUp,
            server -> Optional.of(NETWORK).filter(any -> !NETWORK.equals(server.getAddress())));
    List<NodeAddress> nodes =
        Stream.of((host + " " + others).split(" ")).map(name -> new NodeAddress(name, 1)).toList();

    assertThat(own.networkAddresses(host, lookUp(host), nodes))
        .isEqualTo(corrected ? List.of(NETWORK) : List.of());
  }

  @Test
  void aConfirmationEndsWithItsSearch() throws IOException {
    InetAddress own = InetAddress.getByName("127.0.0.1");
    HostAndPort server = new HostAndPort("127.0.1.1", 1);
    BriefTalks first = search();
    BriefTalks second = search();
    OwnName.confirm(first, new NodeAddress("127.0.1.1", 1), own);
    OwnName.confirm(second, new NodeAddress("127.0.1.1", 1), own);

    OwnName.forget(first);
    assertThat(OwnName.addresses(server)).containsExactly(own);
    OwnName.forget(second);
    assertThat(OwnName.addresses(server)).containsExactly(InetAddress.getByName("127.0.1.1"));
  }

  @Test
  void aSearchThatHasBeenClosedConfirmsNothing() throws IOException {
    BriefTalks search = search();
    search.close();

    OwnName.confirm(search, new NodeAddress("127.0.1.1", 2), ip("127.0.0.1"));

    assertThat(OwnName.addresses(new HostAndPort("127.0.1.1", 2))).containsExactly(ip("127.0.1.1"));
  }

  private static BriefTalks search() {
    return new BriefTalks(DefaultJedisClientConfig.builder().build());
  }
}
