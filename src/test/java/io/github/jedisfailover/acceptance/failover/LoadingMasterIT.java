package io.github.jedisfailover.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Snapshots;
import io.github.jedisfailover.topology.NodeView;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restarted master takes longer to load its data than its callers can wait. */
@NeedsRedis7("loading-process-events-interval-bytes")
class LoadingMasterIT {
  private static final int KEYS = 300;
  private static final String MICROS_PER_KEY = "200000";
  private static final List<String> ANSWERS_AFTER_EACH_KEY =
      List.of("--loading-process-events-interval-bytes", "1024", "--rdbcompression", "no");
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final RedisServers servers = RedisServers.open();

  private RedisGroup group() {
    RedisNode master = servers.start(ANSWERS_AFTER_EACH_KEY.toArray(String[]::new));
    String[] replica = {"--replicaof", "127.0.0.1", Integer.toString(master.port())};
    RedisGroup group =
        new RedisGroup(List.of(master, servers.start(replica), servers.start(replica)));
    group.awaitInSync(master);
    return group;
  }

  private LocalMonitors monitors(RedisGroup group, Consumer<MonitorConfig.Builder> more) {
    return Readiness.await(
        group,
        LocalMonitors.builder(servers)
            .downAfter(Duration.ofSeconds(1))
            .settings((config, voter) -> more.accept(config))
            .start()
            .watch(LocalMonitors.NAME, group));
  }

  private static RedisFailoverClient.Builder client(RedisGroup group) {
    return RedisFailoverClient.builder()
        .masterName(LocalMonitors.NAME)
        .nodes(group.addresses())
        .readFrom(ReadFrom.REPLICA)
        .callTimeout(LIMIT);
  }

  private static void restartWithSlowLoading(RedisGroup group, RedisFailoverClient client) {
    for (int i = 0; i < KEYS; i++) {
      client.set("order:" + i, "paid".repeat(300));
    }
    group.awaitReplicated();
    RedisNode master = group.master();
    Snapshots.save(master);
    master.kill();
    CompletableFuture.runAsync(() -> master.start("--key-load-delay", MICROS_PER_KEY));
    await().until(() -> loads(master));
  }

  private static boolean loads(RedisNode node) {
    try {
      return "1".equals(node.info("persistence").get("loading"));
    } catch (RuntimeException e) {
      return false; // The server is not listening yet.
    }
  }

  @ParameterizedTest(name = "restartGrace: {0}")
  @ValueSource(strings = {"PT0S", "PT1H"})
  void theMasterIsReplacedWhileItIsStillLoading(Duration grace) {
    RedisGroup group = group();
    RedisNode old = group.master();
    try (servers;
        LocalMonitors monitors = monitors(group, config -> config.restartGrace(grace));
        RedisFailoverClient client = client(group).monitor(monitors.observer()).build()) {
      restartWithSlowLoading(group, client);
      assertThat(client.set("order:1", "sent")).isEqualTo("OK");
      assertThat(loads(old)).isTrue();
    }
  }

  @Test
  void replicasServeReadsWhileTheMasterIsLoading() {
    RedisGroup group = group();
    try (servers;
        LocalMonitors monitors =
            monitors(
                group,
                config -> config.masterRebootDownAfterPeriod(Duration.ZERO).restartGrace(LIMIT));
        RedisFailoverClient observer = client(group).monitor(monitors.observer()).build();
        RedisFailoverClient voter = client(group).monitor(monitors.first()).build()) {
      restartWithSlowLoading(group, observer);
      await()
          .during(Duration.ofSeconds(7)) // Observers poll every 4 to 6 s.
          .untilAsserted(
              () ->
                  assertThat(List.of(observer, voter))
                      .allSatisfy(LoadingMasterIT::assertTwoHealthyReplicas));
      assertThat(observer.get("order:1")).startsWith("paid");
      assertThat(loads(group.master())).isTrue();
    }
  }

  private static void assertTwoHealthyReplicas(RedisFailoverClient client) {
    assertThat(client.topology().current().replicas())
        .as(client::dump)
        .filteredOn(NodeView::fitForReads)
        .hasSize(2);
  }
}
