package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.exceptions.ReplicaUnavailableException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The master is lost, and a replica to which the client has never connected is a master now. */
class PromotedReplicaIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  @Test
  void aPromotedReplicaServesReads() {
    try (RedisFailoverClient redis = client()) {
      stage.master.kill();
      stage.one.promote();
      assertThat(redis.reading(ReadFrom.REPLICA).failingFast().uncached().get("cart"))
          .isEqualTo("new");
    }
  }

  @Test
  void aServerThatHasRestartedFromAnOldSnapshotDoesNot() {
    try (RedisFailoverClient redis = client()) {
      stage.master.kill();
      stage.one.kill();
      stage.one.start();
      stage.one.promote();
      assertThatThrownBy(() -> redis.reading(ReadFrom.REPLICA).failingFast().uncached().get("cart"))
          .isInstanceOf(ReplicaUnavailableException.class);
    }
  }

  private RedisFailoverClient client() {
    stage.master.command("SET", "cart", "old");
    stage.syncReplicas();
    stage.one.command("SAVE");
    stage.master.command("SET", "cart", "new");
    stage.source.say(stage.master, stage.one);
    RedisFailoverClient redis = stage.client();
    redis.del("other");
    stage.syncReplicas();
    return redis;
  }
}
