package io.github.jedisfailover.integration.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.RedisCallback;
import org.springframework.data.redis.core.StringRedisTemplate;

/** A template closes a connection whose pipeline is open, as it does with Spring's own drivers. */
class OpenPipelineIT {
  private static final byte[] KEY = "n".getBytes(UTF_8);
  private static final String WARNING = "open pipeline";

  private final RedisServers servers = RedisServers.open();
  private final RedisNode node = servers.start();
  private final RedisStandaloneConfiguration address =
      new RedisStandaloneConfiguration(node.address().host(), node.port());
  private final RedisFailoverClient client =
      RedisFailoverClient.builder()
          .nodes(node.address())
          .settings(Map.of("pool.maxTotal", 1))
          .build();
  private final LogLines log = LogLines.from(Level.WARN);

  @AfterEach
  void stop() {
    log.close();
    client.close();
    servers.close();
  }

  @Test
  void springsJedisDeliversThePipeline() {
    var factory = new JedisConnectionFactory(address);
    factory.afterPropertiesSet();
    try {
      deliversPipelinesAndDiscardsTransactions(factory);
    } finally {
      factory.destroy();
    }
  }

  /** Lettuce does not wait for the replies, so it can lose the end of a longer pipeline. */
  @Test
  void lettuceDeliversAShortPipeline() {
    var factory = new LettuceConnectionFactory(address);
    factory.afterPropertiesSet();
    try {
      run(factory, connection -> pipeline(connection, 1));
      await().until(() -> "1".equals(client.get("n")));
    } finally {
      factory.destroy();
    }
  }

  @ParameterizedTest
  @EnumSource
  void theClientDeliversThePipeline(Compatibility compatibility) {
    var factory = new FailoverConnectionFactory(client);
    factory.setCompatibility(compatibility);
    deliversPipelinesAndDiscardsTransactions(factory);
    assertThat(log.with(WARNING)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aFailureIsLoggedBecauseTheTemplateIgnoresExceptions(Compatibility compatibility) {
    client.set("n", "0");
    var factory = new FailoverConnectionFactory(client.failingFast());
    factory.setCompatibility(compatibility);
    run(
        factory,
        connection -> {
          pipeline(connection, 10);
          node.kill();
        });
    assertThat(log.with(WARNING)).hasSize(1);
  }

  private void deliversPipelinesAndDiscardsTransactions(RedisConnectionFactory factory) {
    var values = new StringRedisTemplate(factory).opsForValue();
    for (int length : new int[] {1, 100, 12_000}) {
      run(
          factory,
          connection -> {
            pipeline(connection, length);
            connection.listCommands().lPush(KEY, KEY); // The reply is WRONGTYPE.
            connection.stringCommands().incr(KEY);
          });
      assertThat(values.getAndDelete("n")).isEqualTo(String.valueOf(length + 1));
    }
    for (boolean watches : new boolean[] {false, true}) {
      run(
          factory,
          connection -> {
            if (watches) {
              connection.watch(KEY);
            }
            connection.multi();
            connection.stringCommands().incr(KEY);
          });
      assertThat(values.get("n")).isNull();
    }
    run(
        factory,
        connection -> {
          pipeline(connection, 3);
          try {
            connection.execute("MULTI");
            connection.stringCommands().incr(KEY);
          } catch (RuntimeException e) { // A FailoverPipeline accepts no transaction.
            assertThat(e).hasStackTraceContaining("MULTI");
          }
        });
    assertThat(client.incr("n")).isEqualTo(4);
  }

  private static void pipeline(RedisConnection connection, int length) {
    connection.openPipeline();
    for (int i = 0; i < length; i++) {
      connection.stringCommands().incr(KEY);
    }
  }

  private static void run(RedisConnectionFactory factory, Consumer<RedisConnection> callback) {
    new StringRedisTemplate(factory)
        .execute(
            (RedisCallback<?>)
                connection -> {
                  callback.accept(connection);
                  return null;
                });
  }
}
