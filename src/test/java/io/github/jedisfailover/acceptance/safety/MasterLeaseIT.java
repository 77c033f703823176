package io.github.jedisfailover.acceptance.safety;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.acceptance.fixture.VoterJvms;
import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.base.runtime.EventDispatcher;
import io.github.jedisfailover.internal.client.SourceChoices;
import io.github.jedisfailover.internal.monitor.store.FirstState;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.Partition;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.MonitorProcess;
import io.github.jedisfailover.testsupport.RealSentinel;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.MasterLease;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** The lease of a client that is partitioned with the old master expires before a promotion. */
class MasterLeaseIT {
  private static final int OUR_GROUP_ID = 0; // Partitions require root.
  private static final int SENTINEL_GROUP_ID = 41_101;

  /** A topology source and its event dispatcher. */
  private static final class Client implements AutoCloseable {
    private final EventDispatcher events = new EventDispatcher("lease", List.of());
    private final TopologySource source;

    Client(RedisGroup group, MonitorConfig voters) {
      FailoverConfig config =
          FailoverConfig.builder()
              .masterName(LocalMonitors.NAME)
              .clientName("lease")
              .nodes(group.addresses())
              .build();
      source = SourceChoices.monitored(config, voters, events, FailoverMetrics.NONE);
      source.start(snapshot -> {});
    }

    MasterLease awaitLease() {
      MasterLease lease = source.lease();
      await("a lease").until(() -> lease.leftNanos() > 0);
      return lease;
    }

    @Override
    public void close() {
      source.close();
      events.close();
    }
  }

  /** Waits for a promotion and checks that the lease has expired when the promotion is observed. */
  private static void assertExpiresBeforePromotion(MasterLease lease, RedisGroup group) {
    List<RedisNode> replicas = group.replicas();
    long end = Long.MIN_VALUE;
    boolean promoted = false;
    long limit = System.nanoTime() + Waits.DEFAULT.toNanos();
    while (!promoted) {
      long now = System.nanoTime();
      assertThat(now).as("no failover: %s", group.describe()).isLessThan(limit);
      long left = lease.leftNanos();
      end = left > 0 ? now + left : end;
      promoted = replicas.stream().anyMatch(r -> "master".equals(r.role()));
    }
    assertThat(end).as("the end of the lease").isLessThan(System.nanoTime());
    assertThat(lease.leftNanos()).isNotPositive();
  }

