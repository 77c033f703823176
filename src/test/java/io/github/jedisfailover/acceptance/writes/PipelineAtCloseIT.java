package io.github.jedisfailover.acceptance.writes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.internal.base.jedis.JedisOverClient;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Waits;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Each client type delivers a pipeline that is still open at the close, or reports the failure. */
@SuppressWarnings("deprecation") // JedisPool is the peer of JedisFailoverPool.
class PipelineAtCloseIT {
  private static final String WARNING = "open pipeline";

  /** With one connection, the next call shows a leak or an unread reply. */
  private static final Map<String, Object> SETTINGS = Map.of("pool.maxTotal", 1);

  private final RedisServers servers = RedisServers.open();
  private final RedisNode node = servers.start();
  private final LogLines log = LogLines.from(Level.WARN);
  private final Deque<AutoCloseable> clients = new ArrayDeque<>();

  /** The names with "CLIENT" close the pipeline. The others close only its connection. */
  enum Way {
    STOCK_POOL,
    STOCK_CLIENT,
    FAILOVER_CLIENT,
    REDIS_CLIENT,
    POOL,
    POOL_DISCONNECT,
    POOL_OWN_PIPELINE,
    CONNECTION,
    ADAPTER,
    ADAPTER_DISCONNECT
  }

  private interface Step {
    void run() throws Exception;
  }

  private record Open(AbstractPipeline pipeline, Runnable closing) {
    Open increment(int times) {
      for (int i = 0; i < times; i++) {
        pipeline.incr("n");
      }
      return this;
    }

    void close() {
      closing.run();
    }
  }

