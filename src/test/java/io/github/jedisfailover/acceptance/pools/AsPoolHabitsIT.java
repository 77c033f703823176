package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.SharedGroup;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.internal.base.jedis.JedisOverClient;
import io.github.jedisfailover.testsupport.Markers;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Response;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;
import redis.clients.jedis.util.PrefixedKeyArgumentPreProcessor;
import redis.clients.jedis.util.SafeEncoder;

/** The habits of code for a {@code JedisPool} give their usual results with {@code asPool()}. */
@SuppressWarnings("deprecation") // Jedis 8 has deprecated JedisPool.
class AsPoolHabitsIT {
  @RegisterExtension private static final SharedGroup GROUP = new SharedGroup(2);

  @AutoClose private final FaultStage stage = new FaultStage(GROUP);

  @AutoClose
  private final RedisFailoverClient client =
      stage.client(builder -> builder.settings(Map.of("database", 2)));

  private final JedisPool pool = client.asPool();

  @Test
  void replicasServeCommandsAndPipelinesAfterASelectOfTheConfiguredDatabase() {
    client.set("k", "v");
    stage.syncReplicas();
    try (Jedis jedis = client.reading(ReadFrom.REPLICA).asPool().getResource()) {
      long before = stage.master.calls("get");
      assertThat(jedis.select(2)).isEqualTo("OK");
      assertThat(jedis.get("k")).isEqualTo("v");
      Pipeline pipeline = jedis.pipelined();
      pipeline.get("k");
      pipeline.select(2);
      pipeline.get("k");
      assertThat(pipeline.syncAndReturnAll()).containsExactly("v", "OK", "v");
      assertThat(stage.master.calls("get")).isEqualTo(before);
      assertThat(jedis.getDB()).isEqualTo(2);
    }
  }

  /** Commands are sent after the call has returned, so this relies on Jedis' copy of an array. */
  @Test
  void theCallerMayReuseItsArraysInAPipelineAndATransaction() {
    byte[] key = {'a'};
    byte[] value = {'1'};
    try (Jedis jedis = pool.getResource()) {
      Pipeline pipeline = jedis.pipelined();
      pipeline.set(key, value);
      key[0] = 'b';
      value[0] = '2';
      pipeline.sync();
      Transaction transaction = jedis.multi();
      transaction.set(key, value);
      key[0] = 'c';
      value[0] = '3';
      transaction.exec();

      assertThat(jedis.mget("a", "b", "c")).containsExactly("1", "2", null);
    }
  }

  @Test
  void aViewsPoolHasItsReadPolicy() {
    try (Jedis jedis = client.reading(ReadFrom.MASTER).asPool().getResource()) {
      long before = stage.master.calls("get");
      jedis.get("k");
      Pipeline pipeline = jedis.pipelined();
      pipeline.get("k");
      pipeline.sync();
      assertThat(stage.master.calls("get")).isEqualTo(before + 2);
    }
  }

  @Test
  void aPipelineIsSentAtItsSyncOrAtItsLimits() {
    try (Jedis jedis = pool.getResource()) {
      Pipeline pipeline = jedis.pipelined();
      for (int i = 0; i < 10_000; i++) {
        pipeline.incr("n");
      }
      assertThat(client.get("n")).isNull();
      pipeline.incr("n");
      assertThat(client.get("n")).isEqualTo("10000");
      pipeline.set("large", "x".repeat(8 << 20));
      pipeline.strlen("large");
      assertThat(client.exists("large")).isTrue();
      assertThat(pipeline.syncAndReturnAll()).hasSize(10_003).endsWith(10_001L, "OK", 8L << 20);
    }
  }

  @Test
  void anOpenPipelineOrTransactionRefusesOtherCommandsAsInJedis() {
    try (Jedis jedis = pool.getResource()) {
      jedis.pipelined().incr("n");
      assertThatThrownBy(() -> jedis.get("n")).hasMessageContaining("when in Pipeline");
      jedis.resetState();
      jedis.multi().incr("n");
      assertThatThrownBy(() -> jedis.get("n")).hasMessageContaining("when in Multi");
      jedis.resetState();
      assertThat(jedis.get("n")).isEqualTo("1");
    }
  }

  @Test
  void closingSendsAPipelineAndDiscardsATransaction() {
    Response<Long> sent;
    try (Jedis jedis = pool.getResource()) {
      sent = jedis.pipelined().incr("sent");
    }
    Jedis jedis = pool.getResource();
    Transaction transaction = jedis.multi();
    transaction.incr("discarded");
    jedis.close();
    transaction.close();
    assertThat(sent.get()).isEqualTo(1);
    assertThat(client.exists("discarded")).isFalse();
  }

