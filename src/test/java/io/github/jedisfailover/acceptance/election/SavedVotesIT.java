package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.election.NodeFiles.awaitLabelsSaved;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.record;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.internal.monitor.election.register.LabelledNode;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two running nodes of three elect a leader although one has restarted, if its file is current. */
class SavedVotesIT {
  private static final String[] WITHOUT_ROLE = {"--replicaof", "127.0.0.1", "1"};

  private final ElectionStage stage = new ElectionStage(2);
  private final RedisGroup group = stage.group();
  private final RedisNode master = group.master();
  private final List<RedisNode> replicas = group.replicas();

  @AfterEach
  void close() {
    stage.close();
  }

  private RedisFailoverClient start(Map<String, ?> settings) {
    RedisFailoverClient client = stage.client(settings);
    stage.awaitHealthy(client);
    awaitLabelsSaved(group);
    client.mset("order", "paid", "cart", "open");
    client.del("cart");
    group.awaitReplicated();
    return client;
  }

  @Test
  void replicatedWritesResumeAfterTheLastReplicaHasRestarted() {
    RedisFailoverClient client = start(Map.of("copies", 1, "durability", "replicated"));

    replicas.forEach(RedisNode::kill);
    RedisNode restarted = replicas.get(0).start(WITHOUT_ROLE);

    eventually().until(() -> restarted.isInSyncWith(master.address()));
    eventually().ignoreExceptions().until(() -> "OK".equals(client.set("invoice", "sent")));
    assertThat(restarted.command("EXISTS", "order", "cart", "invoice")).isEqualTo(2L);
  }

  @Test
  void aRestartedMasterVotesForItsReplacement() {
    RedisFailoverClient client = start(Map.of());

    replicas.get(0).kill();
    List<NodeAddress> survivor = List.of(replicas.get(1).address());
    eventually()
        .until(() -> ElectionStage.record(replicas.get(1)).group().attached().equals(survivor));
    master.kill();
    master.start(WITHOUT_ROLE);

    eventually().until(() -> master.isInSyncWith(replicas.get(1).address()));
    assertThat(client.getDel("order")).isEqualTo("paid");
    assertThat(client.exists("cart")).isFalse();
  }

  @Test
  void aFailoverSucceedsAlthoughAllRewritesFail() throws IOException {
    RedisFailoverClient client = start(Map.of());
    for (RedisNode replica : replicas) {
      // Permissions would not stop a server that runs as root.
      Path file = NodeFiles.directory(replica).resolve(NodeFiles.CONFIGURATION);
      Files.delete(file);
      Files.createDirectory(file);
    }
    try (LogLines log = LogLines.from(Level.WARN)) {
      master.kill();

      eventually().until(() -> replicas.stream().anyMatch(node -> node.role().equals("master")));
      assertThat(client.getDel("order")).isEqualTo("paid");
      eventually()
          .untilAsserted(
              () ->
                  assertThat(record(replicas.get(0)).labels())
                      .filteredOn(LabelledNode::saved)
                      .map(LabelledNode::address)
                      .containsExactly(master.address()));
      for (RedisNode replica : replicas) {
        eventually()
            .untilAsserted(
                () ->
                    assertThat(log.with("CONFIG REWRITE failed on " + replica))
                        .singleElement()
                        .asString()
                        .contains("may undo a failover"));
      }
    }
  }

  @Test
  void aNodeWithUsersSavesLaterCommitsAfterItsFirstRoleChange() {
    group.nodes().forEach(node -> node.command("ACL", "SETUSER", "app"));
    stage.awaitHealthy(stage.client());
    RedisNode restarted = replicas.get(0);

    restarted.kill();
    restarted.start(WITHOUT_ROLE[0], WITHOUT_ROLE[1], WITHOUT_ROLE[2], "--user", "app");

    eventually().until(() -> NodeFiles.saved(restarted).isMarkedSaved());
    assertThat(NodeFiles.saved(master).record()).isNull();
  }
}
