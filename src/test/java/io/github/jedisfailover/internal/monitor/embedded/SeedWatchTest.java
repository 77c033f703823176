package io.github.jedisfailover.internal.monitor.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.internal.base.connection.OwnName;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.topology.NodeAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.SslOptions;

class SeedWatchTest {
  private static final String GROUP = "orders";

  private final Map<String, List<String>> nameServer =
      new HashMap<>(Map.of("redis1", List.of("10.0.0.1"), "redis2", List.of("10.0.0.2")));
  private final List<CoreInput> inputs = new ArrayList<>();
  private final SeedWatch watch = new SeedWatch(inputs::add);

  private SeedNames names(boolean tls) {
    FailoverConfig group =
        FailoverConfig.builder()
            .masterName(GROUP)
            .nodes("redis1:1", "redis2:1", "10.0.0.3:1")
            .clientConfig(
                DefaultJedisClientConfig.builder()
                    .sslOptions(tls ? SslOptions.defaults() : null)
                    .build())
            .build();
    return new SeedNames(
        group, new OwnName("redis1", this::lookUp, server -> Optional.of(ip("10.0.0.1"))));
  }

  private List<InetAddress> lookUp(String host) {
    return nameServer.getOrDefault(host, List.of()).stream().map(SeedWatchTest::ip).toList();
  }

  private static InetAddress ip(String text) {
    return new InetSocketAddress(text, 1).getAddress();
  }

  /**
   * @param names pairs of a host name and its address
   */
  private static CoreInput seeds(List<String> addresses, String... names) {
    Map<NodeAddress, NodeAddress> resolved = new HashMap<>();
    for (int i = 0; i < names.length; i += 2) {
      resolved.put(new NodeAddress(names[i], 1), new NodeAddress(names[i + 1], 1));
    }
    List<NodeAddress> seeds = addresses.stream().map(host -> new NodeAddress(host, 1)).toList();
    return new CoreInput.Seeds(GROUP, seeds, resolved);
  }

  private List<CoreInput> updates(SeedNames names) {
    inputs.clear();
    watch.resolve(GROUP, names);
    return List.copyOf(inputs);
  }

  @Test
  void aRemovedNameLosesItsAddressAndAnUnresolvedOneKeepsIt() {
    SeedNames names = names(false);
    updates(names);

    nameServer.clear();
    names.replace(List.of(new NodeAddress("redis2", 1)));
    updates(names);

    assertThat(names.found()).isEqualTo(Map.of("redis2", "10.0.0.2"));
  }

  @Test
  void aChangedAddressIsReportedOnce() {
    SeedNames names = names(false);
    assertThat(updates(names))
        .containsExactlyInAnyOrder(
            new CoreInput.HostResolved("redis1", "10.0.0.1"),
            new CoreInput.HostResolved("redis2", "10.0.0.2"),
            seeds(
                List.of("10.0.0.1", "10.0.0.2", "10.0.0.3"),
                "redis1",
                "10.0.0.1",
                "redis2",
                "10.0.0.2"));
    assertThat(updates(names)).isEmpty();
    nameServer.put("redis2", List.of("10.0.0.9"));
    assertThat(updates(names))
        .containsExactly(
            new CoreInput.HostResolved("redis2", "10.0.0.9"),
            seeds(
                List.of("10.0.0.1", "10.0.0.9", "10.0.0.3"),
                "redis1",
                "10.0.0.1",
                "redis2",
                "10.0.0.9"));
  }

  /** A pod's name may not resolve while the pod is down. */
  @Test
  void aNameThatStopsResolvingKeepsItsLastAddressAsASeed() {
    SeedNames names = names(false);
    updates(names);
    nameServer.remove("redis1");
    assertThat(updates(names))
        .containsExactly(seeds(List.of("10.0.0.1", "10.0.0.2", "10.0.0.3"), "redis2", "10.0.0.2"));
  }

  /** Name servers return multiple addresses in round-robin order. */
  @Test
  void aNameKeepsItsCurrentAddressIfDnsReturnsSeveral() {
    SeedNames names = names(false);
    updates(names);
    nameServer.put("redis1", List.of("10.0.0.7", "10.0.0.1"));
    assertThat(updates(names)).isEmpty();
  }

  @Test
  void anAddressThatReturnsToANameForSeveralServersIsASeedAgain() {
    SeedNames names = names(false);
    updates(names);
    nameServer.put("redis1", List.of("10.0.0.7"));
    assertThat(names.lookUp()).doesNotContain(new NodeAddress("10.0.0.1", 1));

    nameServer.put("redis1", List.of("10.0.0.1", "10.0.0.7"));

    assertThat(names.lookUp())
        .contains(new NodeAddress("10.0.0.1", 1), new NodeAddress("10.0.0.7", 1));
  }

  @Test
  void aNameTakesTheAddressThatHasAnsweredAndKeepsIt() {
    NodeAddress name = new NodeAddress("redis1", 1);
    nameServer.put("redis1", List.of("10.0.0.7", "10.0.0.1"));
    SeedNames names = names(false);
    updates(names);
    assertThat(names.unanswered()).containsExactly(name);

    names.answered(name, ip("10.0.0.1"));
    names.answered(name, ip("10.0.0.7"));

    assertThat(names.lookUp())
        .extracting(NodeAddress::host)
        .containsExactly("10.0.0.1", "10.0.0.2", "10.0.0.3");
    assertThat(names.unanswered()).isEmpty();
  }

  @Test
  void theOwnNameGetsItsNetworkAddressAndKeepsItWhileTheOtherNamesFail() {
    nameServer.clear();
    nameServer.put("redis1", List.of("127.0.1.1"));
    SeedNames names = names(false);
    updates(names);
    assertThat(names.found()).containsEntry("redis1", "127.0.1.1");

    nameServer.put("redis2", List.of("10.0.0.2"));
    updates(names);
    names.answered(new NodeAddress("redis1", 1), ip("10.0.0.1"));
    assertThat(names.lookUp()).extracting(NodeAddress::host).doesNotContain("127.0.1.1");

    nameServer.remove("redis2");
    updates(names);
    assertThat(names.found()).containsEntry("redis1", "10.0.0.1");
  }

  @Test
  void theOwnNameStaysOnLoopbackUntilTheNodeAtItsPortIsFoundElsewhere() {
    NodeAddress name = new NodeAddress("redis1", 1);
    nameServer.put("redis1", List.of("127.0.1.1"));
    SeedNames names = names(false);
    names.add(new NodeAddress("redis1", 9));
    assertThat(names.lookUp()).contains(new NodeAddress("127.0.1.1", 1));

    names.answered(name, ip("10.0.0.1"));

    assertThat(names.lookUp())
        .contains(new NodeAddress("10.0.0.1", 1), new NodeAddress("127.0.1.1", 9))
        .doesNotContain(new NodeAddress("10.0.0.1", 9));
  }

  @Test
  void withTlsSeedsKeepTheNamesOfTheirCertificates() {
    assertThat(updates(names(true)))
        .contains(new CoreInput.HostResolved("redis1", "10.0.0.1"))
        .contains(seeds(List.of("redis1", "redis2", "10.0.0.3")));
  }

  @Test
  void replacedSeedsAreReported() {
    SeedNames names = names(false);
    updates(names);
    names.replace(List.of(new NodeAddress("10.0.0.5", 1)));
    assertThat(updates(names)).containsExactly(seeds(List.of("10.0.0.5")));
  }
}
