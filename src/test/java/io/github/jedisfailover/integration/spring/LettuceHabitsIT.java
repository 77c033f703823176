package io.github.jedisfailover.integration.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.ReturnType;
import org.springframework.data.redis.core.RedisCallback;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;

/** Uses of a connection that a comparison of single calls with Lettuce does not show. */
class LettuceHabitsIT {
  private static final byte[] KEY = bytes("key");

  private final RedisServers servers = RedisServers.open();
  private final RedisNode node = servers.start();
  private RedisFailoverClient client;

  @AfterEach
  void stop() {
    client.close();
    servers.close();
  }

  private FailoverConnectionFactory factory(Compatibility compatibility, String protocol) {
    client =
        RedisFailoverClient.builder()
            .nodes(node.address())
            .settings(Map.of("protocol", protocol))
            .build();
    FailoverConnectionFactory factory = new FailoverConnectionFactory(client);
    factory.setCompatibility(compatibility);
    return factory;
  }

  private FailoverConnectionFactory factory(Compatibility compatibility) {
    return factory(compatibility, "auto");
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  @ParameterizedTest
  @CsvSource({"JEDIS, auto", "LETTUCE, auto", "JEDIS, resp3"})
  @SuppressWarnings("unchecked") // A batch returns the hash among its results.
  void aHashKeepsTheServersOrder(Compatibility compatibility, String protocol) {
    List<String> fields = IntStream.range(0, 20).mapToObj(i -> "item" + i * 7 % 20).toList();
    fields.forEach(field -> node.command("HSET", "key", field, "of " + field));
    List<Object> replies = new ArrayList<>();
    try (RedisConnection connection = factory(compatibility, protocol).getConnection()) {
      replies.add(connection.hashCommands().hGetAll(KEY));
      assertThat(connection.hashCommands().hGetAll(bytes("none"))).isEmpty();
      connection.openPipeline();
      connection.hashCommands().hGetAll(KEY);
      replies.addAll(connection.closePipeline());
      connection.watch(KEY);
      replies.add(connection.hashCommands().hGetAll(KEY));
      connection.multi();
      connection.hashCommands().hGetAll(KEY);
      replies.addAll(connection.exec());
    }

    assertThat(replies)
        .hasSize(4)
        .map(reply -> (Map<byte[], byte[]>) reply)
        .allSatisfy(
            hash -> {
              assertThat(hash.entrySet().stream().map(entry -> new String(entry.getKey(), UTF_8)))
                  .containsExactlyElementsOf(fields);
              assertThat(hash.get(bytes("item7"))).isEqualTo(bytes("of item7"));
              assertThat(hash.remove(bytes("item7"))).isNotNull();
              assertThat(hash.containsKey(bytes("item7"))).isFalse();
            });
  }

  @Test
  void aNullValueIsAnEmptyStringWhereLettuceAcceptsIt() {
    try (RedisConnection connection = factory(Compatibility.LETTUCE).getConnection()) {
      connection.hashCommands().hMSet(KEY, Collections.singletonMap(bytes("avatar"), null));
      connection.stringCommands().mSet(Collections.singletonMap(bytes("text"), null));
      connection.execute("SET", bytes("raw"), null);
      connection.openPipeline();
      connection.listCommands().rPush(bytes("list"), bytes("a"), null);
      connection
          .scriptingCommands()
          .eval(bytes("return #ARGV[1]"), ReturnType.INTEGER, 1, KEY, null);
      assertThat(connection.closePipeline()).containsExactly(2L, 0L);

      assertThatThrownBy(() -> connection.setCommands().sAdd(bytes("set"), bytes("a"), null))
          .isInstanceOf(IllegalArgumentException.class);
    }

    assertThat(client.hgetAll("key")).isEqualTo(Map.of("avatar", ""));
    assertThat(client.mget("text", "raw", "set")).containsExactly("", "", null);
    assertThat(client.lrange("list", 0, -1)).containsExactly("a", "");
  }

  @Test
  void aNullValueStillThrowsWithoutTheProperty() {
    try (RedisConnection connection = factory(Compatibility.JEDIS).getConnection()) {
      assertThatThrownBy(() -> connection.listCommands().rPush(KEY, bytes("a"), null))
          .isInstanceOf(RuntimeException.class);
    }
    assertThat(client.exists(KEY)).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void theNativeConnectionCausesOneWarningWithTheProperty(Compatibility compatibility) {
    StringRedisTemplate redis = new StringRedisTemplate(factory(compatibility));
    try (LogLines log = LogLines.from(Level.WARN)) {
      redis.opsForValue().set("key", "value");
      assertThat(log.with("getNativeConnection")).isEmpty();

      for (int i = 0; i < 2; i++) {
        assertThat(redis.execute((RedisCallback<Object>) RedisConnection::getNativeConnection))
            .isNotNull();
      }

      assertThat(log.with(getClass().getName() + " calls getNativeConnection()"))
          .hasSize(compatibility == Compatibility.LETTUCE ? 1 : 0);
    }
  }

  @Test
  void onlyADirectSubscriptionCausesAWarning() throws Exception {
    FailoverConnectionFactory factory = factory(Compatibility.LETTUCE);
    RedisMessageListenerContainer container = new RedisMessageListenerContainer();
    container.setConnectionFactory(factory);
    container.addMessageListener((message, pattern) -> {}, new ChannelTopic("contained"));
    container.afterPropertiesSet();
    try (LogLines log = LogLines.from(Level.WARN)) {
      container.start();
      await().until(() -> client.publish("contained", "text") == 1);
      assertThat(log.with("subscribe()")).isEmpty();

      StringRedisTemplate redis = new StringRedisTemplate(factory);
      for (String channel : List.of("first", "second")) {
        RedisCallback<Object> subscription =
            connection -> {
              connection.subscribe((message, pattern) -> {}, bytes(channel));
              return null;
            };
        CompletableFuture.runAsync(
            () -> redis.execute(subscription), task -> new Thread(task).start());
        await().until(() -> client.publish(channel, "text") == 1);
      }

      assertThat(log.with("subscribe()"))
          .singleElement()
          .asString()
          .contains(getClass().getName(), "RedisMessageListenerContainer");
    } finally {
      container.destroy();
    }
  }
}
