package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.internal.base.jedis.JedisOverClient;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.stream.Consumer;
import org.springframework.data.redis.connection.stream.MapRecord;
import org.springframework.data.redis.connection.stream.ReadOffset;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer.StreamMessageListenerContainerOptions;
import org.springframework.data.redis.stream.Subscription;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.params.XReadGroupParams;
import redis.clients.jedis.util.SafeEncoder;

/** Covers which commands of a consumer group are retried after their connection breaks. */
class StreamListenerIT {
  private static final Consumer CONSUMER = Consumer.from("g", "c");
  private static final StreamOffset<String> NEW =
      StreamOffset.create("s", ReadOffset.lastConsumed());

  private final RedisServers servers = RedisServers.open();
  private final RedisNode node = servers.start();
  private final RedisFailoverClient client =
      RedisFailoverClient.builder().nodes(node.address()).build();
  private final FailoverConnectionFactory factory = new FailoverConnectionFactory(client);
  private final List<String> received = new CopyOnWriteArrayList<>();
  private final List<Throwable> errors = new CopyOnWriteArrayList<>();
  private StreamMessageListenerContainer<String, MapRecord<String, String, String>> container;

  @BeforeEach
  void start() {
    node.command("XGROUP", "CREATE", "s", "g", "$", "MKSTREAM");
    factory.afterPropertiesSet();
    container =
        StreamMessageListenerContainer.create(
            factory,
            StreamMessageListenerContainerOptions.builder()
                .pollTimeout(Waits.NEVER_EXPIRES)
                .errorHandler(errors::add)
                .build());
    container.start();
  }

  @AfterEach
  void stop() {
    container.stop();
    factory.destroy();
    client.close();
    servers.close();
  }

  @Test
  void aListenerContinuesWithAWarning() {
    try (LogLines log = LogLines.from(Level.WARN)) {
      container.receive(CONSUMER, NEW, this::receive);
      breakTheBlockedCall();
      breakTheBlockedCall();
      deliversANewEntry();
      assertThat(errors).isEmpty();
      assertThat(log.with("Entries may be pending")).hasSize(1);
    }
  }

  @Test
  void closingTheClientLogsNoRetry() {
    try (LogLines log = LogLines.from(Level.WARN)) {
      Subscription subscription = container.receive(CONSUMER, NEW, this::receive);
      awaitBlocked(1);
      client.close();
      await().until(() -> !subscription.isActive());
      assertThat(log.with("retrying XREADGROUP")).isEmpty();
    }
  }

  @Test
  void aNoackListenerContinuesWithAWarning() {
    try (LogLines log = LogLines.from(Level.WARN)) {
      container.receiveAutoAck(CONSUMER, NEW, this::receive);
      breakTheBlockedCall();
      deliversANewEntry();
      assertThat(errors).isEmpty();
      assertThat(log.with("Entries may be lost")).hasSize(1);
    }
  }

