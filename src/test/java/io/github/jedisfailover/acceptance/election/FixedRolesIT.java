package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Servers as a Helm chart starts them. Each start restores the configured role and forgets the
 * election state, and the first master lacks {@code masterauth}.
 */
class FixedRolesIT {
  private final ElectionStage stage =
      new ElectionStage(Access.password("secret"), servers -> servers.group(2));
  private final RedisGroup group = stage.group();
  private final RedisNode first = group.master();
  private final List<RedisNode> replicas = group.replicas();

  @AfterEach
  void close() {
    stage.close();
  }

  @Test
  void aRestartOfAllNodesKeepsTheWritesSinceAFailover() throws IOException {
    group.nodes().forEach(node -> node.command("CONFIG", "SET", "save", "3600 1"));
    Path file = Path.of(first.info("server").get("config_file"));
    String configuration = first.configuration();
    RedisFailoverClient client = stage.client(Map.of("readFrom", "master"));
    stage.awaitHealthy(client);
    client.set("order", "old");
    first.command("SAVE");
    first.kill();
    RedisNode second = group.awaitMasterOtherThan(first);
    client.set("order", "new");
    String id = second.info("replication").get("master_replid");
    eventually().until(() -> replicas.stream().allMatch(node -> id.equals(recordedId(node))));

    replicas.forEach(node -> node.command("SAVE"));
    replicas.forEach(RedisNode::kill);
    Files.writeString(file, configuration);
    // The delay keeps Redis from overwriting the replicas by itself on a slow machine.
    first.start(
        "--masterauth", "", "--repl-diskless-sync", "yes", "--repl-diskless-sync-delay", "600");
    for (RedisNode node : replicas) {
      node.start(
          "--replicaof",
          first.address().host(),
          String.valueOf(first.port()),
          "--" + Register.SETTING,
          "");
    }

    assertThat(client.get("order")).isEqualTo("new");
  }

  private static String recordedId(RedisNode node) {
    return ElectionStage.record(node).group().nodes().record().replicationId();
  }
}
