package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.OptionalCache;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.testing.RedisNode;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.UnifiedJedis;

/** Replicas that have lost their master, before anybody has told the client of it. */
class OrphanedReplicasIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  private static boolean isOrphan(RedisNode replica) {
    return "down".equals(replica.info("replication").get("master_link_status"));
  }

  /** Nobody can tell any more how far the master was. */
  @ParameterizedTest
  @EnumSource(names = {"OFF", "ON"})
  void whoHasAllThatIsLeftServesReadsOfTheLastWrites(SharedConnections sharing) {
    try (RedisFailoverClient redis = stage.client(b -> b.sharedConnections(sharing))) {
      UnifiedJedis eager = redis.failingFast();
      for (int i = 0; i < 4; i++) {
        redis.set("key", "first");
        redis.get("key"); // learns whose history it is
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

  /** Only a replica that is busy is a reason to spare the master. */
  @Test
  void aLongReadThatNoReplicaHasTheDataForGoesToTheMaster() {
    try (RedisFailoverClient redis = stage.client()) {
      stage.syncReplicas();
      for (int i = 0; i < 4; i++) {
        redis.hgetAll("hash"); // connects to both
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

  /** A Sentinel that promotes it throws out its clients, and they come back. */
  @Test
  void aPromotedReplicaServesOverNewConnectionsToo() {
    try (RedisFailoverClient redis = stage.client(b -> b.readFrom(ReadFrom.REPLICA))) {
      redis.set("key", "value");
      stage.syncReplicas();
      for (int i = 0; i < 4; i++) {
        assertThat(OptionalCache.bypass(redis).get("key")).isEqualTo("value"); // from both
      }
      stage.master.kill();
      stage.two.kill();
      stage.one.promote();
      stage.one.command("CLIENT", "KILL", "TYPE", "normal");
      assertThat(redis.get("key")).isEqualTo("value");
    }
  }
}
