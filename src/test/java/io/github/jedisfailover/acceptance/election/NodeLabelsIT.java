package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.election.NodeFiles.awaitLabelsSaved;
import static io.github.jedisfailover.acceptance.election.NodeFiles.label;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.record;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.setting;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.election.NodeFiles.Volume;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each node keeps a label of its own, also if its files are copied or reset. */
class NodeLabelsIT {
  /** The room that a register must leave for a failover, and a margin for the compression. */
  private static final int RESERVE = 150 + 25;

  @ParameterizedTest(name = "of the master: {0}")
  @ValueSource(booleans = {false, true})
  void aClonedVolumeGetsItsOwnLabel(boolean ofMaster) throws IOException {
    try (ElectionStage stage = new ElectionStage(2)) {
      RedisNode master = stage.group().master();
      RedisNode original = ofMaster ? master : stage.group().replicas().get(0);
      RedisNode clone = stage.servers().start();
      Path directory = NodeFiles.directory(clone);
      clone.kill();
      RedisGroup all =
          new RedisGroup(Stream.concat(stage.group().nodes().stream(), Stream.of(clone)).toList());
      try (RedisFailoverClient founder = stage.client()) {
        stage.awaitHealthy(founder);
        awaitLabelsSaved(stage.group());
        Volume.of(original).writeTo(directory);
        founder.set("key", "written after the copy");
      }
      String label = label(original);
      clone.startAsReplicaOf(master);
      assertThat(label(clone)).isEqualTo(label);

      try (RedisFailoverClient client = stage.builder().nodes(all.addresses()).build()) {
        awaitLabelsSaved(all);

        assertThat(label(original)).isEqualTo(label);
        assertThat(label(clone)).isNotEqualTo(label);
        assertThat(record(master).members().all()).containsExactlyInAnyOrder(all.addresses());
        assertThat(all.master()).isSameAs(master);
        assertThat(client.setGet("key", "next")).isEqualTo("written after the copy");
      }
    }
  }

  @Test
  void aNodeWithAResetConfigurationFileIsLabelledAndSavedAgain() throws IOException {
    try (ElectionStage stage = new ElectionStage(2)) {
      RedisFailoverClient client = stage.client();
      stage.awaitHealthy(client);
      awaitLabelsSaved(stage.group());
      client.set("key", "kept");
      stage.group().awaitReplicated();
      RedisNode master = stage.group().master();
      RedisNode reset = stage.group().replicas().get(0);
      Path file = NodeFiles.directory(reset).resolve(NodeFiles.CONFIGURATION);

      reset.command("SAVE");
      reset.kill();
      Files.writeString(file, "");
      reset.start(); // It returns as a master with data.

      stage.awaitHealthy(client);
      awaitLabelsSaved(stage.group());
      assertThat(stage.group().master()).isSameAs(master);
      assertThat(record(reset).members().all())
          .containsExactlyInAnyOrder(stage.group().addresses());
      assertThat(reset.command("GET", "key")).isEqualTo("kept");
    }
  }

  @Test
  void redis6FailsOverAndRestartsIfOnlyTheLabelsExceedItsLengthLimit() {
    try (RedisServers servers = RedisServers.carried()) {
      String words =
          "x".repeat(Register.MAX_LENGTH_BEFORE_7 - RESERVE - lengthWithoutLabels(servers));
      RedisGroup group = servers.group(2);
      group.nodes().forEach(node -> node.command("CONFIG", "SET", Register.SETTING, words));
      RedisNode old = group.master();
      try (RedisFailoverClient client = client(group)) {
        eventually().until(() -> group.nodes().stream().allMatch(NodeLabelsIT::hasSavedState));
        eventually().untilAsserted(() -> assertThat(client.health().reasons()).isEmpty());
        assertThat(record(old).labels()).isEmpty();
        client.set("key", "kept");
        group.awaitReplicated();

        old.kill();
        RedisNode master = group.awaitMasterOtherThan(old);
        old.start();
        group.awaitInSync(master);
        assertThat(client.setGet("key", "next")).isEqualTo("kept");
      }

      for (RedisNode node : group.nodes()) {
        node.restart();
        assertThat(setting(node)).startsWith(words + " ");
        assertThat(record(node).members().all()).containsExactlyInAnyOrder(group.addresses());
      }
    }
  }

  private static boolean hasSavedState(RedisNode node) {
    return NodeFiles.saved(node).record() != null;
  }

  /** Measures the register of another group of the same size. */
  private static int lengthWithoutLabels(RedisServers servers) {
    RedisGroup group = servers.group(2);
    try (RedisFailoverClient client = client(group)) {
      eventually().until(() -> client.health().reasons().isEmpty());
      awaitLabelsSaved(group);
      Register found = Register.parse(setting(group.master()));
      return new Register(
              found.kind(),
              "",
              found.runId(),
              found.clientId(),
              found.promised(),
              found.record().withLabels(List.of()))
          .text()
          .length();
    } finally {
      group.nodes().forEach(RedisNode::kill);
    }
  }

  private static RedisFailoverClient client(RedisGroup group) {
    return RedisFailoverClient.builder()
        .nodes(group.addresses())
        .settings(Map.of("downAfter", "1s"))
        .startTimeout(Waits.DEFAULT)
        .callTimeout(Waits.DEFAULT)
        .build();
  }
}
