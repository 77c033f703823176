package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.HandFedSource;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.SlowLink;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.UnifiedJedis;

/** Which node serves a view; each node has an address of its own. */
class ReadingViewsIT {
  private static RedisServers servers;
  private static RedisGroup group;
  private static RedisNode master;
  private static RedisNode one;
  private static RedisNode two;

  @BeforeAll
  static void startServers() {
    servers = RedisServers.open();
    group =
        servers.group(
            Stream.of("127.0.1.1", "127.0.2.1", "127.0.2.2")
                .map(host -> new NodeAddress(host, servers.ports().any(host)))
                .toArray(NodeAddress[]::new));
    master = group.nodes().get(0);
    one = group.nodes().get(1);
    two = group.nodes().get(2);
  }

  @AfterAll
  static void stopServers() {
    servers.close();
  }

  private static RedisFailoverClient client() {
    return RedisFailoverClient.builder()
        .nodes(group.addresses())
        .source(HandFedSource.of(master, one, two))
        .consistency(Consistency.EVENTUAL)
        .build();
  }

  /** Reads ten times and tells how many each node served: master, one, two. */
  private static List<Long> served(UnifiedJedis redis) {
    List<Long> before = gets();
    for (int i = 0; i < 10; i++) {
      redis.get("k");
    }
    List<Long> after = gets();
    return Stream.of(0, 1, 2).map(i -> after.get(i) - before.get(i)).toList();
  }

  private static List<Long> gets() {
    return Stream.of(master, one, two).map(n -> n.calls("get")).toList();
  }

  @Test
  void aViewReadsElsewhereOverTheSamePools() {
    try (RedisFailoverClient redis = client()) {
      assertThat(served(redis.reading(ReadFrom.MASTER))).containsExactly(10L, 0L, 0L);
      assertThat(served(redis)).containsExactly(0L, 5L, 5L);
      assertThat(served(redis.reading(ReadFrom.REPLICA))).containsExactly(0L, 5L, 5L);
      redis.reading(ReadFrom.MASTER).close();
      assertThat(redis.reading(ReadFrom.MASTER).set("k", "v")).isEqualTo("OK");
      redis.reading(ReadFrom.MASTER).get("k"); // The write's last command was its offset query.
      assertThat(connections(master)).as("one pooled and one shared connection").isBetween(1L, 2L);
    }
  }

  private static long connections(RedisNode node) {
    return node.command("CLIENT", "LIST", "TYPE", "normal")
        .toString()
        .lines()
        .filter(line -> line.contains(" cmd=get "))
        .count();
  }

  @Test
  void nodesOfTheSubnetComeFirst() {
    try (RedisFailoverClient redis = client()) {
      assertThat(served(redis.reading(ReadFrom.subnet("127.0.1.0/24"))))
          .containsExactly(10L, 0L, 0L);
      assertThat(served(redis.reading(ReadFrom.subnet("127.0.2.0/24"))))
          .containsExactly(0L, 5L, 5L);
      assertThat(served(redis.reading(ReadFrom.REPLICA.inSubnet("127.0.2.2/32"))))
          .containsExactly(0L, 0L, 10L);
      assertThat(served(redis.reading(ReadFrom.REPLICA.inSubnet("10.0.0.0/8"))))
          .as("none is near")
          .containsExactly(0L, 5L, 5L);
      ReadFrom zone = ReadFrom.zone("b", Map.of(one.address(), "a", two.address(), "b"));
      assertThat(served(redis.reading(zone))).containsExactly(0L, 0L, 10L);
    }
  }

  @Test
  void aRedisClientReadsElsewhereWithAnotherExecutor() {
    try (RedisFailover ha =
            RedisFailover.builder()
                .nodes(group.addresses())
                .source(HandFedSource.of(master, one, two))
                .build();
        RedisClient redis =
            RedisClient.builder()
                .clientConfig(ha.clientConfig())
                .connectionProvider(ha.connectionProvider())
                .commandExecutor(ha.commandExecutor(ReadFrom.MASTER))
                .build()) {
      assertThat(served(redis)).containsExactly(10L, 0L, 0L);
    }
  }

  @Test
  void theFastestNodeServesAndWhenItIsGoneTheNext() {
    try (SlowLink far = SlowLink.to(master, Duration.ofMillis(20));
        SlowLink near = SlowLink.to(one, Duration.ofMillis(8))) {
      HandFedSource source = new HandFedSource();
      List<NodeView> all =
          List.of(
              NodeView.master(far.address()),
              NodeView.replica(near.address()),
              NodeView.replica(two.address()));
      source.say(all);
      try (RedisFailoverClient redis =
          RedisFailoverClient.builder()
              .nodes(far.address())
              .source(source)
              .readFrom(ReadFrom.LOWEST_LATENCY)
              .build()) {
        await().until(() -> served(redis).equals(List.of(0L, 0L, 10L)));
        source.say(all.subList(0, 2));
        await().until(() -> served(redis).equals(List.of(0L, 10L, 0L)));
        near.delay(Duration.ofMillis(60));
        await().until(() -> served(redis).equals(List.of(10L, 0L, 0L)));
      }
    }
  }

  @Test
  void viewsAndSessionsAreCheapToMake() {
    try (RedisFailoverClient redis = client()) {
      ThreadMXBean threads = ManagementFactory.getThreadMXBean();
      long threadsBefore = threads.getTotalStartedThreadCount();
      long connectionsBefore = connectionsReceived();

      for (int i = 0; i < 1_000; i++) {
        redis.reading(ReadFrom.MASTER);
        redis.session();
      }

      // The margin covers this test's INFO calls and the client's own start in the background.
      assertThat(threads.getTotalStartedThreadCount() - threadsBefore).isLessThan(20);
      assertThat(connectionsReceived() - connectionsBefore).isLessThan(20);
    }
  }

  private static long connectionsReceived() {
    return group.nodes().stream()
        .mapToLong(node -> Long.parseLong(node.info("stats").get("total_connections_received")))
        .sum();
  }

  @Test
  void nothingIsProbedUntilSomebodyNeedsIt() {
    try (RedisFailoverClient redis = client()) {
      served(redis);
      served(redis.reading(ReadFrom.MASTER));
      assertThat(probes()).isZero();
      redis.reading(ReadFrom.REPLICA.within(Duration.ofSeconds(1))).get("k");
      await().until(() -> probes() == 3);
    }
    await().until(() -> probes() == 0);
  }

  private static long probes() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(t -> t.getName().contains("-probe-"))
        .count();
  }
}
