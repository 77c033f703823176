package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.RealSentinel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A Sentinel from before the migration starts together with the former master. */
class ForgottenSentinelIT {
  private final ElectionStage stage = new ElectionStage(2);
  private final RedisGroup group = stage.group();

  @AfterEach
  void close() {
    stage.close();
  }

  private RealSentinel startSentinel(RedisNode master, int epoch) throws IOException {
    int port = stage.servers().ports().any(RedisServers.LOOPBACK);
    Path file = stage.servers().scratch("sentinel-" + port).resolve("sentinel.conf");
    List<String> lines = new ArrayList<>(List.of("port " + port, "bind 127.0.0.1"));
    lines.add(line("monitor", master) + " 2");
    lines.add("sentinel config-epoch " + LocalMonitors.NAME + " " + epoch);
    lines.add("sentinel current-epoch " + epoch);
    group.nodes().stream()
        .filter(node -> node != master)
        .forEach(node -> lines.add(line("known-replica", node)));
    Files.write(file, lines);
    return RealSentinel.startBy(stage.servers().binary().path(), file, port);
  }

  private static String line(String option, RedisNode node) {
    return "sentinel %s %s %s %d"
        .formatted(option, LocalMonitors.NAME, node.address().host(), node.port());
  }

  private static void awaitReport(RedisFailoverClient client, RealSentinel sentinel) {
    String port = ":" + sentinel.address().port();
    eventually()
        .untilAsserted(
            () ->
                assertThat(client.health().reasons())
                    .anyMatch(r -> r.contains("Outdated") && r.contains(port)));
  }

  /** Returns the new master, which has a linked replica and a write that the former one lacks. */
  private RedisNode failOver(RedisFailoverClient client, RedisNode former) {
    assumeTrue(RealSentinel.find().isPresent(), "needs redis-sentinel");
    stage.awaitHealthy(client);
    former.kill();
    RedisNode master = group.awaitMasterOtherThan(former);
    eventually().until(() -> Stage.knows(client.topology(), master));
    eventually()
        .until(() -> master.info("replication").getOrDefault("slave0", "").contains("online"));
    client.set("written", "after the failover");
    return master;
  }

  @Test
  void theGroupKeepsItsWritesAndReportsTheSentinel() throws IOException {
    RedisNode former = group.master();
    RedisNode master;
    try (RedisFailoverClient client = stage.builder().build()) {
      master = failOver(client, former);
    }

    RedisFailoverClient first;
    RedisFailoverClient second;
    try (RealSentinel sentinel = startSentinel(former, 0)) {
      eventually().until(() -> master.calls("publish") > 0);
      former.start(); // No client runs, so the Sentinel sees it as a master.
      eventually().until(() -> !sentinel.master(LocalMonitors.NAME, "runid").isEmpty());
      first = stage.client();
      second = stage.client();
      for (RedisFailoverClient client : List.of(first, second)) {
        awaitReport(client, sentinel);
        assertThat(Stage.knows(client.topology(), master)).isTrue();
      }
      eventually().until(() -> former.isReplicaOf(master.address()));

      // The Sentinel reads the real master again before it learns of the demotion.
      eventually().until(() -> sentinel.log().contains("+convert-to-slave"));
      second.set("written later", "after the conversion");
    }
    stage.awaitHealthy(first, second);
    assertThat(second.mget("written", "written later"))
        .containsExactly("after the failover", "after the conversion");
  }

  @Test
  @NeedsRedis7("a master's replication ID from its snapshot")
  void aFormerMasterThatStartsFromAReplicasSnapshotIsNotTakenForASuccessor() throws IOException {
    assumeTrue(RealSentinel.find().isPresent(), "needs redis-sentinel");
    RedisNode former = group.master();
    RedisFailoverClient client = stage.client(Map.of("copies", "1"));
    stage.awaitHealthy(client);
    client.switchover();
    stage.awaitHealthy(client);
    RedisNode master = group.master();
    client.set("replicated", "before the snapshot");
    group.awaitReplicated();
    former.command("SAVE");
    former.kill();
    client.durable().set("written", "after the snapshot");

    try (RealSentinel sentinel = startSentinel(former, 1)) {
      eventually().until(() -> client.dump().contains("node election: suspended"));
      former.start("--replicaof", "no", "one");
      awaitReport(client, sentinel);
      eventually().until(() -> former.isReplicaOf(master.address()));

      client.set("k", "on every replica");
      assertThat(group.nodes())
          .as("Sentinels that reach their quorum may promote any replica")
          .allSatisfy(node -> assertThat(node.command("GET", "k")).isEqualTo("on every replica"));
    }
    stage.awaitHealthy(client);
    assertThat(client.durable().getDel("written")).isEqualTo("after the snapshot");
  }
}
