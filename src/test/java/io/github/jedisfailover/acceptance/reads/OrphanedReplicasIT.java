package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.OptionalCache;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.testing.RedisNode;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.UnifiedJedis;

/** Replicas have lost their master, and the client has not been notified yet. */
class OrphanedReplicasIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  private static boolean isOrphan(RedisNode replica) {
    return "down".equals(replica.info("replication").get("master_link_status"));
  }

  /** The master's last replication offset can no longer be queried. */
  @ParameterizedTest
  @EnumSource(names = {"OFF", "ALL"})
  void upToDateReplicasServeTheLastWriteAfterTheMasterCrashes(SharedConnections sharing) {
    try (RedisFailoverClient redis = stage.client(b -> b.sharedConnections(sharing))) {
      UnifiedJedis eager = redis.failingFast();
      for (int i = 0; i < 4; i++) {
        redis.set("key", "first");
        redis.get("key"); // The client learns the replication ID.
      }
      redis.set("key", "last");
      stage.syncReplicas();
      stage.master.kill();
      await().until(() -> isOrphan(stage.one) && isOrphan(stage.two));
      for (int i = 0; i < 20; i++) {
        assertThat(eager.get("key")).isEqualTo("last");
      }
    }
  }

  /**
   * A slow read is kept away from the master only if a replica is busy. Only {@code async}
   * acknowledges a write that all replicas lack.
   */
  @Test
  void aPotentiallySlowReadGoesToTheMasterIfAllReplicasAreBehind() {
    try (RedisFailoverClient redis = stage.client(b -> b.durability(Durability.ASYNC))) {
      stage.syncReplicas();
      for (int i = 0; i < 4; i++) {
        redis.hlen("hash"); // This connects to both replicas.
      }
      for (RedisNode replica : List.of(stage.one, stage.two)) {
        replica.command("CONFIG", "SET", "masterauth", "wrong");
      }
      stage.master.command("CLIENT", "KILL", "TYPE", "replica");
      await().until(() -> isOrphan(stage.one) && isOrphan(stage.two));
      redis.hset("hash", "field", "value");
      for (int i = 0; i < 20; i++) {
        assertThat(redis.hgetAll("hash")).containsEntry("field", "value");
      }
    }
  }

  /** Sentinel disconnects the clients of a replica that it promotes, and they reconnect. */
  @Test
  void aPromotedReplicaServesReadsOnNewConnections() {
    try (RedisFailoverClient redis = stage.client(b -> b.readFrom(ReadFrom.REPLICA))) {
      redis.set("key", "value");
      stage.syncReplicas();
      for (int i = 0; i < 4; i++) {
        assertThat(OptionalCache.bypass(redis).get("key"))
            .isEqualTo("value"); // Both replicas serve.
      }
      stage.master.kill();
      stage.two.kill();
      stage.one.promote();
      stage.one.command("CLIENT", "KILL", "TYPE", "normal");
      assertThat(redis.get("key")).isEqualTo("value");
    }
  }
}
