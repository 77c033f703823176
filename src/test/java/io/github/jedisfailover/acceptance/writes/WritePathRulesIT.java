package io.github.jedisfailover.acceptance.writes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.writes.CommandProxy.Breakpoint;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Waits;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;

/** Tests the rules that all write paths share and that {@link WritePathsIT} cannot express. */
class WritePathRulesIT {
  private static final String KEY = "list";
  private static final String APPEND = "return redis.call('RPUSH', KEYS[1], 'script')";

  /** Redis 6.2 puts a prefix before the READONLY error of a script. */
  @ParameterizedTest(name = "bundled server: {0}, RedisClient: {1}")
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void aPipelineReplaysARefusedScriptBeforeTheLaterWrites(boolean bundled, boolean redisClient)
      throws Exception {
    try (RedisServers servers = bundled ? RedisServers.carried() : RedisServers.open();
        WriteStage stage = new WriteStage(servers)) {
      if (bundled) {
        assertThat(stage.master.info("server").get("redis_version")).startsWith("6.2.");
      }
      RedisFailoverClient client = stage.client(Durability.ASYNC);
      UnifiedJedis used = redisClient ? client.as(RedisClient.class) : client;
      Breakpoint script = stage.proxy.breakAt("EVAL");
      Future<List<Object>> call = stage.start(() -> appendByScriptAndCommand(used));

      stage.demoteAt(script, call);

      assertThat(Waits.resultOf(call)).containsExactly(1L, 2L);
      assertThat(stage.successor.command("LRANGE", KEY, "0", "-1"))
          .isEqualTo(List.of("script", "command"));
    }
  }

  private static List<Object> appendByScriptAndCommand(UnifiedJedis client) {
    try (AbstractPipeline pipeline = client.pipelined()) {
      Response<Object> first = pipeline.eval(APPEND, 1, KEY);
      Response<Long> second = pipeline.rpush(KEY, "command");
      pipeline.sync();
      return List.of(first.get(), second.get());
    }
  }

  static Stream<Named<Consumer<Jedis>>> borrowedWrites() {
    return Stream.of(
        Named.of("command", jedis -> jedis.rpush(KEY, "element")),
        Named.of("pipeline", WritePathRulesIT::readAndAppendInPipeline),
        Named.of("transaction", WritePathRulesIT::readAndAppendInTransaction));
  }

  private static void readAndAppendInPipeline(Jedis jedis) {
    try (AbstractPipeline pipeline = jedis.pipelined()) {
      Response<String> read = pipeline.get("greeting");
      pipeline.rpush(KEY, "element");
      pipeline.sync();
      assertThat(read.get()).isEqualTo("hello");
    }
  }

  private static void readAndAppendInTransaction(Jedis jedis) {
    try (AbstractTransaction transaction = jedis.multi()) {
      transaction.get("greeting");
      transaction.rpush(KEY, "element");
      assertThat(transaction.exec()).containsExactly("hello", 1L);
    }
  }

  @ParameterizedTest
  @MethodSource("borrowedWrites")
  void aBorrowedJedisReadsButSendsNoReplicatedWriteUntilInfoIsGranted(Consumer<Jedis> write) {
    try (RedisServers servers = RedisServers.open();
        WriteStage stage = new WriteStage(servers);
        LogLines log = LogLines.from(Level.WARN)) {
      stage.master.command("SET", "greeting", "hello");
      stage.permitInfo(false);
      JedisFailoverPool pool = stage.pool(Durability.REPLICATED);
      awaitDenial(log);
      try (Jedis jedis = pool.getResource()) {
        assertThat(jedis.get("greeting")).isEqualTo("hello");
        for (int attempt = 0; attempt < 2; attempt++) {
          assertThatThrownBy(() -> write.accept(jedis))
              .isExactlyInstanceOf(MasterUnavailableException.class)
              .hasMessageContaining("+info");
          assertThat(jedis.isBroken()).isFalse();
          assertThat(jedis.echo("usable")).isEqualTo("usable");
        }
        assertThat(stage.proxy.exchanges(KEY)).as("sent writes").isEmpty();
      }

      stage.permitInfo(true);

      try (Jedis jedis = pool.getResource()) {
        await()
            .pollInSameThread()
            .ignoreException(MasterUnavailableException.class)
            .until(() -> jedis.del(KEY) == 0);
        write.accept(jedis);
      }
      assertThat(stage.successor.command("LLEN", KEY)).isEqualTo(1L);
    }
  }

