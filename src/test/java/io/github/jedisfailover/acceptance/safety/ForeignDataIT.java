package io.github.jedisfailover.acceptance.safety;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A full resynchronization deletes a node's data, so a known address alone does not justify making
 * the node a replica.
 */
class ForeignDataIT {
  private Stage stage;
  private RedisNode master;
  private RedisNode replica;

  @BeforeEach
  void open() {
    stage = Stage.withShortDownAfter(2);
    master = stage.group().master();
    replica = stage.group().replicas().get(0);
    for (int i = 0; i < 100; i++) {
      stage.client().set("order:" + i, "paid");
    }
    stage.group().awaitReplicated();
  }

  @AfterEach
  void close() {
    stage.close();
  }

  private boolean told(String event) {
    return stage.monitors().events().stream().anyMatch(e -> e.startsWith(event));
  }

  @Test
  @NeedsRedis7("INFO field that shows whether it has loaded keys")
  void anUnrelatedServerAtAReplicasAddressIsNotReconfigured() {
    replica.kill();
    replica.start(); // It starts empty, like an unrelated new server.
    await("a replica again").until(() -> replica.isInSyncWith(master.address()));
    replica.kill();

    RedisNode stranger = stage.servers().start();
    stranger.command("DEBUG", "POPULATE", "1000", "payroll");
    stranger.command("CONFIG", "SET", "port", Integer.toString(replica.port()));
    await("the monitors have looked at it").until(() -> told("+foreign-data"));
    assertThat(replica.role()).isEqualTo("master");
    assertThat(replica.command("DBSIZE")).isEqualTo(1000L);
    assertThat(stage.client().get("order:1")).isEqualTo("paid");
  }

  @Test
  void aFormerMasterThatRestartsWithDataRejoinsAsAReplica() {
    master.command("CONFIG", "SET", "appendonly", "yes");
    await("the file is written")
        .until(() -> master.info("persistence").get("aof_rewrite_in_progress").equals("0"));
    master.kill();
    RedisNode next = stage.awaitClientLeft(master);
    master.start("--appendonly", "yes");
    await("a replica")
        .untilAsserted(
            () ->
                assertThat(master.isInSyncWith(next.address()))
                    .as("after %s", stage.monitors().events())
                    .isTrue());
    assertThat(told("+foreign-data")).isFalse();
  }
}