  @Test
  void aTransactionReportsErrorsAsInJedis() {
    try (Jedis jedis = pool.getResource()) {
      jedis.set("text", "x");
      Transaction partly = jedis.multi();
      partly.incr("text");
      partly.incr("n");
      List<Object> replies = partly.exec();
      assertThat(replies.get(0)).isInstanceOf(JedisDataException.class);
      assertThat(replies.get(1)).isEqualTo(1L);
      Transaction invalid = jedis.multi();
      invalid.incr("n");
      invalid.sendCommand(Command.SET, "k");
      assertThatThrownBy(invalid::exec)
          .hasMessageStartingWith("EXECABORT")
          .satisfies(e -> assertThat(e.getSuppressed()).hasSize(1));
      assertThat(jedis.multi().exec()).isEmpty();
      assertThat(jedis.get("n")).isEqualTo("1");
    }
  }

  @Test
  void rawRepliesHaveTheFormOfAStockPoolsInEveryWayToSend() {
    client.zadd("scores", Map.of("ann", 1.5, "bob", 2.0));
    client.hset("profile", "name", "ann");
    Function<Jedis, Object> replies =
        jedis -> {
          Pipeline pipeline = jedis.pipelined();
          pipeline.sendCommand(Command.ZRANGE, "scores", "0", "-1", "WITHSCORES");
          pipeline.zrangeWithScores("scores", 0, -1);
          List<Object> pipelined = pipeline.syncAndReturnAll();
          Transaction transaction = jedis.multi();
          transaction.sendCommand(Command.HGETALL, "profile");
          List<Object> executed = transaction.exec();
          Object score = jedis.sendCommand(Command.ZSCORE, "scores", "bob");
          return SafeEncoder.encodeObject(
              List.of(pipelined, executed, score, jedis.zrangeWithScores("scores", 0, -1)));
        };
    try (Jedis stock = new Jedis(stage.master.address().host(), stage.master.port());
        Jedis jedis = pool.getResource()) {
      stock.select(2);
      assertThat(replies.apply(jedis)).isEqualTo(replies.apply(stock));
      jedis.clientSetname("bound");
      assertThat(replies.apply(jedis)).isEqualTo(replies.apply(stock));
    }
  }

  @Test
  @NeedsRedis7("PEXPIRETIME")
  void cursorsFitAnIntAndMarkerKeysAreOmittedUnlessNamed() {
    try (RedisFailoverClient marking = stage.client();
        Jedis jedis = marking.asPool().getResource()) {
      stage.master.command("SET", "jedis-failover-sent-0123456789abcdef", ""); // Another client's.
      Set<String> written = new HashSet<>();
      for (int i = 0; i < 100; i++) {
        written.add("user:" + i);
        jedis.set("user:" + i, "x");
      }
      Set<String> found = new HashSet<>();
      int cursor = 0;
      do {
        ScanResult<String> step = jedis.scan(Integer.toString(cursor), new ScanParams().count(7));
        found.addAll(step.getResult());
        cursor = Integer.parseInt(step.getCursor());
      } while (cursor != 0);
      assertThat(found).isEqualTo(written);
      assertThat(jedis.keys("*")).isEqualTo(written);
      assertThat(jedis.keys("jedis-failover-*")).hasSize(1);
    }
  }

  @Test
  void everyWayOfReturningAnObjectClosesItOnce() throws Exception {
    Jedis kept = pool.borrowObject();
    Jedis jedis = pool.getResource();
    assertThat(pool.getNumActive()).isEqualTo(2);
    jedis.pipelined().incr("n");
    pool.returnBrokenResource(jedis);
    pool.returnResource(jedis);
    pool.returnObject(jedis);
    pool.invalidateObject(jedis);
    jedis.close();
    assertThat(List.of(pool.getNumActive(), pool.getNumIdle())).containsExactly(1, 0);
    assertThat(kept.get("n")).isEqualTo("1");
  }

  @Test
  void onlyAClientsPoolClosesTheClient() {
    JedisPool ofView = client.failingFast().asPool();
    ofView.close();
    assertThatThrownBy(ofView::getResource).isInstanceOf(JedisException.class);
    assertThat(client.isClosed()).isFalse();
    pool.close();
    assertThat(client.isClosed()).isTrue();
  }

  @Test
  void aKeyPrefixIsRefusedAlsoIfItIsSetLater() {
    client.setKeyArgumentPreProcessor(new PrefixedKeyArgumentPreProcessor("shop:"));
    assertThatThrownBy(client::asPool).isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(pool::getResource).hasMessageContaining("without their prefix");
  }

  @Test
  void springsObjectReportsDatabaseZeroSoThatSpringSelectsNone() {
    try (Jedis spring = new JedisOverClient(client)) {
      assertThat(spring.getDB()).isZero();
      spring.set("k", "v");
    }
    assertThat(Markers.otherDatabases(stage.master)).containsOnlyKeys("db2");
  }
}
