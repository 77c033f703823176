package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.record;
import static io.github.jedisfailover.acceptance.fixture.ElectionStage.setting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers have the election state of a running group, as after a start from its redis.conf. */
class CopiedConfigurationIT {
  private static final String KEY = "owner";

  private final ElectionStage stage = new ElectionStage(2);
  private final RedisNode original = stage.group().master();
  private final RedisGroup others = stage.servers().group(2);

  @BeforeEach
  void foundTheOriginalGroup() {
    try (RedisFailoverClient client = stage.client()) {
      stage.awaitHealthy(client);
      client.set(KEY, "original");
      stage.group().awaitReplicated();
    }
  }

  @AfterEach
  void close() {
    stage.close();
  }

  @ParameterizedTest(name = "on {0} of its nodes")
  @ValueSource(ints = {1, 3})
  void anotherGroupIsRefusedUntilTheStateIsRemoved(int affected) {
    String state = setting(original);
    others.nodes().subList(0, affected).forEach(node -> store(node, state));

    assertThatThrownBy(() -> clientOfOthers().close())
        .hasMessageContainingAll("was copied", original.toString(), Register.SETTING);

    others.nodes().forEach(node -> store(node, ""));
    try (RedisFailoverClient client = clientOfOthers()) {
      assertThat(client.setGet(KEY, "other")).isNull();
    }
    assertThat(setting(original)).isEqualTo(state);
  }

  @Test
  void anotherGroupIsRefusedAlsoIfAllOriginalNodesHaveRestarted() {
    String state = setting(original);
    stage.group().nodes().forEach(node -> store(node.restart(), state));
    others.nodes().forEach(node -> store(node, state));

    assertThatThrownBy(() -> clientOfOthers().close()).hasMessageContaining("was copied");
  }

  @ParameterizedTest(name = "restarted: {0}")
  @ValueSource(booleans = {false, true})
  void aFormerMemberDoesNotLeadTheClientsOfItsNewGroupToTheOldOne(boolean restarted) {
    RedisNode reused = stage.group().replicas().get(0);
    String state = setting(reused);
    if (restarted) {
      store(reused.restart(), state);
    }
    reused.replicaOf(others.master());
    ElectionStage.eventually().until(() -> reused.isInSyncWith(others.master().address()));

    assertThatThrownBy(
            () ->
                stage
                    .builder()
                    .nodes(others.addresses()[0], others.addresses()[1], reused.address())
                    .build()
                    .close())
        .hasMessageContaining("was copied");
  }

  @Test
  void newReplicasOfTheSameGroupMayStartFromItsFile() {
    String groupId = record(original).groupId();
    others.nodes().forEach(node -> store(node, setting(original)));
    others.nodes().forEach(node -> node.replicaOf(original));

    try (RedisFailoverClient client = clientOfOthers()) {
      assertThat(client.setGet(KEY, "changed")).isEqualTo("original");
    }
    assertThat(record(original).groupId()).isEqualTo(groupId);
  }

  private RedisFailoverClient clientOfOthers() {
    return stage.builder().nodes(others.addresses()).build();
  }

  private static void store(RedisNode node, String state) {
    node.command("CONFIG", "SET", Register.SETTING, state);
  }
}