  @Test
  void theLeaseOfAnObserverExpiresBeforeAPromotion() {
    String missing = Partition.missingForGroups();
    assumeTrue(missing.isEmpty(), missing);
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      try (VoterJvms voters = VoterJvms.start(servers, group, true, List.of());
          Partition partition = Partition.open()) {
        NodeAddress[] addresses =
            voters.all().stream().map(MonitorProcess::address).toArray(NodeAddress[]::new);
        try (Client client = new Client(group, MonitorConfig.builder().voters(addresses).build())) {
          MasterLease lease = client.awaitLease();
          for (MonitorProcess voter : voters.all()) {
            partition.between(OUR_GROUP_ID, voter.address());
            partition.between(voter.groupId(), group.master().address());
          }
          assertExpiresBeforePromotion(lease, group);
          partition.heal();
          client.awaitLease();
        }
      }
    }
  }

  /** One monitor runs in the client's JVM. The other two are on the other side of the partition. */
  @Test
  void theLeaseOfAVotingClientExpiresBeforeAPromotion() {
    String missing = Partition.missingForGroups();
    assumeTrue(missing.isEmpty(), missing);
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      try (VoterJvms voters = VoterJvms.start(servers, group, true, List.of());
          Partition partition = Partition.open()) {
        MonitorProcess ours = voters.get(0);
        List<MonitorProcess> others = List.of(voters.get(1), voters.get(2));
        ours.end();
        Path directory = servers.scratch("own");
        FirstState.store(directory);
        MonitorConfig config =
            MonitorConfig.builder()
                .voters(
                    voters.all().stream().map(MonitorProcess::address).toArray(NodeAddress[]::new))
                .listen(ours.address())
                .downAfter(Duration.ofSeconds(1))
                .stateDirectory(directory)
                .build();
        try (Client client = new Client(group, config)) {
          MasterLease lease = client.awaitLease();
          RedisNode old = group.master();
          for (MonitorProcess other : others) {
            partition.between(OUR_GROUP_ID, other.address());
            partition.between(other.groupId(), old.address());
            partition.between(other.groupId(), ours.address());
          }
          assertExpiresBeforePromotion(lease, group);
        }
      }
    }
  }

  @Test
  void aLeaseFromRedisSentinelsExpiresBeforeAPromotion() throws IOException {
    String missing = Partition.missingForGroups();
    assumeTrue(missing.isEmpty(), missing);
    assumeTrue(RealSentinel.version().isPresent(), "redis-sentinel is not installed");
    List<RealSentinel> sentinels = new ArrayList<>();
    try (RedisServers servers = RedisServers.open();
        Partition partition = Partition.open()) {
      RedisGroup group = servers.group(2);
      for (int i = 0; i < 3; i++) {
        sentinels.add(sentinel(servers, group.master(), SENTINEL_GROUP_ID + i));
      }
      await("they know each other and the replicas")
          .until(() -> sentinels.stream().allMatch(MasterLeaseIT::knowsAll));
      NodeAddress[] addresses =
          sentinels.stream().map(RealSentinel::address).toArray(NodeAddress[]::new);
      try (Client client = new Client(group, MonitorConfig.builder().voters(addresses).build())) {
        MasterLease lease = client.awaitLease();
        for (int i = 0; i < 3; i++) {
          partition.between(OUR_GROUP_ID, addresses[i]);
          partition.between(SENTINEL_GROUP_ID + i, group.master().address());
        }
        assertExpiresBeforePromotion(lease, group);
      }
    } finally {
      sentinels.forEach(RealSentinel::close);
    }
  }

  private static RealSentinel sentinel(RedisServers servers, RedisNode master, int groupId)
      throws IOException {
    int port = servers.ports().any(RedisServers.LOOPBACK);
    Path directory = servers.scratch("sentinel-" + port);
    Path file = directory.resolve("sentinel.conf");
    String group = "sentinel %s " + LocalMonitors.NAME + " ";
    Files.writeString(
        file,
        String.join(
            "\n",
            "port " + port,
            "bind 127.0.0.1",
            "dir " + directory,
            group.formatted("monitor") + "127.0.0.1 " + master.port() + " 2",
            group.formatted("down-after-milliseconds") + "1000",
            group.formatted("failover-timeout") + "5000",
            ""));
    return RealSentinel.startAs(groupId, file, port);
  }

  private static boolean knowsAll(RealSentinel sentinel) {
    return sentinel.master(LocalMonitors.NAME, "num-slaves").equals("2")
        && sentinel.master(LocalMonitors.NAME, "num-other-sentinels").equals("2");
  }

  @Test
  void theLeaseStaysValidWhileTheGroupIsHealthy() {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(1);
      // downAfter is long because a pause of the test machine would also let the lease expire.
      try (LocalMonitors monitors = LocalMonitors.start(servers, group, Duration.ofSeconds(5));
          Client client = new Client(group, monitors.observer())) {
        MasterLease lease = client.awaitLease();
        ExecutorService writers = Executors.newFixedThreadPool(4);
        AtomicBoolean over = new AtomicBoolean();
        NodeAddress address = group.master().address();
        for (int i = 0; i < 4; i++) {
          writers.execute(
              () -> {
                try (Jedis master = new Jedis(address.host(), address.port(), 10_000)) {
                  while (!over.get()) {
                    master.incr("n");
                    LockSupport.parkNanos(1_000_000);
                  }
                }
              });
        }
        try {
          assertThat(Stage.holds(Duration.ofSeconds(30), () -> lease.leftNanos() > 0)).isTrue();
        } finally {
          over.set(true);
          writers.shutdown();
        }
      }
    }
  }
}
