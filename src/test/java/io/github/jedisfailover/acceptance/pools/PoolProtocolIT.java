package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.FailoverBuilder;
import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.TcpServer;
import io.github.jedisfailover.testsupport.Waits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import org.json.JSONArray;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisPool;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.Response;
import redis.clients.jedis.json.Path;
import redis.clients.jedis.json.Path2;
import redis.clients.jedis.search.SearchResult;
import redis.clients.jedis.util.SafeEncoder;

/**
 * A pool's objects use the same protocol as those of a {@code JedisPool} with its configuration.
 */
@SuppressWarnings("deprecation") // Jedis 8 has deprecated JedisPool.
class PoolProtocolIT {
  private static final String PASSWORD = "secret";

  @AutoClose
  private static final RedisServers SERVERS = RedisServers.open(Access.password(PASSWORD));

  private static final RedisNode NODE = SERVERS.start();
  private static final HostAndPort ADDRESS = new HostAndPort(NODE.address().host(), NODE.port());

  @AutoClose private final Callers callers = new Callers();
  private final Queue<String> heard = new ConcurrentLinkedQueue<>();
  private final JedisPubSub listener =
      new JedisPubSub() {
        @Override
        public void onPong(String argument) {
          heard.add("pong of length " + argument.length());
        }

        @Override
        public void onMessage(String channel, String message) {
          heard.add(message);
        }
      };

  /** The ways to get a pool without naming a protocol version. Jedis' own pool is the control. */
  enum Kind {
    JEDIS,
    AS_POOL,
    AS_POOL_WITH_AUTO,
    AS_POOL_WITH_CLIENT_CONFIG,
    FAILOVER_POOL
  }

  private static DefaultJedisClientConfig.Builder login() {
    return DefaultJedisClientConfig.builder().password(PASSWORD);
  }

  private static JedisPool open(Kind kind, HostAndPort server) {
    JedisClientConfig own = login().build();
    return switch (kind) {
      case JEDIS -> new JedisPool(server, own);
      case AS_POOL -> client(server).settings(Map.of("password", PASSWORD)).build().asPool();
      case AS_POOL_WITH_AUTO ->
          client(server)
              .settings(Map.of("password", PASSWORD, "protocol", "auto"))
              .build()
              .asPool();
      case AS_POOL_WITH_CLIENT_CONFIG -> client(server).clientConfig(own).build().asPool();
      case FAILOVER_POOL -> at(server, JedisFailoverPool.builder()).clientConfig(own).build();
    };
  }

  private static RedisFailoverClient.Builder client(HostAndPort server) {
    return at(server, RedisFailoverClient.builder());
  }

  private static <B extends FailoverBuilder<B>> B at(HostAndPort server, B builder) {
    return builder.nodes(server.toString()).staticNodes();
  }

  @ParameterizedTest
  @EnumSource
  void redirectedInvalidationsReachTheListener(Kind kind) throws Exception {
    try (JedisPool pool = open(kind, ADDRESS);
        Jedis jedis = pool.getResource()) {
      String id = Long.toString(jedis.clientId());
      jedis.sendCommand(Command.CLIENT, "TRACKING", "ON", "REDIRECT", id, "BCAST", "PREFIX", "p:");
      Future<?> subscription = subscribe(jedis, "__redis__:invalidate");

      NODE.command("SET", "p:1", "v");

      await().untilAsserted(() -> assertThat(heard).containsExactly("p:1"));
      listener.unsubscribe();
      Waits.resultOf(subscription);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aKeepAliveIsAnsweredWithAnEmptyString(Kind kind) throws Exception {
    try (JedisPool pool = open(kind, ADDRESS);
        Jedis jedis = pool.getResource()) {
      Future<?> subscription = subscribe(jedis, "news");

      listener.ping();
      await().until(() -> !heard.isEmpty() || subscription.isDone());
      NODE.command("PUBLISH", "news", "later");

      await().until(() -> heard.size() == 2 || subscription.isDone());
      assertThat(heard).containsExactly("pong of length 0", "later");
      listener.unsubscribe();
      Waits.resultOf(subscription);
    }
  }

  private Future<?> subscribe(Jedis jedis, String channel) {
    Future<?> subscription =
        callers.submit(
            () -> {
              jedis.subscribe(listener, channel);
              return null;
            });
    await().until(listener::isSubscribed);
    return subscription;
  }

  @ParameterizedTest
  @EnumSource
  void numbersKeepTheServersText(Kind kind) {
    try (JedisPool pool = open(kind, ADDRESS);
        Jedis jedis = pool.getResource()) {
      jedis.zadd("scores", 1_700_000_000.5, "a");
      List<Object> replies = new ArrayList<>();
      replies.add(jedis.sendCommand(Command.ZSCORE, "scores", "a"));
      replies.add(jedis.eval(SafeEncoder.encode("return {double=1700000000.5}")));
      Pipeline pipeline = jedis.pipelined();
      pipeline.sendCommand(Command.ZSCORE, "scores", "a");
      replies.addAll(pipeline.syncAndReturnAll());

      assertThat(replies).map(SafeEncoder::encodeObject).hasSize(3).containsOnly("1700000000.5");
    }
  }

  @ParameterizedTest
  @EnumSource
  void pipelinedModuleCommandsHaveTheirUsualResults(Kind kind) throws Exception {
    try (TcpServer proxy = new TcpServer(client -> ModuleProxy.serve(client, NODE, callers));
        JedisPool pool =
            open(kind, new HostAndPort(proxy.address().host(), proxy.address().port()));
        Jedis jedis = pool.getResource()) {
      Pipeline pipeline = jedis.pipelined();
      Response<List<Class<?>>> type = pipeline.jsonType("doc", Path2.ROOT_PATH);
      Response<Double> number = pipeline.jsonNumIncrBy("doc", Path.of(".n"), 1);
      Response<Object> numbers = pipeline.jsonNumIncrBy("doc", Path2.of("$.n"), 1);
      Response<SearchResult> found = pipeline.ftSearch("index", "*");
      pipeline.sync();

      assertThat(type.get()).containsExactly(Object.class);
      assertThat(number.get()).isEqualTo(3);
      assertThat(numbers.get()).isInstanceOf(JSONArray.class).hasToString("[3]");
      assertThat(found.get().getDocuments().get(0).getString("n")).isEqualTo("3");
    }
  }

  @Test
  void aConfiguredResp3GivesTheRepliesOfAJedisPoolWithResp3() {
    JedisClientConfig resp3 = login().protocol(RedisProtocol.RESP3).build();
    try (JedisPool plain = new JedisPool(ADDRESS, resp3);
        JedisPool asPool = client(ADDRESS).clientConfig(resp3).build().asPool();
        JedisPool limited = at(ADDRESS, JedisFailoverPool.builder()).clientConfig(resp3).build()) {
      for (JedisPool pool : List.of(plain, asPool, limited)) {
        try (Jedis jedis = pool.getResource()) {
          jedis.zadd("halves", 1.5, "a");
          assertThat(jedis.sendCommand(Command.ZSCORE, "halves", "a")).isEqualTo(1.5);
          assertThat(jedis.zrangeWithScores("halves", 0, -1).get(0).getScore()).isEqualTo(1.5);
        }
      }
    }
  }
}
