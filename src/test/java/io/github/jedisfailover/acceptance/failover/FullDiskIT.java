package io.github.jedisfailover.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.exceptions.SwitchoverFailedException;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.topology.NodeView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.exceptions.JedisDataException;

/** Servers that cannot save their data reject writes and {@code PING}. */
class FullDiskIT {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final String OBSTACLE = "in the way";

  /** Returns the snapshot's path. A directory at this path makes saving fail, even for root. */
  private static Path snapshot(RedisNode node) {
    List<?> answer = (List<?>) node.command("CONFIG", "GET", "dir");
    return Path.of(String.valueOf(answer.get(1))).resolve("dump.rdb");
  }

  private static void fill(RedisNode node) throws IOException {
    Path snapshot = snapshot(node);
    Files.deleteIfExists(snapshot);
    Files.createDirectories(snapshot.resolve(OBSTACLE));
    node.command("CONFIG", "SET", "save", "3600 1");
    save(node, "err");
  }

  private static void makeRoom(RedisNode node) throws IOException {
    Files.delete(snapshot(node).resolve(OBSTACLE));
    Files.delete(snapshot(node));
    save(node, "ok");
  }

  private static void save(RedisNode node, String end) {
    node.command("BGSAVE");
    await().until(() -> end.equals(node.info("persistence").get("rdb_last_bgsave_status")));
  }

  private static long fitReplicas(Stage stage) {
    return stage.client().topology().current().replicas().stream()
        .filter(NodeView::fitForReads)
        .count();
  }

  private static RedisFailoverClient electingClient(RedisGroup group) {
    return RedisFailoverClient.builder()
        .nodes(group.addresses())
        .startTimeout(LIMIT)
        .callTimeout(LIMIT)
        .build();
  }

  @ParameterizedTest(name = "Redis 6.2: {0}")
  @ValueSource(booleans = {false, true})
  void aFailedSaveThatStopsNoWritesPermitsASwitchover(boolean redis6) throws IOException {
    try (RedisServers servers = redis6 ? RedisServers.carried() : RedisServers.open()) {
      RedisGroup group = servers.group(2);
      RedisNode full = group.replicas().get(0);
      full.command("CONFIG", "SET", "stop-writes-on-bgsave-error", "no");
      fill(full);
      try (RedisFailoverClient client = electingClient(group)) {
        client.switchover(full.address());

        assertThat(group.master()).isEqualTo(full);
        assertThat(client.set("order", "paid")).isEqualTo("OK");
      }
    }
  }

  @Test
  void aSwitchoverBetweenTwoNodesThatCannotSaveIsRefused() throws IOException {
    try (RedisServers servers = RedisServers.open()) {
      RedisGroup group = servers.group(2);
      RedisNode full = group.replicas().get(0);
      fill(full);
      fill(group.master());
      try (RedisFailoverClient client = electingClient(group)) {
        assertThatThrownBy(() -> client.switchover(full.address()))
            .hasMessageContaining("NOGOODSLAVE " + full.address() + " cannot save");
      }
    }
  }

  @ParameterizedTest(name = "Redis 6.2: {0}")
  @ValueSource(booleans = {false, true})
  void aSwitchoverToAReplicaIsRefusedUntilItCanSave(boolean redis6) throws IOException {
    try (RedisServers servers = redis6 ? RedisServers.carried() : RedisServers.open()) {
      RedisGroup group = servers.group(2);
      RedisNode full = group.replicas().get(0);
      fill(full);
      try (RedisFailoverClient client = electingClient(group)) {
        assertThatThrownBy(() -> client.switchover(full.address()))
            .isInstanceOf(SwitchoverFailedException.class)
            .hasMessageContaining("NOGOODSLAVE " + full.address() + " cannot save");
        assertThat(group.replicas()).contains(full);

        makeRoom(full); // A replica of Redis 7 would exit if it received a write before that.
        client.set("order", "paid");
        await()
            .ignoreException(SwitchoverFailedException.class)
            .untilAsserted(() -> client.switchover(full.address()));

        assertThat(group.master()).isEqualTo(full);
        assertThat(client.setGet("order", "sent")).isEqualTo("paid");
      }
    }
  }

  /** No replica could connect to it after its promotion, because it would reject their PING. */
  @Test
  void aPreferredReplicaOfRedis6ThatCannotSaveIsNotPromoted() throws IOException {
    try (RedisServers servers = RedisServers.carried()) {
      RedisGroup group = servers.group(2);
      RedisNode old = group.master();
      RedisNode full = group.replicas().get(0);
      RedisNode other = group.replicas().get(1);
      full.command("CONFIG", "SET", "replica-priority", "1");
      try (RedisFailoverClient client = electingClient(group)) {
        client.set("order", "paid");
        fill(full);
        group.awaitReplicated();

        old.kill();

        assertThat(group.awaitMasterOtherThan(old)).isEqualTo(other);
        await()
            .during(
                Duration.ofSeconds(
                    8)) // A switchover to the preferred replica would begin after 5 s.
            .until(() -> full.isInSyncWith(other.address()));
        assertThat(client.setGet("order", "sent")).isEqualTo("paid");
      }
    }
  }

  @Test
  void aMasterThatCannotSaveIsReplacedOnlyIfAReplicaCanSave() throws IOException {
    try (Stage stage = Stage.withShortDownAfter(2)) {
      stage.client().set("order", "paid");
      stage.group().awaitReplicated();
      for (RedisNode node : stage.group().nodes()) {
        fill(node);
      }
      await()
          .untilAsserted(
              () ->
                  assertThat(stage.client().health().reasons()).anyMatch(r -> r.contains("MISC")));
      assertThatThrownBy(() -> stage.client().set("order", "sent"))
          .isInstanceOf(JedisDataException.class)
          .hasMessageContaining("MISCONF");
      await()
          .during(Stage.DOWN_AFTER.multipliedBy(3))
          .until(() -> fitReplicas(stage) == 2 && stage.monitors().switches().isEmpty());
      assertThat(stage.client().get("order")).isEqualTo("paid");

      RedisNode old = stage.group().master();
      RedisNode next = stage.group().replicas().get(1);
      makeRoom(next);
      assertThat(stage.awaitClientLeft(old)).isEqualTo(next);
      // No replica can acknowledge a write, because the other nodes still cannot save.
      assertThat(stage.client().durable(Durability.ASYNC).set("order", "sent")).isEqualTo("OK");
    }
  }
}
