package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.SessionToken;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.TcpServer;
import io.github.jedisfailover.topology.NodeView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** An operator moves the master by hand, and the former master misses a write. */
class DemotedMasterIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  @ParameterizedTest
  @EnumSource
  void aReadWithALagBoundWaitsForTheNextMaster(ReadKind read) throws Exception {
    try (RedisFailoverClient redis = client(Map.of())) {
      demote();
      long written = System.nanoTime();
      await().until(() -> System.nanoTime() - written > 10_000_000);
      findsAtNextMaster(
          read, redis.reading(ReadFrom.MASTER_PREFERRED.within(Duration.ofMillis(10))));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aReadWithATokenWaitsForTheNextMaster(ReadKind read) throws Exception {
    try (RedisFailoverClient redis = client(Map.of())) {
      demote();
      findsAtNextMaster(read, redis.session(token()));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"resp2", "resp3"})
  void theRoleIsCheckedWithoutInfo(String protocol) throws Exception {
    try (RedisFailoverClient redis = client(Map.of("protocol", protocol))) {
      demote();
      stage.master.command("ACL", "SETUSER", "default", "-@all", "+@read");
      findsAtNextMaster(ReadKind.QUICK, redis.session(token()));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aRefusedWriteEndsTheReadsAtTheMaster(ReadKind read) throws Exception {
    try (RedisFailoverClient redis = client(Map.of())) {
      demote();
      assertThatThrownBy(() -> redis.failingFast().del("other")).hasMessageContaining("READONLY");
      findsAtNextMaster(read, redis.reading(ReadFrom.MASTER));
    }
  }

  @Test
  void aHandshakeEndsTheReadsAtTheMaster() throws Exception {
    try (RedisFailoverClient redis = client(Map.of())) {
      demote();
      FaultStage.cutWarm(stage.master);
      Future<String> read = stage.callers.submit(() -> redis.reading(ReadFrom.MASTER).get("cart"));
      await().until(() -> read.isDone() || stage.source.hints.size() > 2);
      stage.source.say(stage.one);
      assertThat(read.get()).isEqualTo("full");
    }
  }

  @Test
  void anEndpointThatMovesToTheNewMasterIsFollowed() throws Exception {
    AtomicReference<RedisNode> target = new AtomicReference<>(stage.master);
    try (TcpServer proxy = new TcpServer(client -> stage.relay(client, target.get()))) {
      stage.source.say(List.of(NodeView.master(proxy.address())));
      try (RedisFailoverClient redis = stage.client()) {
        FaultStage.warmUp(redis, 2);
        demote();
        target.set(stage.one);

        assertThat(stage.callers.submit(() -> redis.getDel("cart")).get(30, TimeUnit.SECONDS))
            .isEqualTo("full");
      }
    }
  }

  @Test
  void aScriptThatImitatesTheErrorDemotesNothing() {
    try (RedisFailoverClient redis = client(Map.of())) {
      assertThatThrownBy(() -> redis.eval("return redis.error_reply('READONLY cart')"))
          .isInstanceOf(JedisDataException.class);
      assertThat(redis.failingFast().incr("orders")).isOne();
    }
  }

  private RedisFailoverClient client(Map<String, Object> settings) {
    stage.source.say(stage.master);
    RedisFailoverClient redis = stage.client(builder -> builder.settings(settings));
    FaultStage.warmUp(redis, 2);
    return redis;
  }

  private void demote() {
    stage.one.promote();
    stage.two.kill();
    stage.master.replicaOf(stage.two);
    stage.one.command("SET", "cart", "full");
  }

  private SessionToken token() {
    Map<String, String> info = stage.one.info("replication");
    return SessionToken.parse(info.get("master_replid") + ":" + info.get("master_repl_offset"));
  }

  private void findsAtNextMaster(ReadKind read, UnifiedJedis redis) throws Exception {
    stage.source.hints.clear();
    Future<Boolean> found = stage.callers.submit(() -> read.finds(redis));
    await().until(() -> found.isDone() || stage.source.hints.contains(stage.master.address()));
    stage.source.say(stage.one);
    assertThat(found.get()).isTrue();
  }
}