  /** The socket timeout applies to a raw command, also if it blocks. */
  @Test
  void aNoackReadIsNotRetriedAfterATimeout() {
    client.settings().socketTimeout(Duration.ofMillis(300)).callTimeout(Waits.DEFAULT);
    assertThatThrownBy(() -> rawGroupRead("GROUP g c BLOCK 30000 NOACK STREAMS s >"))
        .hasCauseInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void aNoackReadThatDoesNotBlockIsNotRetried() {
    client.settings().socketTimeout(Waits.DEFAULT);
    pauseWrites();
    Future<?> reply = interrupted(() -> rawGroupRead("GROUP g BLOCK NOACK STREAMS s >"));
    node.command("CLIENT", "UNPAUSE");
    assertThatThrownBy(() -> Waits.resultOf(reply))
        .cause()
        .hasCauseInstanceOf(OutcomeUnknownException.class);
  }

  @ParameterizedTest
  @EnumSource(names = {"ALL", "OFF"})
  void aListenerSurvivesAStallDuringItsAcknowledgement(SharedConnections multiplexing) {
    client
        .settings()
        .socketTimeout(Duration.ofMillis(300))
        .callTimeout(Waits.DEFAULT)
        .change("sharedConnections", multiplexing.name());
    container.receive(
        CONSUMER,
        NEW,
        entry -> {
          node.command("CLIENT", "PAUSE", "1000", "WRITE");
          new StringRedisTemplate(factory).opsForStream().acknowledge("g", entry);
          receive(entry);
        });
    deliversANewEntry();
    awaitBlocked(1);
    assertThat(errors).isEmpty();
    assertThat(client.xpending("s", "g").getTotal()).isZero();
  }

  @Test
  void aListenersXaddIsNotRetried() {
    client.settings().socketTimeout(Waits.DEFAULT);
    pauseWrites();
    Future<?> reply =
        interrupted(
            () -> new StringRedisTemplate(factory).opsForStream().add("s", Map.of("k", "v")));
    node.command("CLIENT", "UNPAUSE");
    assertThatThrownBy(() -> Waits.resultOf(reply))
        .cause()
        .hasCauseInstanceOf(OutcomeUnknownException.class);
  }

  /** Creates the marker key first, so that the pause holds the write itself. */
  private void pauseWrites() {
    client.set("first", "write");
    node.command("CLIENT", "PAUSE", "" + Waits.NEVER_EXPIRES.toMillis(), "WRITE");
  }

  private Object rawGroupRead(String arguments) {
    try (RedisConnection connection = factory.getConnection()) {
      return connection.execute("XREADGROUP", SafeEncoder.encodeMany(arguments.split(" ")));
    }
  }

  /** Spring Data up to 4.0 uses the connection over a {@code Jedis} object. */
  @ParameterizedTest
  @CsvSource({
    "xreadgroup, GROUP g c BLOCK 0 STREAMS s >, true",
    "XREADGROUP, BLOCK 0 GROUP g NOACK STREAMS s >, true",
    "XREADGROUP, GROUP g STREAMS BLOCK 0 noack STREAMS s >, true",
    "BLPOP, list 0, false"
  })
  void aRawXreadgroupIsRetriedButBlpopIsNot(String name, String arguments, boolean retried)
      throws Exception {
    client.settings().socketTimeout(Waits.DEFAULT);
    byte[][] raw = SafeEncoder.encodeMany(arguments.split(" "));
    try (RedisConnection current = factory.getConnection();
        Jedis older = new JedisOverClient(client)) {
      for (Callable<?> call :
          List.<Callable<?>>of(
              () -> current.execute(name, raw),
              () -> older.sendCommand(() -> SafeEncoder.encode(name), raw))) {
        Future<?> reply = interrupted(call);
        if (retried) {
          node.command("XADD", "s", "*", "k", "v");
          assertThat(Waits.resultOf(reply)).isNotNull();
        } else {
          assertThatThrownBy(() -> Waits.resultOf(reply))
              .hasStackTraceContaining("OutcomeUnknownException");
        }
      }
    }
  }

  @Test
  void aDirectCallOnTheSameThreadIsNotRetried() {
    Future<?> reply =
        interrupted(
            () -> {
              new StringRedisTemplate(factory).opsForStream().size("s");
              return client.xreadGroup(
                  "g",
                  "c",
                  XReadGroupParams.xReadGroupParams().block(0),
                  Map.of("s", StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY));
            });
    assertThatThrownBy(() -> Waits.resultOf(reply))
        .hasCauseInstanceOf(OutcomeUnknownException.class);
  }

  private Future<?> interrupted(Callable<?> call) {
    FutureTask<?> reply = new FutureTask<>(call);
    new Thread(reply, "test-consumer").start();
    breakTheBlockedCall();
    return reply;
  }

  private void receive(MapRecord<String, String, String> entry) {
    received.add(entry.getId().getValue());
  }

  private void deliversANewEntry() {
    String id = (String) node.command("XADD", "s", "*", "k", "v");
    await().untilAsserted(() -> assertThat(received).containsExactly(id));
  }

  private void awaitBlocked(int clients) {
    await().until(() -> Integer.parseInt(node.info("clients").get("blocked_clients")) == clients);
  }

  private void breakTheBlockedCall() {
    awaitBlocked(1);
    node.command("CLIENT", "LIST")
        .toString()
        .lines()
        .filter(line -> line.contains(" flags=b "))
        .forEach(line -> node.command("CLIENT", "KILL", "ID", line.split("[= ]")[1]));
  }
}
