package io.github.jedisfailover.acceptance.observers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.event.FailoverEvent;
import io.github.jedisfailover.event.FailoverListener;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.RealSentinel;
import io.github.jedisfailover.testsupport.StaleVoter;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;

/**
 * Two Redis Sentinels, and a third one that keeps announcing the old master: it moves Jedis' own
 * client back, and this one never.
 */
class LyingSentinelIT {
  private static final int ANNOUNCEMENTS = 50;

  /** Once with the epoch of a Sentinel that lags behind, once with one that beats all others. */
  @Test
  void oneOfThreeMovesNothing() throws IOException {
    assumeTrue(RealSentinel.version().isPresent(), "redis-sentinel is not installed");
    List<RealSentinel> real = new ArrayList<>();
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      RedisNode old = group.master();
      real.add(start(servers, old));
      real.add(start(servers, old));
      await("they know each other and the replicas")
          .until(
              () ->
                  real.stream()
                      .allMatch(
                          s -> sees(s, "num-slaves", 2) && sees(s, "num-other-sentinels", 1)));
      try (Deceived low = new Deceived(real, old, 0);
          Deceived high = new Deceived(real, old, 1_000)) {
        real.get(0).command("SENTINEL", "FAILOVER", LocalMonitors.NAME);
        // For some more seconds the old one goes on as a master: the liar is right about that.
        await("the others tell the new master")
            .until(() -> real.stream().noneMatch(s -> sees(s, "port", old.port())));
        RedisNode now =
            group.nodes().stream()
                .filter(n -> sees(real.get(0), "port", n.port()))
                .findFirst()
                .orElseThrow();
        low.lieAbout(now);
        high.lieAbout(now);
        low.assertStayedAt(now);
        high.assertStayedAt(now);
      }
    } finally {
      real.forEach(RealSentinel::close);
    }
  }

  /** Two clients, ours and Jedis' own, that listen to two good Sentinels and to a liar. */
  private static final class Deceived implements AutoCloseable {
    private final List<NodeAddress> masters = new CopyOnWriteArrayList<>();
    private final RedisNode old;
    private final String key;
    private final StaleVoter liar;
    private final RedisFailoverClient ours;
    private final RedisSentinelClient jedis;
    private int known;
    private int asked;

    Deceived(List<RealSentinel> real, RedisNode old, long epoch) {
      this.old = old;
      this.key = "writes-" + epoch;
      this.liar = new StaleVoter(LocalMonitors.NAME, old.address(), epoch);
      List<NodeAddress> three =
          List.of(real.get(0).address(), real.get(1).address(), liar.address());
      this.ours = ours(three, masters);
      this.jedis = jedis(three);
      assertThat(ours.set("k", "before")).isEqualTo("OK");
    }

    void lieAbout(RedisNode now) {
      await("ours follows")
          .until(() -> Stage.knows(ours.topology(), now) && ours.set("k", "after").equals("OK"));
      known = masters.size();
      for (int i = 0; i < ANNOUNCEMENTS; i++) {
        liar.announce();
        assertThat(ours.incr(key)).isEqualTo(i + 1);
      }
      HostAndPort liarsMaster = new HostAndPort(old.address().host(), old.address().port());
      await("Jedis' own client is moved back")
          .until(
              () -> {
                liar.announce();
                return jedis.getCurrentMaster().equals(liarsMaster);
              });
      asked = liar.questions();
    }

    void assertStayedAt(RedisNode now) {
      await("ours has asked the liar again")
          .until(
              () -> {
                liar.announce();
                ours.incr("more");
                return liar.questions() > asked;
              });
      assertThat(masters.subList(known, masters.size()))
          .as("masters after the failover")
          .allMatch(now.address()::equals);
      assertThat(Stage.knows(ours.topology(), now)).isTrue();
      assertThat(now.command("GET", key)).isEqualTo("" + ANNOUNCEMENTS);
    }

    @Override
    public void close() {
      jedis.close();
      ours.close();
      liar.close();
    }
  }

  /** A client that starts while one of them lies. */
  @Test
  void oneOfThreeKeepsNobodyFromStarting() throws IOException {
    assumeTrue(RealSentinel.version().isPresent(), "redis-sentinel is not installed");
    List<RealSentinel> real = new ArrayList<>();
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(1);
      RedisNode master = group.master();
      NodeAddress replica = group.replicas().get(0).address();
      try (StaleVoter liar = new StaleVoter(LocalMonitors.NAME, replica, 1_000)) {
        real.add(start(servers, master));
        real.add(start(servers, master));
        List<NodeAddress> three =
            List.of(liar.address(), real.get(0).address(), real.get(1).address());
        try (RedisFailoverClient ours = ours(three, new ArrayList<>())) {
          assertThat(ours.set("k", "v")).isEqualTo("OK");
          assertThat(Stage.knows(ours.topology(), master)).isTrue();
        }
      } finally {
        real.forEach(RealSentinel::close);
      }
    }
  }

  private static RedisFailoverClient ours(List<NodeAddress> three, List<NodeAddress> masters) {
    return RedisFailoverClient.builder()
        .masterName(LocalMonitors.NAME)
        .sentinels(three.toArray(NodeAddress[]::new))
        .readFrom(ReadFrom.MASTER)
        .listener(
            new FailoverListener() {
              @Override
              public void onTopologyChanged(FailoverEvent.TopologyChanged event) {
                event.after().master().ifPresent(m -> masters.add(m.address()));
              }
            })
        .build();
  }

  private static RedisSentinelClient jedis(List<NodeAddress> three) {
    Set<HostAndPort> sentinels =
        three.stream().map(a -> new HostAndPort(a.host(), a.port())).collect(Collectors.toSet());
    return RedisSentinelClient.builder()
        .masterName(LocalMonitors.NAME)
        .sentinels(sentinels)
        .build();
  }

  private static RealSentinel start(RedisServers servers, RedisNode master) throws IOException {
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
    return RealSentinel.start(file, port);
  }

  private static boolean sees(RealSentinel sentinel, String field, int number) {
    return sentinel.master(LocalMonitors.NAME, field).equals("" + number);
  }
}
