package io.github.jedisfailover.acceptance.observers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.acceptance.fixture.Workload;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.exceptions.SwitchoverFailedException;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisBinary;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.RealSentinels;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The voters that an observer follows may all be Redis Sentinels. */
@Tag("client")
class SentinelObserverIT {
  /** Channels that observers listen to are none of them. */
  private static final String NO_EVENTS =
      "user default on nopass ~* resetchannels &__sentinel__:hello +@all";

  @Test
  void followsThemAndSaysWhatTheyCannot() throws IOException {
    withSentinels(RedisServers.open(), "", SentinelObserverIT::follow);
  }

  /** Which refuse in other words. */
  @Test
  void followsThoseOfRedis62() throws IOException {
    withSentinels(RedisServers.carried(), "", SentinelObserverIT::follow);
  }

  @Test
  void followsByQuestionsAloneWhereItMayNotListen() throws IOException {
    withSentinels(
        RedisServers.open(),
        NO_EVENTS,
        (group, observer) -> {
          RedisNode old = group.master();
          old.kill();
          awaitKnown(observer, group.awaitMasterOtherThan(old));
          assertThat(observer.set("k", "1")).isEqualTo("OK");
        });
  }

  /** With {@code REDIS_SERVER} naming Valkey 9 or later. */
  @Test
  void aSwitchoverLosesNothingWhereTheyCanCoordinateIt() throws IOException {
    try (RedisServers servers = RedisServers.open()) {
      RedisBinary server = servers.binary();
      boolean able =
          server.serverName().equals("Valkey")
              && Integer.parseInt(server.version().split("\\.")[0]) >= 9;
      assumeTrue(able, "needs Valkey 9, found " + server.serverName() + " " + server.version());
    }
    withSentinels(
        RedisServers.open(),
        "",
        (group, observer) -> {
          Set<String> confirmed = ConcurrentHashMap.newKeySet();
          Workload.Call push =
              (thread, turn) -> {
                observer.rpush("list", thread + "-" + turn);
                confirmed.add(thread + "-" + turn);
              };
          try (Workload load = Workload.start("push", 4, push)) {
            load.awaitMore(200);
            observer.switchover();
            load.awaitMore(200);
            assertThat(load.failures()).isEmpty();
          }
          List<String> kept = observer.reading(ReadFrom.MASTER).lrange("list", 0, -1);
          assertThat(kept).doesNotHaveDuplicates();
          kept.forEach(confirmed::remove);
          assertThat(confirmed).as("lost").isEmpty();
        });
  }

  @Test
  void writesAreFencedByThemOrAcknowledgedByAReplica() throws IOException {
    withSentinels(
        RedisServers.open(),
        "",
        (group, observer) -> {
          assertThat(observer.durable(Durability.FENCED).set("k", "fenced")).isEqualTo("OK");
          assertThat(observer.durable().set("k", "replicated")).isEqualTo("OK");
          assertThat(group.replicas()).anyMatch(r -> "replicated".equals(r.command("GET", "k")));
        });
  }

  private static void withSentinels(
      RedisServers all, String line, BiConsumer<RedisGroup, RedisFailoverClient> scenario)
      throws IOException {
    try (RedisServers servers = all) {
      RedisGroup group = servers.group(2);
      try (RealSentinels sentinels = RealSentinels.start(servers, group, line);
          RedisFailoverClient observer = observer(group, sentinels)) {
        scenario.accept(group, observer);
      }
    }
  }

  private static void follow(RedisGroup group, RedisFailoverClient observer) {
    RedisNode first = group.master();
    NodeAddress target = group.replicas().get(0).address();
    assertThatThrownBy(() -> observer.switchover(target))
        .isInstanceOf(SwitchoverFailedException.class)
        .hasMessageContaining("does not accept a target because it is a Redis Sentinel")
        .hasMessageContaining("switchover() without a target");

    observer.switchover();
    RedisNode second = group.awaitMasterOtherThan(first);
    assertThat(Stage.knows(observer.topology(), second)).isTrue();
    assertThat(observer.set("k", "1")).isEqualTo("OK");
    group.awaitInSync(second);
    group.awaitReplicated();

    second.kill();
    RedisNode third = group.awaitMasterOtherThan(second);
    awaitKnown(observer, third);
    assertThat(observer.set("k", "2")).isEqualTo("OK");
    assertThat(third.command("GET", "k")).isEqualTo("2");
  }

  private static void awaitKnown(RedisFailoverClient observer, RedisNode master) {
    await("the observer knows it").until(() -> Stage.knows(observer.topology(), master));
  }

  private static RedisFailoverClient observer(RedisGroup group, RealSentinels sentinels) {
    NodeAddress[] voters = sentinels.addresses().toArray(NodeAddress[]::new);
    return RedisFailoverClient.builder()
        .masterName(LocalMonitors.NAME)
        .clientName("observer")
        .nodes(group.addresses())
        .monitor(MonitorConfig.builder().voters(voters).build())
        .build();
  }
}
