package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.testing.RedisNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.UnifiedJedis;

/**
 * Reads see earlier writes while both replicas serve reads but apply no write. Only {@code async}
 * acknowledges such writes.
 */
@Tag("quick")
class PausedReplicasIT {
  @ParameterizedTest(name = "in a session: {0}")
  @ValueSource(booleans = {false, true})
  void aReadAvoidsReplicasUntilTheyHaveTheWrite(boolean inSession) {
    try (FaultStage stage = new FaultStage();
        RedisFailoverClient client = stage.client(b -> b.durability(Durability.ASYNC))) {
      UnifiedJedis redis = inSession ? client.session() : client;
      List<RedisNode> replicas = List.of(stage.one, stage.two);
      redis.set("cart", "old");
      stage.syncReplicas();
      awaitReplicaRead(stage, redis, "old");
      replicas.forEach(replica -> replica.command("CLIENT", "PAUSE", "600000", "WRITE"));

      redis.del("cart");
      assertThat(redis.get("cart")).isNull();
      redis.set("cart", "new");
      assertThat(redis.get("cart")).isEqualTo("new");

      assertThat(replicas).allMatch(replica -> "old".equals(replica.command("GET", "cart")));
      replicas.forEach(replica -> replica.command("CLIENT", "UNPAUSE"));
      awaitReplicaRead(stage, redis, "new");
    }
  }

  private static void awaitReplicaRead(FaultStage stage, UnifiedJedis redis, String expected) {
    await("a replica serves the read")
        .pollInSameThread()
        .until(
            () -> {
              long atMaster = stage.master.calls("get");
              assertThat(redis.get("cart")).isEqualTo(expected);
              return stage.master.calls("get") == atMaster;
            });
  }
}
