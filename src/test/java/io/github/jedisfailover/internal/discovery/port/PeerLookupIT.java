package io.github.jedisfailover.internal.discovery.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Configs;
import io.github.jedisfailover.testsupport.RealSentinel;
import io.github.jedisfailover.testsupport.RealSentinels;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** Which masters a port takes from its peers. */
@NullMarked
class PeerLookupIT {
  private final RedisServers servers = RedisServers.open();
  private final List<SentinelPort> ports = new ArrayList<>();

  @AfterEach
  void stop() {
    ports.forEach(SentinelPort::close);
    servers.close();
  }

  @Test
  void anotherMasterIsPassedOnOnlyFromALaterEpoch() {
    RedisNode former = servers.start();
    RedisNode promoted = servers.start();
    Port peer = open(List.of());
    Port port = open(List.of(peer.address()));
    peer.follow(former, 1);
    port.follow(promoted, 2);
    peer.assertNames(former);

    promoted.kill();
    port.assertWaits();

    peer.follow(former, 3);
    port.assertNames(former);
  }

  @Test
  void aSentinelDoesNotVouchForARestartedMaster() {
    assumeTrue(RealSentinel.version().isPresent(), "skipped: no redis-sentinel installed");
    RedisGroup group = servers.group(1);
    RedisNode master = group.master();
    try (RealSentinels sentinels = RealSentinels.start(servers, group, "", Waits.DEFAULT)) {
      Port port = open(sentinels.addresses());
      port.follow(master, 0);
      port.assertNames(master);

      master.kill();
      master.start();

      port.assertWaits();
    }
  }

  /** A load balancer chooses a port for each connection, and may choose the one that asks. */
  @Test
  void aPeerWithoutAMasterGetsANewConnection() {
    Port peer = open(List.of());
    Port port = open(List.of(peer.address()));
    try (Jedis watcher = new Jedis(peer.address().host(), peer.address().port(), 0)) {
      await()
          .untilAsserted(
              () -> {
                port.assertWaits();
                assertThat(watcher.info("stats"))
                    .containsPattern("total_connections_received:([3-9]|\\d\\d)");
              });
    }
  }

  private Port open(List<NodeAddress> peers) {
    NodeAddress address = freeAddress();
    ResolvedConfig group = Configs.of(freeAddress());
    ManualSource source = new ManualSource();
    SentinelPort port =
        SentinelPort.open(
            () -> group,
            MonitorConfig.builder()
                .sentinelPort(address.toString())
                .sentinelPortPeers(peers.stream().map(NodeAddress::toString).toArray(String[]::new))
                .build(),
            source);
    ports.add(port);
    return new Port(address, source, port);
  }

  private NodeAddress freeAddress() {
    return new NodeAddress(RedisServers.LOOPBACK, servers.ports().any(RedisServers.LOOPBACK));
  }

  private record Port(NodeAddress address, ManualSource source, SentinelPort server) {
    void follow(RedisNode master, long epoch) {
      source.process = MasterProcess.of(master.info("server").get("run_id"));
      server.follow(
          new TopologySnapshot(
              new TopologySnapshot.Version(epoch, 1), List.of(NodeView.master(master.address()))));
    }

    void assertNames(RedisNode master) {
      assertThat(lookUp(0)).contains("" + master.port());
    }

    void assertWaits() {
      assertThatThrownBy(() -> lookUp(1_000)).hasCauseInstanceOf(SocketTimeoutException.class);
    }

    private List<String> lookUp(int timeoutMillis) {
      try (Jedis sentinel = new Jedis(address.host(), address.port(), timeoutMillis)) {
        return sentinel.sentinelGetMasterAddrByName("mymaster");
      }
    }
  }
}
