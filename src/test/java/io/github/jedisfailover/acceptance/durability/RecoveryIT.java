package io.github.jedisfailover.acceptance.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.DurableStage;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.config.WhenUncertain;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.LogLines;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.exceptions.JedisException;

/** Failures after which no replica is known to have all acknowledged writes. */
class RecoveryIT {
  private static final String CHOICE = "No node is known to have all acknowledged writes";

  @ParameterizedTest
  @EnumSource(names = {"NODES", "VOTERS"})
  void theNewestSnapshotIsChosenAfterARestartOfAllNodes(ElectionMode mode) {
    try (DurableStage stage = new DurableStage(mode, 1);
        RedisFailoverClient client = stage.client("shop", Durability.REPLICATED);
        LogLines log = LogLines.from(Level.WARN)) {
      stage.group().nodes().forEach(node -> node.command("SAVE"));
      client.set("order", "paid");
      stage.group().master().command("SAVE");

      restart(stage.group().nodes());

      awaitWrite(client);
      assertThat(client.get("order")).isEqualTo("paid");
      assertThat(log.with(CHOICE)).isNotEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NODES", "VOTERS"})
  void theSurvivorIsPromotedOnceTheMasterAndAReplicaAreBack(ElectionMode mode) {
    try (DurableStage stage = new DurableStage(mode, 1);
        RedisFailoverClient client = stage.client("shop", Durability.REPLICATED)) {
      RedisGroup group = stage.group();
      client.set("order", "paid");
      group.awaitReplicated();
      RedisNode survivor = group.replicas().get(0);

      restart(List.of(group.master(), group.replicas().get(1)));

      awaitWrite(client);
      assertThat(survivor.role()).isEqualTo("master");
      assertThat(client.get("order")).isEqualTo("paid");
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NODES", "VOTERS"})
  void strictWaitsForTheOperatorAlthoughAllNodesAreBack(ElectionMode mode) {
    try (DurableStage stage =
            new DurableStage(mode, 1, WhenUncertain.STRICT, FailoverMetrics.NONE);
        LogLines log = LogLines.from(Level.WARN)) {
      stage.group().nodes().forEach(node -> node.command("SAVE"));

      restart(stage.group().nodes());

      await().until(() -> !log.with("because 'whenUncertain' is strict").isEmpty());
      assertThat(Stage.holds(Duration.ofSeconds(4), () -> stage.group().masters().isEmpty()))
          .isTrue();
    }
  }

  @Test
  void aNewMasterThatCrashesIsReplacedWhileAReplicaAwaitsItsSynchronization() {
    try (DurableStage stage = new DurableStage(ElectionMode.NODES, 1);
        RedisFailoverClient client = stage.client("shop", Durability.REPLICATED)) {
      RedisNode first = stage.group().master();
      RedisNode next = stage.group().replicas().get(0);
      RedisNode unlinked = stage.group().replicas().get(1);
      unlinked.command("CONFIG", "SET", "masterauth", "wrong");
      unlinked.command("CONFIG", "SET", "masteruser", "unknown");
      unlinked.command("CLIENT", "KILL", "TYPE", "master");
      client.set("order", "open");
      client.switchover(next.address());
      client.set("order", "paid");

      next.kill();

      await().until(() -> first.role().equals("master"));
      assertThat(first.command("GET", "order")).isEqualTo("paid");
    }
  }

  private static void restart(List<RedisNode> nodes) {
    nodes.forEach(RedisNode::kill);
    nodes.forEach(DurableStage::startAgain);
  }

  private static void awaitWrite(RedisFailoverClient client) {
    await()
        .ignoreExceptionsInstanceOf(JedisException.class)
        .until(() -> "OK".equals(client.set("probe", "1")));
  }
}
