package io.github.jedisfailover.acceptance.safety;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.LocalVoter;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.TlsAccess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;

/** The servers and the application use different addresses for the same nodes. */
class SeveralNamesIT {
  private static final String SECOND_NETWORK = "127.0.1.1";

  @TempDir Path directory;

  @Test
  void aSecondNetworkDoesNotCreateDuplicateNodes() {
    try (RedisServers servers = RedisServers.open()) {
      String[] both = {
        "--bind", "127.0.0.1", SECOND_NETWORK, "--replica-announce-ip", SECOND_NETWORK
      };
      RedisNode master = servers.start(both);
      RedisGroup group = new RedisGroup(List.of(master, servers.start(both), servers.start(both)));
      replicate(group, master, SECOND_NETWORK);
      try (LocalMonitors monitors = LocalMonitors.start(servers, group, Stage.DOWN_AFTER)) {
        failOverAndRejoin(monitors, group, master, List.of(group.addresses()));
      }
    }
  }

  /**
   * The certificate covers only the host name, and the servers know each other by IP address. A
   * monitor learns of an unresponsive master only from the replicas.
   */
  @ParameterizedTest(name = "the master is silent when a voter starts: {0}")
  @ValueSource(booleans = {false, true})
  void tlsServersAreIdentifiedByTheHostNameInTheirCertificate(boolean silent) {
    String missing = TlsAccess.missing();
    assumeTrue(missing.isEmpty(), missing);
    Access byName = TlsAccess.create(directory, "dns:localhost");
    try (RedisServers servers = RedisServers.open(dialling("localhost", byName))) {
      RedisNode master = servers.start();
      RedisGroup group = new RedisGroup(List.of(master, servers.start(), servers.start()));
      replicate(group, master, "127.0.0.1");
      List<NodeAddress> names =
          Arrays.stream(group.addresses())
              .map(a -> new NodeAddress("localhost", a.port()))
              .toList();
      FailoverConfig config =
          FailoverConfig.builder()
              .masterName(LocalMonitors.NAME)
              .nodes(names.toArray(NodeAddress[]::new))
              .clientConfig(byName.client().build())
              .build();
      try (LocalMonitors monitors =
          LocalMonitors.builder(servers).downAfter(Stage.DOWN_AFTER).start()) {
        if (silent) {
          master.freeze();
        }
        LocalVoter first = monitors.voters().get(0);
        first.watch(config);
        await().until(() -> first.view(LocalMonitors.NAME).current().master().isPresent());
        master.thaw();
        monitors.voters().stream().skip(1).forEach(voter -> voter.watch(config));
        failOverAndRejoin(monitors, group, master, names);
      }
    }
  }

  private static void replicate(RedisGroup group, RedisNode master, String host) {
    group.nodes().stream()
        .filter(node -> node != master)
        .forEach(node -> node.command("REPLICAOF", host, "" + master.port()));
  }

  /** Makes the test's own commands connect to the given host. */
  private static Access dialling(String host, Access access) {
    return new Access() {
      @Override
      public List<String> serverArguments(NodeAddress address) {
        return access.serverArguments(address);
      }

      @Override
      public DefaultJedisClientConfig.Builder client() {
        return access.client().hostAndPortMapper(node -> new HostAndPort(host, node.getPort()));
      }
    };
  }

  private static void failOverAndRejoin(
      LocalMonitors monitors, RedisGroup group, RedisNode master, List<NodeAddress> names) {
    awaitHealthy(monitors, names);
    master.kill();
    RedisNode next = group.awaitMasterOtherThan(master);
    master.start();
    awaitHealthy(monitors, names);
    assertThat(group.masters()).containsExactly(next);
    assertThat(next.info("replication")).containsEntry("connected_slaves", "2");
  }

  private static void awaitHealthy(LocalMonitors monitors, List<NodeAddress> names) {
    await()
        .untilAsserted(
            () ->
                assertThat(monitors.voters())
                    .allSatisfy(
                        voter -> assertHealthy(voter.view(LocalMonitors.NAME).current(), names)));
  }

  private static void assertHealthy(TopologySnapshot seen, List<NodeAddress> names) {
    assertThat(seen.nodes())
        .extracting(NodeView::address)
        .containsExactlyInAnyOrderElementsOf(names);
    assertThat(seen.master()).isPresent();
    assertThat(seen.replicas()).allMatch(NodeView::fitForReads);
  }
}
