package io.github.jedisfailover.acceptance.retries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.commands.KeyCommands;
import redis.clients.jedis.resps.ScanResult;

/** No client type shows the marker key of an earlier release, which is among the keys. */
@NullMarked
class MarkerFilterIT {
  private static final String MARKER = "jedis-failover-sent-0123456789abcdef";
  private static final Set<String> KEYS = Set.of("names");

  @AutoClose private final RedisServers servers = RedisServers.open();
  @AutoClose private final Callers callers = new Callers();
  private final RedisNode node = servers.start("--notify-keyspace-events", "AKE");

  @BeforeEach
  void write() {
    node.command("SET", MARKER, "");
    node.command("RPUSH", "names", MARKER);
  }

  @ParameterizedTest
  @ValueSource(strings = {"resp2", "resp3"})
  void theClientsHideIt(String protocol) throws Exception {
    Map<String, String> settings = settings(protocol);
    try (RedisFailoverClient own = RedisFailoverClient.builder().settings(settings).build();
        RedisFailover failover = RedisFailover.builder().settings(settings).build()) {
      for (UnifiedJedis client : List.of(own, failover.redisClient())) {
        assertListings(client);
        assertPipeline(client.pipelined());
        assertTransaction(client.multi());
        assertEvents(listener -> client.psubscribe(listener, "__key*"), own);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"resp2", "resp3"})
  void poolObjectsAndBorrowedConnectionsHideIt(String protocol) throws Exception {
    Map<String, String> settings = settings(protocol);
    try (RedisFailoverClient client = RedisFailoverClient.builder().settings(settings).build();
        RedisFailover failover = RedisFailover.builder().settings(settings).build();
        Connection borrowed = failover.redisClient().getPool().getResource();
        Jedis bound = client.asPool().getResource();
        Jedis unbound = client.asPool().getResource()) {
      bound.select(1);
      bound.select(0);
      for (Jedis jedis : List.of(new Jedis(borrowed), bound, unbound)) {
        assertListings(jedis);
        assertPipeline(jedis.pipelined());
        assertTransaction(jedis.multi());
        assertEvents(listener -> jedis.psubscribe(listener, "__key*"), client);
        assertListings(jedis);
      }
    }
  }

  private Map<String, String> settings(String protocol) {
    return Map.of("nodes", node.address().toString(), "protocol", protocol);
  }

  private static void assertListings(KeyCommands client) {
    assertThat(client.keys("*")).isEqualTo(KEYS);
    assertThat(client.scan("0").getResult()).hasSameElementsAs(KEYS);
    assertThat(client.keys("jedis-failover-*")).contains(MARKER);
  }

  private static void assertPipeline(AbstractPipeline pipeline) {
    pipeline.incr("names"); // An error must not shift the filter to another reply.
    Response<List<String>> values = pipeline.lrange("names", 0, -1);
    Response<Set<String>> keys = pipeline.keys("*");
    Response<ScanResult<String>> page = pipeline.scan("0");
    pipeline.sync();
    assertThat(values.get()).containsExactly(MARKER);
    assertThat(keys.get()).isEqualTo(KEYS);
    assertThat(page.get().getResult()).hasSameElementsAs(KEYS);
  }

  private static void assertTransaction(AbstractTransaction transaction) {
    transaction.del("absent");
    transaction.keys("*");
    transaction.lrange("names", 0, -1);
    assertThat(transaction.exec()).containsExactly(0L, KEYS, List.of(MARKER));
  }

  private void assertEvents(Consumer<JedisPubSub> subscribe, UnifiedJedis writer) throws Exception {
    List<String> events = new CopyOnWriteArrayList<>();
    JedisPubSub listener =
        new JedisPubSub() {
          @Override
          public void onPMessage(String pattern, String channel, String message) {
            events.add(message);
          }
        };
    Future<?> subscription = callers.submit(() -> subscribe.accept(listener));
    await().until(listener::isSubscribed);
    node.command("SET", MARKER, "");
    writer.lset("names", 0, MARKER);
    await().until(() -> events.contains("names"));
    listener.punsubscribe();
    Waits.resultOf(subscription);
    assertThat(events).containsExactly("lset", "names");
  }
}