  @AfterEach
  void stop() throws Exception {
    try (servers;
        log) {
      while (!clients.isEmpty()) {
        clients.pop().close();
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void writesArriveAndAnOpenTransactionIsDiscarded(Way way) {
    Supplier<Open> source = source(way);
    for (int length : new int[] {1, 100, 12_000}) {
      Open open = source.get().increment(length);
      open.pipeline().lpush("n", "The reply is WRONGTYPE");
      open.increment(1).close();
      assertThat(node.command("GETDEL", "n")).isEqualTo(String.valueOf(length + 1));
      assertClean(source);
    }
    if (way != Way.FAILOVER_CLIENT) { // Its pipelines accept no MULTI.
      Open open = source.get().increment(3);
      open.pipeline().sendCommand(Command.MULTI, new String[0]);
      open.increment(1).close();
      assertThat(node.command("GETDEL", "n")).isEqualTo("3");
    }
    if (!way.name().startsWith("STOCK")) { // Jedis leaves the MULTI to the next borrower.
      assertClean(source);
    }
    assertThat(log.with(WARNING)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aFailureIsThrownOrLogged(Way way) {
    Open open = source(way).get().increment(10);
    node.kill();
    if (way.name().endsWith("CLIENT")) {
      assertThatThrownBy(open::close).isInstanceOf(JedisConnectionException.class);
      assertThat(log.with(WARNING)).isEmpty();
    } else if (way == Way.STOCK_POOL) {
      node.start(); // The pool replaces the connection at once.
      open.close(); // It only logs a warning, with a logger of Jedis.
    } else {
      open.close();
      assertThat(log.with(WARNING)).hasSize(1);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POOL", "CONNECTION", "ADAPTER"})
  void aRefusalByADemotedMasterIsLogged(Way way) {
    Open open = source(way).get();
    open.pipeline().sendCommand(Command.SELECT, "1"); // This prevents a replay.
    open.increment(10);
    node.replicaOf(servers.start());
    open.close();
    assertThat(log.with(WARNING)).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource(names = {"POOL", "CONNECTION", "ADAPTER"})
  void aRefusalBecauseOfTheMastersStateIsLogged(Way way) {
    Supplier<Open> source = source(way);
    Map.of("min-replicas-to-write", "NOREPLICAS", "maxmemory", "OOM")
        .forEach(
            (setting, error) -> {
              Open open = source.get().increment(10);
              node.command("CONFIG", "SET", setting, "1");
              open.close();
              node.command("CONFIG", "SET", setting, "0");
              assertThat(log.with(WARNING)).filteredOn(line -> line.contains(error)).hasSize(1);
            });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anotherThreadAbortsAPipelineByInvalidatingItsConnection(boolean asBroken) throws Exception {
    JedisFailoverPool pool = failoverPool();
    Jedis jedis = pool.getResource();
    jedis.pipelined().incr("n");
    inAnotherThread(
        () -> {
          if (asBroken) {
            pool.returnBrokenResource(jedis);
          } else {
            pool.invalidateObject(jedis);
          }
        });
    assertThat(jedis.isConnected()).isFalse();
    assertClean(closing(pool::getResource, Jedis::pipelined));
  }

  @ParameterizedTest
  @EnumSource(names = {"POOL", "CONNECTION", "ADAPTER"})
  void anotherThreadDeliversAPipelineByClosingItsConnection(Way way) throws Exception {
    inAnotherThread(source(way).get().increment(10)::close);
    assertThat(node.command("GET", "n")).isEqualTo("10");
  }

  private static void inAnotherThread(Step step) throws Exception {
    try (Callers callers = new Callers()) {
      Waits.resultOf(
          callers.submit(
              () -> {
                step.run();
                return true;
              }));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POOL", "CONNECTION", "ADAPTER"})
  void aFailureThatWasThrownIsNotLoggedAgain(Way way) {
    Open open = source(way).get().increment(10);
    node.kill();
    assertThatThrownBy(open.pipeline()::sync).isInstanceOf(JedisConnectionException.class);
    open.close();
    assertThat(log.with(WARNING)).isEmpty();
  }

  @Test
  void aConnectionThatTheClientHasAbortedIsLogged() throws Exception {
    RedisFailoverClient client =
        kept(RedisFailoverClient.builder().nodes(node.address()).settings(SETTINGS).build());
    Open open = closing(client.asPool()::getResource, Jedis::pipelined).get().increment(10);
    client.close();
    open.close();
    assertThat(log.with(WARNING)).hasSize(1);
  }

  private static void assertClean(Supplier<Open> source) {
    Open next = source.get();
    var reply = next.pipeline().get("n");
    next.pipeline().sync();
    next.close();
    assertThat(reply.get()).isNull();
  }

  private Supplier<Open> source(Way way) {
    String host = node.address().host();
    return switch (way) {
      case STOCK_POOL ->
          closing(kept(new JedisPool(host, node.port()))::getResource, Jedis::pipelined);
      case STOCK_CLIENT -> pipelines(kept(RedisClient.create(host, node.port())));
      case FAILOVER_CLIENT -> pipelines(failover().failoverClient().failingFast());
      case REDIS_CLIENT -> pipelines(failover().redisClient());
      case POOL -> closing(pool(), Jedis::pipelined);
      case POOL_DISCONNECT -> disconnecting(pool());
      case POOL_OWN_PIPELINE -> closing(pool(), Pipeline::new);
      case CONNECTION -> borrowing(failover().redisClient());
      case ADAPTER -> closing(adapters(), Jedis::pipelined);
      case ADAPTER_DISCONNECT -> disconnecting(adapters());
    };
  }

  private static Supplier<Open> pipelines(UnifiedJedis client) {
    return () -> {
      AbstractPipeline pipeline = client.pipelined();
      return new Open(pipeline, pipeline::close);
    };
  }

  private static Supplier<Open> borrowing(RedisClient client) {
    return () -> {
      Connection connection = client.getPool().getResource();
      return new Open(new Pipeline(connection), connection::close);
    };
  }

  private static Supplier<Open> closing(Supplier<Jedis> pool, Function<Jedis, Pipeline> opening) {
    return () -> {
      Jedis jedis = pool.get();
      return new Open(opening.apply(jedis), jedis::close);
    };
  }

  private static Supplier<Open> disconnecting(Supplier<Jedis> pool) {
    return () -> {
      Jedis jedis = pool.get();
      return new Open(
          jedis.pipelined(),
          () -> {
            try (jedis) {
              jedis.disconnect();
            }
          });
    };
  }

  private Supplier<Jedis> adapters() {
    UnifiedJedis client = failover().failoverClient();
    return () -> new JedisOverClient(client);
  }

  private Supplier<Jedis> pool() {
    return failoverPool()::getResource;
  }

  private JedisFailoverPool failoverPool() {
    return kept(JedisFailoverPool.builder().nodes(node.address()).settings(SETTINGS).build());
  }

  private RedisFailover failover() {
    return kept(RedisFailover.builder().nodes(node.address()).settings(SETTINGS).build());
  }

  private <T extends AutoCloseable> T kept(T client) {
    clients.push(client);
    return client;
  }
}
