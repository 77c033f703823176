package io.github.jedisfailover.integration.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.core.task.SyncTaskExecutor;
import org.springframework.data.redis.connection.DefaultStringRedisConnection;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.core.Cursor;
import org.springframework.data.redis.core.ScanOptions;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.PatternTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.data.redis.listener.Topic;

/** Covers where Spring's connections omit the marker keys of {@code retryWrites}. */
class HiddenMarkersIT {
  private static final String OTHER_CLIENTS = "app:jedis-failover-sent-0123456789abcdef";
  private static final Set<String> KEYS =
      Set.of("order", "jedis-failover-sent-0123456789abcdeg", OTHER_CLIENTS + "0");
  private static final byte[] ALL = {'*'};

  private final RedisServers servers = RedisServers.open();
  private final RedisNode node = servers.start();
  private final RedisFailoverClient client =
      RedisFailoverClient.builder().nodes(node.address()).build();
  private final FailoverConnectionFactory factory = new FailoverConnectionFactory(client);
  private final StringRedisTemplate redis = new StringRedisTemplate(factory);

  @BeforeEach
  void write() {
    node.command("SET", OTHER_CLIENTS, "1");
    KEYS.forEach(key -> redis.opsForValue().set(key, "1"));
  }

  @AfterEach
  void stop() {
    client.close();
    servers.close();
  }

  private static List<String> texts(Object keys) {
    return ((Collection<?>) keys).stream().map(key -> new String((byte[]) key, UTF_8)).toList();
  }

  @Test
  @SuppressWarnings("deprecation") // Applications still call the connection's own methods.
  void keysOmitsThemUnlessThePatternNamesThem() {
    assertThat(redis.keys("*")).isEqualTo(KEYS);
    assertThat(redis.keys("app:jedis-failover-sent-*")).contains(OTHER_CLIENTS);
    try (RedisConnection connection = factory.getConnection()) {
      assertThat(texts(connection.keys(ALL))).hasSameElementsAs(KEYS);
      assertThat(new DefaultStringRedisConnection(connection).keys("*")).hasSameElementsAs(KEYS);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void pipelinesAndTransactionsOmitThem(boolean convertsResults) {
    factory.setConvertPipelineAndTxResults(convertsResults);
    try (RedisConnection connection = factory.getConnection()) {
      connection.openPipeline();
      connection.keyCommands().keys(ALL);
      assertThat(texts(connection.closePipeline().get(0))).hasSameElementsAs(KEYS);
      connection.multi();
      connection.keyCommands().keys(ALL);
      assertThat(texts(connection.exec().get(0))).hasSameElementsAs(KEYS);
    }
  }

  @Test
  void scanOmitsThemUnlessThePatternNamesThem() {
    try (Cursor<String> keys = redis.scan(ScanOptions.scanOptions().count(1).build())) {
      assertThat(keys.stream().toList()).hasSameElementsAs(KEYS);
      assertThat(keys.getPosition()).isEqualTo(KEYS.size());
    }
    try (Cursor<String> keys =
        redis.scan(ScanOptions.scanOptions().match("*jedis-failover-sent-*").build())) {
      assertThat(keys.stream().toList()).contains(OTHER_CLIENTS);
    }
  }

  @Test
  void aSetKeepsAMemberWithSuchAName() {
    redis.opsForSet().add("names", OTHER_CLIENTS);
    try (Cursor<String> members = redis.opsForSet().scan("names", ScanOptions.NONE)) {
      assertThat(members.stream().toList()).containsExactly(OTHER_CLIENTS);
    }
  }

  @Test
  void listenersReceiveTheirEventsOnlyByName() throws Exception {
    node.command("CONFIG", "SET", "notify-keyspace-events", "AKE");
    var container = new RedisMessageListenerContainer();
    container.setConnectionFactory(factory);
    container.setTaskExecutor(new SyncTaskExecutor());
    container.setSubscriptionExecutor(new SimpleAsyncTaskExecutor());
    container.afterPropertiesSet();
    List<String> all = listen(container, new PatternTopic("__key*"));
    List<String> sets = listen(container, new ChannelTopic("__keyevent@0__:set"));
    List<String> named = listen(container, new PatternTopic("__keyspace@*:app:jedis-failover-*"));
    List<String> one = listen(container, new ChannelTopic("__keyspace@0__:" + OTHER_CLIENTS));
    List<String> plain = listen(container, new ChannelTopic("news"));
    container.start();
    try {
      await().until(() -> Long.valueOf(2).equals(node.command("PUBSUB", "NUMPAT")));
      await().until(() -> ((List<?>) node.command("PUBSUB", "CHANNELS")).size() >= 3);
      node.command("SET", OTHER_CLIENTS, "2");
      redis.opsForValue().set("order", "2");
      redis.convertAndSend("news", OTHER_CLIENTS);
      await().until(() -> !plain.isEmpty());
      assertThat(all).containsExactly("set", "order");
      assertThat(sets).containsExactly("order");
      assertThat(named).containsExactly("set");
      assertThat(one).containsExactly("set");
    } finally {
      container.destroy();
    }
  }

  private static List<String> listen(RedisMessageListenerContainer container, Topic topic) {
    List<String> bodies = new CopyOnWriteArrayList<>();
    container.addMessageListener(
        (message, pattern) -> bodies.add(new String(message.getBody(), UTF_8)), topic);
    return bodies;
  }
}
