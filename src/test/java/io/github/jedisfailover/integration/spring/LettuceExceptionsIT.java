package io.github.jedisfailover.integration.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.data.redis.RedisConnectionFailureException;
import org.springframework.data.redis.RedisSystemException;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisPipelineException;
import org.springframework.data.redis.connection.stream.Consumer;
import org.springframework.data.redis.connection.stream.ReadOffset;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.core.ScanOptions;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** Covers the exception types of {@link Compatibility#LETTUCE} that need a fault. */
class LettuceExceptionsIT {
  private final RedisServers servers = RedisServers.open();
  private final RedisNode node = servers.start();
  private final RedisFailoverClient client =
      RedisFailoverClient.builder()
          .nodes(node.address())
          .callTimeout(Duration.ofMinutes(5))
          .build();

  @AfterEach
  void stop() {
    client.close();
    servers.close();
  }

  private static FailoverConnectionFactory factory(UnifiedJedis client) {
    FailoverConnectionFactory factory = new FailoverConnectionFactory(client);
    factory.setCompatibility(Compatibility.LETTUCE);
    return factory;
  }

  @Test
  void anErrorReplyIsASystemException() {
    StringRedisTemplate template = new StringRedisTemplate(factory(client));
    template.opsForStream().createGroup("orders", "billing");

    assertThatThrownBy(() -> template.opsForStream().createGroup("orders", "billing"))
        .isInstanceOf(RedisSystemException.class)
        .cause()
        .hasMessageStartingWith("BUSYGROUP");
    assertThat(factory(client).translateExceptionIfPossible(new JedisDataException("ERR")))
        .isInstanceOf(RedisSystemException.class);
  }

  @Test
  void aWriteWithoutAReplyTimesOutWithAnUnknownOutcome() {
    StringRedisTemplate template = new StringRedisTemplate(factory(client));
    template.opsForValue().increment("count");
    client.settings().callTimeout(Duration.ofSeconds(2));
    node.command("CLIENT", "PAUSE", "60000", "WRITE");

    assertThatThrownBy(() -> template.opsForValue().increment("count"))
        .isInstanceOf(QueryTimeoutException.class)
        .hasCauseInstanceOf(OutcomeUnknownException.class);
    try (RedisConnection connection = factory(client).getConnection()) {
      connection.openPipeline();
      connection.stringCommands().incr("count".getBytes(UTF_8));
      assertThatThrownBy(connection::closePipeline)
          .isInstanceOf(RedisPipelineException.class)
          .hasCauseInstanceOf(QueryTimeoutException.class);
    }
  }

  @Test
  void aClosedConnectionIsNoTimeout() {
    StringRedisTemplate template = new StringRedisTemplate(factory(client));
    template.opsForValue().increment("count"); // It creates the marker key.
    node.command("CLIENT", "PAUSE", "60000", "WRITE");
    CompletableFuture<Long> write =
        CompletableFuture.supplyAsync(() -> template.opsForValue().increment("count"));
    await().until(() -> "1".equals(node.info("clients").get("blocked_clients")));

    node.command("CLIENT", "KILL", "TYPE", "NORMAL");

    assertThatThrownBy(write::join).hasCauseInstanceOf(RedisConnectionFailureException.class);
  }

  @Test
  @SuppressWarnings("unchecked") // Spring's methods have generic varargs.
  void anOutageIsATimeoutExceptWhereSpringMustResume() {
    FailoverConnectionFactory factory = factory(client.within(Duration.ofMillis(100)));
    StringRedisTemplate template = new StringRedisTemplate(factory);
    node.kill();
    await().until(() -> !client.health().status().name().equals("UP"));

    assertThatThrownBy(() -> template.opsForValue().increment("count"))
        .isInstanceOf(QueryTimeoutException.class)
        .hasCauseInstanceOf(MasterUnavailableException.class);
    assertThatThrownBy(() -> template.opsForValue().get("count"))
        .isInstanceOf(QueryTimeoutException.class);
    assertThatThrownBy(() -> template.scan(ScanOptions.NONE))
        .isInstanceOf(QueryTimeoutException.class);

    StreamOffset<String> next = StreamOffset.create("orders", ReadOffset.lastConsumed());
    assertThatThrownBy(() -> template.opsForStream().read(Consumer.from("billing", "one"), next))
        .isInstanceOf(RedisConnectionFailureException.class);
    assertThatThrownBy(() -> template.opsForStream().read(StreamOffset.latest("orders")))
        .isInstanceOf(RedisConnectionFailureException.class);
    try (RedisConnection connection = factory.getConnection()) {
      assertThatThrownBy(
              () -> connection.subscribe((message, pattern) -> {}, "news".getBytes(UTF_8)))
          .isInstanceOf(RedisConnectionFailureException.class);
    }
  }
}
