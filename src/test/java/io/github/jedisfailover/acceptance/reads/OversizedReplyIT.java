package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.testing.RedisNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.UnifiedJedis;

/** The servers close each connection whose reply exceeds their output buffer. */
class OversizedReplyIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  @ParameterizedTest
  @CsvSource({
    "replicaPreferred, off, false",
    "replicaPreferred, all, false",
    "master, all, false",
    "replicaPreferred, all, true"
  })
  void theReadEndsAfterAFewRuns(String policy, String shared, boolean pipelined) {
    List<RedisNode> nodes = List.of(stage.master, stage.one, stage.two);
    stage.master.command("HSET", "catalog", "all", "x".repeat(1_000_000));
    stage.syncReplicas();
    nodes.forEach(
        node -> node.command("CONFIG", "SET", "client-output-buffer-limit", "normal 200kb 0 0"));
    try (RedisFailoverClient redis =
        stage.client(
            builder ->
                builder.settings(
                    Map.of(
                        "readFrom", policy, "sharedConnections", shared, "callTimeout", "20s")))) {
      assertThatThrownBy(() -> read(redis.uncached(), pipelined))
          .hasMessageContainingAll("maxmemory-clients", "client-output-buffer-limit");
      assertThat(nodes.stream().mapToLong(node -> node.calls("hget")).sum()).isBetween(1L, 8L);
      assertThat(redis.hlen("catalog")).isOne();
    }
  }

  private static void read(UnifiedJedis redis, boolean pipelined) {
    if (pipelined) {
      try (AbstractPipeline pipeline = redis.pipelined()) {
        pipeline.hget("catalog", "all");
        pipeline.sync();
      }
    } else {
      redis.hget("catalog", "all");
    }
  }
}
