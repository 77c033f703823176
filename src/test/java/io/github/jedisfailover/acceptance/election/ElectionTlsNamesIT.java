package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.election.NodeFiles.awaitLabelsSaved;
import static io.github.jedisfailover.acceptance.election.NodeFiles.label;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.election.NodeFiles.Volume;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.TlsAccess;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * With TLS the record contains host names. The servers must resolve them too, so all nodes are
 * named {@code localhost} and differ in their ports.
 */
class ElectionTlsNamesIT {
  private static TlsAccess tls;

  @BeforeAll
  static void createCertificate(@TempDir Path directory) {
    assumeTrue(TlsAccess.missing().isEmpty(), "needs a server with TLS");
    tls = TlsAccess.create(directory, "dns:localhost,ip:127.0.0.1");
  }

  @Test
  void replicasAreGivenTheAddressOfTheNewMaster() {
    try (ElectionStage stage = stage(2);
        RedisFailoverClient client = client(stage)) {
      RedisGroup group = stage.group();
      awaitHealthy(group, client);
      RedisNode old = group.nodes().get(0);
      List<String> labels = group.nodes().stream().map(NodeFiles::label).toList();
      client.set("key", "kept");
      group.awaitReplicated();

      old.kill();
      RedisNode master = group.awaitMasterOtherThan(old);
      old.start();

      group.awaitInSync(master);
      awaitHealthy(group, client);
      assertThat(client.setGet("key", "next")).isEqualTo("kept");
      assertThat(record(master).members().all()).containsExactlyInAnyOrder(names(group));
      assertThat(group.nodes()).map(NodeFiles::label).isEqualTo(labels);
    }
  }

  @Test
  void aConfiguredNameIsReplacedOnlyWhereRewritesAreAllowed() {
    try (ElectionStage stage = stage(3)) {
      RedisGroup group = stage.group();
      RedisNode master = group.master();
      List<RedisNode> allowed = group.nodes().subList(2, 4);
      allowed.forEach(
          node -> node.command("CONFIG", "SET", Register.SETTING, "jedis-failover-rewrite=yes"));
      String fullSyncs = master.info("stats").get("sync_full");

      try (RedisFailoverClient client = client(stage)) {
        eventually().until(() -> allowed.stream().allMatch(n -> n.isInSyncWith(master.address())));
        awaitHealthy(group, client);
      }

      assertThat(group.nodes().get(1).isReplicaOf(name(master))).isTrue();
      assertThat(master.info("stats")).containsEntry("sync_full", fullSyncs);
    }
  }

  /** A wrong password stands for any cause that lets only the existing link work. */
  @Test
  void aReplicaThatCannotConnectGetsTheNameBackAndTheOtherKeepsItsLink() {
    try (ElectionStage stage = stage(2)) {
      RedisNode master = stage.group().master();
      List<RedisNode> replicas = stage.group().replicas();
      for (RedisNode node : replicas) {
        node.command("CONFIG", "SET", Register.SETTING, "jedis-failover-rewrite=yes");
        node.command("CONFIG", "SET", "masterauth", "wrong");
      }

      try (RedisFailoverClient client = client(stage)) {
        eventually().until(() -> replicas.stream().anyMatch(n -> n.isReplicaOf(master.address())));
        eventually().until(() -> replicas.stream().allMatch(n -> n.isReplicaOf(name(master))));

        assertThat(replicas).filteredOn(node -> node.isInSyncWith(name(master))).hasSize(1);
        assertThat(client.set("key", "value")).isEqualTo("OK");
      }
    }
  }

  /** With five nodes the leader keeps its majority while two are absent. */
  @Test
  void aRestartedNodeIsNotTakenForTheNodeWhoseNameLeadsToIt() throws IOException {
    try (ElectionStage stage = stage(4);
        RedisFailoverClient client = client(stage)) {
      RedisGroup group = stage.group();
      awaitHealthy(group, client);
      RedisNode master = group.nodes().get(0);
      RedisNode moved = group.nodes().get(1);
      RedisNode named = group.nodes().get(2);
      List<String> labels = group.nodes().stream().map(NodeFiles::label).toList();
      Path directory = NodeFiles.directory(named);
      Volume ofMoved = Volume.of(moved);
      Volume ofNamed = Volume.of(named);

      moved.kill();
      named.kill();
      ofMoved.writeTo(directory);
      named.start();

      eventually()
          .untilAsserted(
              () ->
                  assertThat(client.health().reasons())
                      .anyMatch(reason -> reason.contains("leads to the node " + name(moved))));
      String runId = named.info("server").get("run_id");
      assertThat(record(master).addressOf(runId)).isEmpty();
      assertThat(Register.parse(ElectionStage.setting(named)).runId()).isNotEqualTo(runId);
      assertThat(label(named)).isEqualTo(labels.get(1));
      client.set("key", "written meanwhile");

      named.kill();
      ofNamed.writeTo(directory);
      named.start();
      moved.start();

      awaitReplication(group, master);
      awaitHealthy(group, client);
      assertThat(group.nodes()).map(NodeFiles::label).isEqualTo(labels);
    }
  }

  private static ElectionStage stage(int replicas) {
    ElectionStage stage = new ElectionStage(tls, servers -> servers.group(replicas));
    RedisNode master = stage.group().master();
    stage.group().replicas().forEach(n -> n.command("REPLICAOF", "localhost", "" + master.port()));
    awaitReplication(stage.group(), master);
    return stage;
  }

  private static RedisFailoverClient client(ElectionStage stage) {
    return stage.builder().nodes(names(stage.group())).settings(Map.of("downAfter", "10s")).build();
  }

  private static void awaitHealthy(RedisGroup group, RedisFailoverClient client) {
    awaitLabelsSaved(group);
    eventually().untilAsserted(() -> assertThat(client.health().reasons()).isEmpty());
  }

  private static void awaitReplication(RedisGroup group, RedisNode master) {
    eventually()
        .untilAsserted(
            () ->
                assertThat(group.nodes())
                    .as(group::describe)
                    .allMatch(node -> node == master || node.isInSyncWith(name(master))));
  }

  private static NodeAddress name(RedisNode node) {
    return new NodeAddress("localhost", node.port());
  }

  private static NodeAddress[] names(RedisGroup group) {
    return group.nodes().stream().map(ElectionTlsNamesIT::name).toArray(NodeAddress[]::new);
  }
}
