package io.github.jedisfailover.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.MasterHistory;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.NamedGroup;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Starts nodes from the {@code redis.conf} files of the releases; see {@link ElectionWord#FILES}.
 */
class ElectionStateIT {
  private static final List<String> RECORDED =
      List.of("127.0.0.41:17001", "127.0.0.42:17002", "127.0.0.43:17003");

  @ParameterizedTest(name = "{0}, {2}")
  @CsvSource({
    "without-copies, 0, wait",
    "with-copies, 1, wait",
    "with-copies, 1, strict",
    "saved-replicas, 1, wait"
  })
  void aClientContinuesTheStoredGroup(String state, int copies, String whenUncertain)
      throws IOException {
    try (ElectionStage stage = new ElectionStage(2)) {
      List<RedisNode> nodes = stage.group().nodes();
      restartFrom(ElectionWord.FILES.resolve(state), nodes, new Moved(stage.servers()));
      RedisNode master = nodes.get(1);
      ElectionRecord stored = ElectionStage.record(master);

      RedisFailoverClient client =
          stage.client(
              Map.of("masterName", "orders", "copies", copies, "whenUncertain", whenUncertain));

      if (!whenUncertain.equals("strict")) {
        stage.awaitHealthy(client);
        client.set("key", "value");
        assertThat(stage.group().master().command("GET", "key")).isEqualTo("value");
      } else {
        // All nodes are empty, so only the stored state shows that durable writes may be missing.
        await()
            .untilAsserted(
                () ->
                    assertThat(client.health().reasons())
                        .anySatisfy(
                            reason ->
                                assertThat(reason)
                                    .contains(
                                        "settle",
                                        nodes.get(0).toString(),
                                        nodes.get(2).toString())));
      }
      for (RedisNode node : nodes) {
        ElectionRecord record =
            await().until(() -> ElectionStage.record(node), now -> now.term() > stored.term());
        assertThat(record.groupId()).isEqualTo(stored.groupId());
        assertThat(record.members()).isEqualTo(stored.members());
        assertThat(record.copies()).isEqualTo(copies);
        assertThat(record.group().configEpoch())
            .isGreaterThanOrEqualTo(stored.group().configEpoch());
        assertThat(ElectionStage.setting(node)).startsWith("ARM64-COW-BUG ");
      }
    }
  }

  /** The nodes of a {@link NamedGroup} restart without a master, so the client must promote one. */
  @Test
  void aClientContinuesTheStoredGroupWithHostNames() throws IOException {
    try (RedisServers servers = RedisServers.open()) {
      NamedGroup pods = new NamedGroup(servers);
      List<RedisNode> nodes = pods.group().nodes();
      RedisNode master = nodes.get(1);
      restartFrom("host-names", pods, servers);
      ElectionRecord stored = ElectionStage.record(master);

      try (VersionedClients clients = new VersionedClients(servers, pods, false)) {
        await().until(clients.start(Version.PRESENT)::status, "leader []"::equals);
        clients.awaitWrites();

        for (RedisNode node : nodes) {
          ElectionRecord record =
              await().until(() -> ElectionStage.record(node), now -> now.term() > stored.term());
          assertThat(record.groupId()).isEqualTo(stored.groupId());
          assertThat(record.members()).isEqualTo(stored.members());
          assertThat(record.group().nodes().names())
              .containsExactlyEntriesOf(stored.group().nodes().names())
              .isEqualTo(pods.addresses());
          assertThat(ElectionStage.setting(node)).startsWith("ARM64-COW-BUG ");
        }
      }
    }
  }

  @Test
  void aClientKeepsTheStoredLabelsAndThePause() throws IOException {
    try (RedisServers servers = RedisServers.open()) {
      NamedGroup pods = new NamedGroup(servers);
      List<RedisNode> nodes = pods.group().nodes();
      restartFrom("labels-and-pause", pods, servers);
      RedisNode master = nodes.get(1);
      master.promote(); // Its arguments override the file, in which it is the master.
      ElectionRecord stored = ElectionStage.record(master);

      try (VersionedClients clients = new VersionedClients(servers, pods, false)) {
        LoadProcess client = clients.start(Version.PRESENT);
        pods.group().awaitInSync(master);
        clients.awaitWrites();
        await().untilAsserted(() -> assertThat(client.status()).contains("leader", "paused"));

        for (RedisNode node : nodes) {
          await()
              .untilAsserted(
                  () -> {
                    ElectionRecord record = ElectionStage.record(node);
                    assertThat(record.term()).isGreaterThan(stored.term());
                    assertThat(record.groupId()).isEqualTo(stored.groupId());
                    assertThat(record.members()).isEqualTo(stored.members());
                    assertThat(record.labels()).hasSize(3).isEqualTo(stored.labels());
                    assertThat(record.paused()).isTrue();
                  });
        }
        assertThat(nodes)
            .map(ElectionStage::setting)
            .allMatch(setting -> setting.startsWith("ARM64-COW-BUG "))
            .map(setting -> Register.parse(setting).label())
            .containsExactly("7a2a7413", "634fb23e", "00e8ad30");
      }
    }
  }

  @Test
  @NeedsRedis7("the length of the setting")
  void aClientAppendsToTheStoredHistory() throws IOException {
    try (ElectionStage stage = new ElectionStage(2)) {
      restartFrom(
          ElectionWord.FILES.resolve("history"), stage.group().nodes(), new Moved(stage.servers()));
      stage.awaitHealthy(stage.client(Map.of("masterName", "orders")));
      RedisNode old = stage.group().master();

      old.kill();

      RedisNode master = stage.group().awaitMasterOtherThan(old);
      await()
          .untilAsserted(
              () -> {
                Register register = Register.parse(ElectionStage.setting(master));
                List<MasterHistory.Change> changes =
                    MasterHistory.of(List.of(register), register.record()).changes();
                assertThat(changes).hasSizeGreaterThan(2);
                assertThat(changes.subList(0, 2))
                    .usingRecursiveFieldByFieldElementComparatorIgnoringFields("lastEpoch")
                    .isEqualTo(ReleasedHistoryTest.CHANGES);
                assertThat(changes.get(changes.size() - 1).master()).isEqualTo(master.toString());
              });
    }
  }

  /** The proof in a file belongs to an earlier process, so the leader must rewrite the file. */
  @Test
  @NeedsRedis7("the length of the setting")
  void aClientReplacesTheStoredRewriteProof() throws IOException {
    try (ElectionStage stage = new ElectionStage(2)) {
      List<RedisNode> nodes = stage.group().nodes();
      restartFrom(ElectionWord.FILES.resolve("rewrite-proof"), nodes, new Moved(stage.servers()));
      RedisNode node = nodes.get(0);
      Register stored = Register.parse(ElectionStage.setting(node));
      assertThat(stored.proof()).isNotEmpty();

      stage.awaitHealthy(stage.client(Map.of("masterName", "orders")));

      await()
          .untilAsserted(
              () ->
                  assertThat(Register.parse(ElectionStage.setting(node)).proof())
                      .isNotEmpty()
                      .isNotEqualTo(stored.proof()));
      assertThat(node.calls("config|rewrite")).isPositive();
      assertThat(ElectionStage.record(node).groupId()).isEqualTo(stored.record().groupId());
      assertThat(Register.parse(ElectionStage.setting(node)).label()).isEqualTo(stored.label());
    }
  }

  private static void restartFrom(String state, NamedGroup pods, RedisServers servers)
      throws IOException {
    List<RedisNode> nodes = pods.group().nodes();
    Moved moved =
        new Moved(servers)
            .to("127.0.0.44:17001", nodes.get(0).address())
            .to("127.0.0.42:17001", nodes.get(1).address())
            .to("127.0.0.43:17001", nodes.get(2).address());
    for (RedisNode node : nodes) {
      String file = state + "/" + pods.name(node).host() + ".conf";
      stopAndConfigure(node, ElectionWord.FILES.resolve(file), moved);
    }
    nodes.forEach(RedisNode::start);
  }

  private static void restartFrom(Path directory, List<RedisNode> nodes, Moved moved)
      throws IOException {
    for (int i = 0; i < nodes.size(); i++) {
      moved.to(RECORDED.get(i), nodes.get(i).address());
    }
    for (int i = 0; i < nodes.size(); i++) {
      Path stored =
          directory.resolve("redis-" + NodeAddress.parse(RECORDED.get(i)).port() + ".conf");
      stopAndConfigure(nodes.get(i), stored, moved);
    }
    nodes.forEach(RedisNode::start);
  }

  private static void stopAndConfigure(RedisNode node, Path stored, Moved moved)
      throws IOException {
    Path file = Path.of(node.info("server").get("config_file"));
    node.kill();
    Files.writeString(file, ElectionWord.move(Files.readString(stored), moved));
  }
}
