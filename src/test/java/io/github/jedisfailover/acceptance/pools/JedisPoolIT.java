package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.commons.pool2.impl.AbandonedConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;
import redis.clients.jedis.JedisPoolConfig;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.Response;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.resps.Tuple;
import redis.clients.jedis.util.Pool;

/** The limit of a {@code JedisFailoverPool}, and what a user of {@code JedisPool} relies on. */
class JedisPoolIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  @Test
  void isAJedisPoolWhoseObjectsComeBackByClose() {
    try (JedisFailoverPool pool = stage.pool()) {
      JedisPool asJedisPool = pool;
      Pool<Jedis> asPool = pool;
      Jedis first = asJedisPool.getResource();
      assertThat(first.set("k", "v")).isEqualTo("OK");
      assertThat(counts(pool)).isEqualTo("active 1, idle 0, waiting 0");
      first.close();
      assertThat(counts(pool)).isEqualTo("active 0, idle 0, waiting 0");
      try (Jedis again = asPool.getResource()) {
        assertThat(again.get("k")).isEqualTo("v");
      }
      String read = pool.withResourceGet(jedis -> jedis.get("k"));
      assertThat(read).isEqualTo("v");
      assertThat(pool.getCurrentHostMaster().getPort()).isEqualTo(stage.master.port());
    }
  }

  @Test
  void theNextBorrowerFindsTheDatabaseOfTheConfiguration() {
    try (JedisFailoverPool pool = stage.pool()) {
      try (Jedis jedis = pool.getResource()) {
        jedis.select(3);
        jedis.set("k", "in 3");
      }
      try (Jedis jedis = pool.getResource()) {
        assertThat(jedis.get("k")).isNull();
      }
    }
  }

  @ParameterizedTest
  @EnumSource(RedisProtocol.class)
  void repliesAreReadByTheProtocolThatIsAskedFor(RedisProtocol protocol) {
    DefaultJedisClientConfig config = DefaultJedisClientConfig.builder().protocol(protocol).build();
    try (JedisFailoverPool pool = stage.pool(b -> b.clientConfig(config));
        Jedis jedis = pool.getResource()) {
      assertThat(jedis.getConnection().getRedisProtocol()).isEqualTo(protocol);
      jedis.zadd("z", 1.5, "m");
      jedis.hset("h", "f", "v");
      byte[] hash = {'h'};
      assertThat(jedis.zrangeWithScores("z", 0, -1)).containsExactly(new Tuple("m", 1.5));
      assertThat(jedis.hrandfieldWithValues("h", 1)).containsExactly(Map.entry("f", "v"));
      assertThat(jedis.hrandfieldWithValues(hash, 1))
          .singleElement()
          .satisfies(entry -> assertThat(entry.getValue()).containsExactly('v'));
      assertThat(jedis.zpopmin("z", 1)).containsExactly(new Tuple("m", 1.5));
      assertThat(jedis.configGet("port")).containsOnlyKeys("port");
      Response<List<Tuple>> queued;
      try (AbstractPipeline pipeline = jedis.pipelined()) {
        pipeline.zadd("z", 1.5, "m");
        queued = pipeline.zrangeWithScores("z", 0, -1);
      }
      assertThat(queued.get()).containsExactly(new Tuple("m", 1.5));
    }
  }

  @Test
  void anObjectLeftInATransactionComesBackClean() {
    try (JedisFailoverPool pool = stage.pool()) {
      Jedis left = pool.getResource();
      left.watch("k");
      left.multi().set("k", "half");
      left.close();
      try (Jedis jedis = pool.getResource()) {
        assertThat(jedis.get("k")).isNull();
      }
    }
  }

  @Test
  void anExhaustedPoolSaysSoAfterMaxWait() throws Exception {
    try (JedisFailoverPool pool = stage.pool(b -> b.poolConfig(size(1, 200)))) {
      Jedis only = pool.getResource();
      assertThatThrownBy(pool::getResource)
          .isInstanceOf(JedisException.class)
          .isNotInstanceOf(JedisConnectionException.class)
          .hasMessageMatching(
              "Master group 'mymaster': no Jedis instance became free within [2-9]\\d\\d ms"
                  + " \\(pool '.+': 1 of 1 in use, 0 waiting\\)")
          .hasCauseInstanceOf(NoSuchElementException.class);
      pool.setBlockWhenExhausted(false);
      assertThatThrownBy(() -> pool.borrowObject(Duration.ofMinutes(1)))
          .hasMessageContaining("no Jedis instance became free")
          .hasCauseInstanceOf(NoSuchElementException.class);
      pool.setMaxTotal(2);
      Jedis second = pool.getResource();
      only.close();
      pool.getResource().close();
      second.close();
    }
  }

  @Test
  void waitersGetTheObjectThatComesBackInTheirOrder() throws Exception {
    try (JedisFailoverPool pool =
        stage.pool(b -> b.poolConfig(size(1, (int) Waits.NEVER_EXPIRES.toMillis())))) {
      Jedis only = pool.getResource();
      List<Future<Jedis>> waiters = new ArrayList<>();
      for (int i = 1; i <= 5; i++) {
        int number = i;
        waiters.add(stage.callers.submit(() -> pool.getResource()));
        await().until(() -> pool.getNumWaiters() == number);
      }
      Jedis last = only;
      for (Future<Jedis> waiter : waiters) {
        last.close();
        last = Waits.resultOf(waiter);
        assertThat(pool.getNumActive()).isOne();
      }
      last.close();
    }
  }

  @Test
  void everyWayOfGivingBackMakesRoomForTheNextBorrower() throws Exception {
    try (JedisFailoverPool pool = stage.pool(b -> b.poolConfig(size(1, 5_000)))) {
      for (int i = 0; i < 2; i++) {
        pool.returnObject(pool.borrowObject());
        pool.invalidateObject(pool.borrowObject(1_000));
        pool.returnBrokenResource(pool.getResource());
        Jedis twice = pool.getResource();
        pool.returnResource(twice);
        pool.returnResource(twice);
        pool.invalidateObject(twice);
        twice.close();
        pool.borrowObject().close();
        pool.returnResource(new Jedis());
        Jedis broken = pool.getResource();
        broken.getConnection().setBroken();
        broken.close();
        assertThatThrownBy(() -> pool.withResource(jedis -> jedis.eval("no script")))
            .isInstanceOf(JedisDataException.class);
      }
      Jedis only = pool.getResource();
      assertThatThrownBy(() -> pool.borrowObject(Duration.ZERO))
          .hasMessageContaining("1 of 1 in use");
      only.close();
      assertThat(counts(pool)).isEqualTo("active 0, idle 0, waiting 0");
    }
  }

  @Test
  void aSecondCloseDoesNotAffectTheNextBorrower() {
    try (JedisFailoverPool pool = stage.pool(b -> b.poolConfig(size(1, 5_000)))) {
      Jedis first = pool.getResource();
      first.close();
      try (Jedis next = pool.getResource()) {
        next.select(3);
        first.close();
        assertThat(next.getDB()).isEqualTo(3);
        assertThat(pool.getNumActive()).isOne();
      }
    }
  }

  @Test
  void readsGoToTheMasterByDefault() {
    try (JedisFailoverPool pool = stage.pool()) {
      for (int i = 0; i < 20; i++) {
        pool.withResource(jedis -> jedis.get("k"));
      }
      assertThat(stage.master.calls("get")).isEqualTo(20);
    }
  }

  @Test
  void keepsNoIdleObjects() throws Exception {
    JedisPoolConfig config = size(2, 5_000);
    config.setMinIdle(2);
    try (JedisFailoverPool pool = stage.pool(b -> b.poolConfig(config))) {
      pool.setMaxIdle(2);
      pool.preparePool();
      pool.addObjects(2);
      for (int i = 0; i < 5; i++) {
        pool.withResource(jedis -> jedis.incr("n"));
      }
      assertThat(counts(pool)).isEqualTo("active 0, idle 0, waiting 0");
      assertThat(List.of(pool.getBorrowedCount(), pool.getReturnedCount())).containsOnly(5L);
    }
  }

  @Test
  void anAbandonedObjectIsRemovedWithoutItsPipeline() throws Exception {
    AbandonedConfig removal = new AbandonedConfig();
    removal.setRemoveAbandonedOnMaintenance(true);
    removal.setRemoveAbandonedTimeout(Duration.ZERO);
    try (JedisFailoverPool pool = stage.pool(b -> b.poolConfig(size(1, 5_000)))) {
      Jedis abandoned = pool.getResource();
      abandoned.pipelined().incr("n");
      pool.setAbandonedConfig(removal);
      Waits.resultOf(
          stage.callers.submit(
              () -> {
                pool.evict();
                return null;
              }));
      pool.setAbandonedConfig(null);

      try (Jedis next = pool.getResource()) {
        abandoned.close();
        assertThat(next.get("n")).isNull();
        assertThatThrownBy(() -> pool.borrowObject(Duration.ZERO))
            .hasMessageContaining("1 of 1 in use");
      }
    }
  }

  /** The ways in which an object holds a connection of the master's pool. */
  enum Holding {
    BLOCKING_POP(jedis -> jedis.blpop(0, "jobs"), " flags=b "),
    BLOCKING_PIPELINE(
        jedis -> {
          Pipeline pipeline = jedis.pipelined();
          pipeline.blpop(0, "jobs");
          pipeline.sync();
        },
        " flags=b "),
    WATCH(
        jedis -> {
          jedis.watch("k");
          jedis.blpop(0, "jobs");
        },
        " flags=b "),
    SUBSCRIPTION(jedis -> jedis.subscribe(new JedisPubSub() {}, "news"), " flags=P ");

    private final Consumer<Jedis> call;
    private final String flags;

    Holding(Consumer<Jedis> call, String flags) {
      this.call = call;
      this.flags = flags;
    }

    long count(RedisNode master) {
      return master
          .command("CLIENT", "LIST")
          .toString()
          .lines()
          .filter(c -> c.contains(flags))
          .count();
    }
  }

  @ParameterizedTest
  @EnumSource
  void allObjectsOfTheDefaultLimitCanHoldAConnection(Holding holding) {
    try (JedisFailoverPool pool = stage.pool();
        Jedis last = pool.getResource()) {
      for (int i = 1; i < 200; i++) {
        Jedis jedis = pool.getResource();
        stage.callers.submit(() -> holding.call.accept(jedis));
      }
      await().until(() -> holding.count(stage.master) == 199);

      last.watch("n");
      Transaction transaction = last.multi();
      transaction.incr("n");
      assertThat(transaction.exec()).containsExactly(1L);
      assertThatThrownBy(() -> pool.borrowObject(Duration.ZERO))
          .hasMessageContaining("200 of 200 in use");
      assertThat(pool.dump()).contains("200 of 200 in use");
    }
  }

  @Test
  void aRaisedLimitAlsoAllowsMoreConnections() {
    try (JedisFailoverPool pool = stage.pool(b -> b.poolConfig(size(1, 5_000)))) {
      pool.setMaxTotal(3);
      List<Jedis> all = Stream.generate(pool::getResource).limit(3).toList();
      assertThat(all.stream().map(Jedis::clientId).toList()).doesNotHaveDuplicates();
      all.forEach(Jedis::close);
    }
  }

  static JedisPoolConfig size(int maxTotal, long maxWaitMillis) {
    JedisPoolConfig config = new JedisPoolConfig();
    config.setMaxTotal(maxTotal);
    config.setMaxWait(Duration.ofMillis(maxWaitMillis));
    return config;
  }

  static int port(Jedis jedis) {
    return Integer.parseInt(jedis.configGet("port").get("port"));
  }

  static String counts(JedisFailoverPool pool) {
    return "active %d, idle %d, waiting %d"
        .formatted(pool.getNumActive(), pool.getNumIdle(), pool.getNumWaiters());
  }
}
