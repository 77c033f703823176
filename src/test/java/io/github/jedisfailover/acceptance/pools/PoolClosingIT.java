package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.util.Pool;

/** Closing a pool lets its borrowed objects finish, as with Jedis. */
@SuppressWarnings("deprecation") // Jedis 8 has deprecated JedisPool.
class PoolClosingIT {
  @AutoClose private final ElectionStage stage = new ElectionStage(2);
  @AutoClose private final Callers callers = new Callers();
  private final RedisNode master = stage.group().master();

  private Pool<Jedis> pool(boolean limited, Duration callTimeout) {
    Map<String, Object> settings =
        Map.of("clientName", "closing", "callTimeout", callTimeout.toMillis() + "ms");
    if (!limited) {
      return stage.client(settings).asPool();
    }
    return JedisFailoverPool.builder()
        .nodes(stage.group().addresses())
        .startTimeout(Waits.DEFAULT)
        .settings(settings)
        .build();
  }

  private static boolean hasThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .anyMatch(thread -> thread.getName().startsWith("ha-closing-"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void borrowedObjectsFinishAndTheLastOneClosesTheClient(boolean limited) {
    Pool<Jedis> pool = pool(limited, Waits.NEVER_EXPIRES);
    try (Jedis trader = pool.getResource();
        Jedis logger = pool.getResource()) {
      Transaction trade = trader.multi();
      trade.incrBy("coins", 5);
      logger.pipelined().rpush("chat", "line");

      pool.close();
      pool.close();

      assertThatThrownBy(pool::getResource).hasMessageContaining("closed");
      assertThat(trade.exec()).containsExactly(5L);
      assertThat(trader.get("coins")).isEqualTo("5");
      assertThat(hasThreads()).isTrue();
    }
    assertThat(master.command("LLEN", "chat")).isEqualTo(1L);
    await().until(() -> !hasThreads());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anObjectThatIsNeverReturnedDelaysTheCloseByTheCallTimeout(boolean limited) {
    Pool<Jedis> pool = pool(limited, Duration.ofSeconds(1));
    try (Jedis forgotten = pool.getResource()) {
      pool.close();

      await().until(() -> !hasThreads());
      assertThatThrownBy(() -> forgotten.get("key")).hasMessageContaining("closed");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void subscriptionsEndAtOnce(boolean limited) {
    Pool<Jedis> pool = pool(limited, Waits.NEVER_EXPIRES);
    JedisPubSub listener = new JedisPubSub() {};
    try (Jedis worker = pool.getResource();
        Jedis subscriber = pool.getResource()) {
      Future<?> subscription = callers.submit(() -> subscriber.subscribe(listener, "news"));
      await().until(listener::isSubscribed);

      pool.close();

      await().until(subscription::isDone);
      assertThatThrownBy(() -> subscriber.subscribe(new JedisPubSub() {}, "news"))
          .hasMessageContaining("is closed");
      assertThat(worker.incr("n")).isOne();
    }
  }

  @Test
  void aSuccessorGetsTheLeadAndThePortWhileTheBorrowersSurviveAFailover() {
    int port = stage.servers().ports().any(RedisServers.LOOPBACK);
    Map<String, String> settings = Map.of("sentinelPort.listen", "127.0.0.1:" + port);
    RedisFailoverClient first = stage.client(settings);
    stage.awaitHealthy(first);
    JedisPool pool = first.asPool();
    try (Jedis jedis = pool.getResource()) {
      pool.close();

      assertThat(ElectionStage.leads(first)).isFalse();
      RedisFailoverClient second = stage.client(settings);
      stage.awaitHealthy(second);
      master.kill();
      assertThat(jedis.get("key")).isNull();
      stage.group().awaitMasterOtherThan(master);
      assertThat(jedis.set("key", "value")).isEqualTo("OK");
      assertThat(ElectionStage.leads(first)).isFalse();
    }
  }

  @Test
  void aSuccessorGetsThePortAndTheStateDirectoryOfAVoter() {
    NodeAddress address =
        new NodeAddress(RedisServers.LOOPBACK, stage.servers().ports().any(RedisServers.LOOPBACK));
    MonitorConfig voter =
        MonitorConfig.builder()
            .voters(address)
            .listen(address)
            .stateDirectory(stage.servers().scratch("voter"))
            .build();
    Supplier<RedisFailoverClient> start =
        () ->
            RedisFailoverClient.builder()
                .nodes(stage.group().addresses())
                .monitor(voter)
                .callTimeout(Waits.DEFAULT)
                .startTimeout(Waits.DEFAULT)
                .build();
    try (RedisFailoverClient first = start.get();
        Jedis jedis = first.asPool().getResource()) {
      Readiness.await(stage.group(), first);
      first.asPool().close();

      assertThat(jedis.incr("n")).isOne();
      try (RedisFailoverClient second = start.get()) {
        assertThat(second.incr("n")).isEqualTo(2);
        assertThat(jedis.incr("n")).isEqualTo(3);
      }
    }
  }
}
