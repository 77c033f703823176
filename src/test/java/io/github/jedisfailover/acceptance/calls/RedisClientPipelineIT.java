package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisException;

/** A pipeline of Jedis' {@code RedisClient} uses one connection, whose master is demoted here. */
class RedisClientPipelineIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  @Test
  void commandsThatADemotedMasterRejectsAreRetriedOnTheNewMaster() throws Exception {
    try (RedisFailover parts =
            RedisFailover.builder()
                .nodes("" + stage.master.address(), "" + stage.one.address())
                .source(stage.source)
                .build();
        RedisClient redis = parts.redisClient()) {
      redis.set("n", "10");
      stage.syncReplicas();
      try (Pipeline pipeline = redis.pipelined()) {
        Response<Long> before = pipeline.incr("n");
        pipeline.sync();
        stage.syncReplicas();
        stage.one.promote();
        stage.master.replicaOf(stage.one);
        Response<Long> after = pipeline.incr("n");
        Response<String> seen = pipeline.get("n");
        Future<?> sync = stage.callers.submit(pipeline::sync);
        await().until(() -> !stage.source.hints.isEmpty() || sync.isDone());
        stage.source.say(stage.one, stage.two);
        Waits.resultOf(sync);
        assertThat(before.get()).isEqualTo(11);
        assertThat(after.get()).isEqualTo(12);
        assertThat(seen.get()).isEqualTo("12");
      }
      assertThat(redis.get("n")).isEqualTo("12");
    }
  }

  /** No more replies arrive on the connection, and its socket timeout outlasts the test's wait. */
  @Test
  void withoutANewMasterSyncAndCloseFailBeforeTheSocketTimeout() {
    try (RedisFailover parts =
            RedisFailover.builder()
                .nodes("" + stage.master.address(), "" + stage.one.address())
                .clientConfig(FaultStage.CONNECTIONS)
                .callTimeout(Duration.ofSeconds(1))
                .source(stage.source)
                .build();
        RedisClient redis = parts.redisClient()) {
      redis.set("n", "10");
      stage.syncReplicas();
      Pipeline pipeline = redis.pipelined();
      stage.master.replicaOf(stage.one);
      pipeline.incr("n");
      assertTimeoutPreemptively(
          Waits.DEFAULT,
          () -> {
            assertThatThrownBy(pipeline::sync).isInstanceOf(JedisException.class);
            assertThatThrownBy(pipeline::close).isInstanceOf(JedisException.class);
          });
    }
  }
}
