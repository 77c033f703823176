package io.github.jedisfailover.acceptance.election;

import static io.github.jedisfailover.acceptance.fixture.ElectionStage.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.testing.RedisNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client starts while only a master without replicas and without election state answers. */
class LoneMasterIT {
  private static final String KEY = "key";

  private final ElectionStage stage = new ElectionStage(2);
  private final RedisNode master = stage.group().master();
  private final List<RedisNode> replicas = stage.group().replicas();

  @AfterEach
  void close() {
    stage.close();
  }

  @ParameterizedTest(name = "it has keys: {0}")
  @ValueSource(booleans = {false, true})
  void aNewServerIsNotUsedWhileTheNodesWithTheDataDoNotRespond(boolean hasKeys) {
    master.command("SET", KEY, "value");
    stage.group().awaitReplicated();
    replicas.get(1).kill();
    RedisNode stranger = stage.servers().start(replicas.get(1).address());
    if (hasKeys) {
      stranger.command("SET", KEY, "of another application");
    }
    master.freeze();
    replicas.get(0).freeze();

    assertThatThrownBy(() -> stage.builder().startTimeout(Duration.ofSeconds(3)).build().close())
        .isInstanceOf(MasterUnavailableException.class)
        .hasMessageContainingAll("no master found", "may have replaced a node");
  }

  @Test
  void theFirstServerOfANewGroupIsUsedWhileTheOthersRefuseConnections() {
    stage.group().nodes().forEach(RedisNode::kill);
    master.empty();

    assertThat(stage.client().get(KEY)).isNull();
  }

  @Test
  void aMasterWithDataIsUsedWhileItsFormerReplicasDoNotRespond() {
    master.command("SET", KEY, "value");
    replicas.forEach(RedisNode::freeze);
    master.command("CLIENT", "KILL", "TYPE", "replica");
    eventually().until(() -> "0".equals(master.info("replication").get("connected_slaves")));

    try (RedisFailoverClient client = stage.builder().build()) {
      assertThat(client.get(KEY)).isEqualTo("value");
    }
  }
}