  private static void awaitDenial(LogLines log) {
    await().until(() -> !log.with("denies INFO").isEmpty());
  }

  @Test
  void aJedisThatStaysBorrowedWritesOnceInfoIsGranted() {
    try (RedisServers servers = RedisServers.open();
        WriteStage stage = new WriteStage(servers);
        LogLines log = LogLines.from(Level.WARN)) {
      stage.permitInfo(false);
      try (Jedis jedis = stage.pool(Durability.REPLICATED).getResource()) {
        awaitDenial(log);
        assertThatThrownBy(() -> jedis.rpush(KEY, "refused"))
            .isExactlyInstanceOf(MasterUnavailableException.class);

        stage.permitInfo(true);

        await()
            .pollInSameThread()
            .ignoreException(MasterUnavailableException.class)
            .until(() -> jedis.rpush(KEY, "accepted") == 1);
      }
    }
  }

  @ParameterizedTest(name = "{0}, pipelined: {1}")
  @CsvSource({
    "ASYNC, false", "FENCED, false", "REPLICATED, false",
    "ASYNC, true", "FENCED, true", "REPLICATED, true"
  })
  void aLostReplyCountsAsOneAttempt(Durability durability, boolean pipelined) throws Exception {
    List<String> reasons = new CopyOnWriteArrayList<>();
    FailoverMetrics metrics =
        new FailoverMetrics() {
          @Override
          public void retried(String reason) {
            reasons.add(reason);
          }
        };
    Map<String, String> retryOnce =
        Map.of("retry.maxAttempts", "2", "retry.repeats", "read,lastWriteWins");
    try (RedisServers servers = RedisServers.open();
        WriteStage stage = new WriteStage(servers)) {
      RedisFailoverClient client =
          stage.client(durability, builder -> builder.settings(retryOnce).metrics(metrics));
      set(client, "warm-up", pipelined);
      reasons.clear();
      Breakpoint first = stage.proxy.breakAt("status");
      Future<String> call = stage.start(() -> set(client, "status", pipelined));

      first.execute();
      first.disconnect();

      assertThat(Waits.resultOf(call)).isEqualTo("OK");
      assertThat(stage.proxy.exchanges("status")).hasSize(2);
      assertThat(reasons).containsExactly("opted-in");
    }
  }

  private static String set(UnifiedJedis client, String key, boolean pipelined) {
    if (!pipelined) {
      return client.set(key, "value");
    }
    try (AbstractPipeline pipeline = client.pipelined()) {
      Response<String> reply = pipeline.set(key, "value");
      pipeline.sync();
      return reply.get();
    }
  }

  @ParameterizedTest(name = "before MULTI: {0}")
  @ValueSource(booleans = {false, true})
  void aStoredScriptThatPublishesAtADemotedMasterHasAnUnknownOutcome(boolean beforeMulti)
      throws Exception {
    try (RedisServers servers = RedisServers.open();
        WriteStage stage = new WriteStage(servers)) {
      RedisFailoverClient client = stage.client(Durability.ASYNC);
      String digest = client.scriptLoad("redis.call('PUBLISH', 'orders', '17') " + APPEND);
      Breakpoint script = stage.proxy.breakAt("EVALSHA");
      Future<Object> call = stage.start(() -> evalsha(client, digest, beforeMulti));

      stage.demoteAt(script, call);

      assertThatThrownBy(() -> Waits.resultOf(call))
          .hasCauseExactlyInstanceOf(OutcomeUnknownException.class);
      assertThat(stage.master.calls("publish")).isOne();
      assertThat(stage.successor.calls("publish")).isZero();
      assertThat(stage.survivingLength(KEY)).isZero();
    }
  }

  private static Object evalsha(UnifiedJedis client, String digest, boolean beforeMulti) {
    if (!beforeMulti) {
      return client.evalsha(digest, 1, KEY);
    }
    try (AbstractTransaction transaction = client.transaction(false)) {
      return transaction.evalsha(digest, 1, KEY).get();
    }
  }
}
