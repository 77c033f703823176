package io.github.jedisfailover.acceptance.failover;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Snapshots;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * A restarted master stops answering for longer than downAfter, as when it loads a large key. The
 * replicas stay attached meanwhile only in a group without {@code copies}.
 */
@NeedsRedis7("loading-process-events-interval-bytes")
class RestartGraceIT {
  @Test
  void votersWait() {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = saveData(servers.group(2));
      try (LocalMonitors monitors =
          LocalMonitors.builder(servers)
              .downAfter(Duration.ofSeconds(1))
              .settings(
                  (config, voter) ->
                      config
                          .restartGrace(Duration.ofHours(1))
                          .masterRebootDownAfterPeriod(Duration.ZERO))
              .start()) {
        Readiness.await(group, monitors.watch(LocalMonitors.NAME, group));

        assertNoPromotionDuringStalledRestart(group);
      }
    }
  }

  @Test
  void theElectedLeaderWaits() {
    try (ElectionStage stage = new ElectionStage(2)) {
      saveData(stage.group());
      RedisFailoverClient client =
          stage.client(
              Map.of(
                  "durability",
                  "async",
                  "restartGrace",
                  "1h",
                  "masterRebootDownAfterPeriod",
                  "0ms"));
      stage.awaitHealthy(client);

      assertNoPromotionDuringStalledRestart(stage.group());
    }
  }

  private static RedisGroup saveData(RedisGroup group) {
    RedisNode master = group.master();
    master.command("CONFIG", "SET", "rdbcompression", "no");
    master.command("EVAL", "for i = 1, 5000 do redis.call('SETRANGE', i, 1024, 'x') end", "0");
    group.awaitReplicated();
    Snapshots.save(master);
    return group;
  }

  private static void assertNoPromotionDuringStalledRestart(RedisGroup group) {
    RedisNode master = group.master();
    master.kill();
    var start =
        CompletableFuture.runAsync(
            () ->
                master.start(
                    "--key-load-delay",
                    "20000",
                    "--loading-process-events-interval-bytes",
                    "1024"));
    eventually()
        .ignoreExceptions()
        .during(Duration.ofSeconds(2))
        .untilAsserted(() -> assertThat(master.info("persistence")).containsEntry("loading", "1"));
    assertThat(start).isNotCompletedExceptionally();
    assertThat(group.nodes()).filteredOn(node -> node.isReplicaOf(master.address())).hasSize(2);

    master.freeze();

    eventually()
        .during(Duration.ofSeconds(4))
        .untilAsserted(
            () ->
                assertThat(group.nodes())
                    .filteredOn(node -> !node.isFrozen())
                    .extracting(RedisNode::role)
                    .containsExactly("slave", "slave"));
  }
}
