package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.stream.Consumer;
import org.springframework.data.redis.connection.stream.ReadOffset;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.connection.stream.StreamReadOptions;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer.StreamMessageListenerContainerOptions;
import org.springframework.data.redis.stream.Subscription;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.params.XReadParams;

/** Covers Spring's blocking stream reads during an outage. */
@SuppressWarnings("unchecked") // Spring's reads have generic varargs.
class StreamOutageIT {
  private static final Duration CALL_TIMEOUT = Duration.ofMillis(300);
  private static final Consumer CONSUMER = Consumer.from("g", "c");
  private static final StreamOffset<String> NEW =
      StreamOffset.create("s", ReadOffset.lastConsumed());

  private final RedisServers servers = RedisServers.open();
  private final RedisNode node = servers.start();
  private RedisFailoverClient client;
  private StringRedisTemplate redis;

  @BeforeEach
  void start() {
    node.command("XGROUP", "CREATE", "s", "g", "$", "MKSTREAM");
    connect(Map.of());
  }

  private void connect(Map<String, ?> settings) {
    if (client != null) {
      client.close();
    }
    client = RedisFailoverClient.builder().nodes(node.address()).settings(settings).build();
    redis = new StringRedisTemplate(new FailoverConnectionFactory(client));
  }

  @AfterEach
  void stop() {
    client.close();
    servers.close();
  }

  private static StreamReadOptions block(long millis) {
    return StreamReadOptions.empty().block(Duration.ofMillis(millis));
  }

  private List<?> poll(StreamReadOptions options) {
    return redis.opsForStream().read(CONSUMER, options, NEW);
  }

  private static void assertUnserved(ThrowingCallable read) {
    assertThatThrownBy(read).isInstanceOf(DataAccessException.class);
  }

  /** Checks that a container's polls outlast the error, and pause between their attempts. */
  private void assertContainerOutlasts(String error) {
    List<Long> polls = new CopyOnWriteArrayList<>();
    var factory =
        new FailoverConnectionFactory(client) {
          @Override
          public RedisConnection getConnection() {
            polls.add(System.nanoTime());
            return super.getConnection();
          }
        };
    var options =
        StreamMessageListenerContainerOptions.builder().pollTimeout(Duration.ofMillis(1)).build();
    var container = StreamMessageListenerContainer.create(factory, options);
    Subscription subscription = container.receive(CONSUMER, NEW, entry -> {});
    container.start();
    try {
      await().until(() -> polls.size() >= 3);
      assertThat(subscription.isActive()).isTrue();
    } finally {
      container.stop();
    }
    assertThat(Duration.ofNanos(polls.get(2) - polls.get(1))).isGreaterThan(Duration.ofMillis(90));
    assertThat(node.info("errorstats")).containsKey("errorstat_" + error);
  }

  private void refuseWrites() {
    node.command("CONFIG", "SET", "min-replicas-to-write", "1");
  }

  private void awaitBlockedRead() {
    await().until(() -> "1".equals(node.info("clients").get("blocked_clients")));
  }

  @Test
  void aListenerContinuesAfterTheOutage() {
    List<String> received = new CopyOnWriteArrayList<>();
    var container = StreamMessageListenerContainer.create(redis.getRequiredConnectionFactory());
    container.receive(CONSUMER, NEW, entry -> received.add(entry.getId().getValue()));
    container.start();
    try {
      awaitBlockedRead();
      node.command("SAVE");
      client.settings().callTimeout(CALL_TIMEOUT);
      node.kill();
      assertUnserved(() -> poll(block(1)));
      assertUnserved(() -> poll(block(0)));
      node.start();
      String id = (String) node.command("XADD", "s", "*", "k", "v");
      await().untilAsserted(() -> assertThat(received).containsExactly(id));
    } finally {
      container.stop();
    }
  }

  @Test
  void everyReadOutsideAContainerThrows() {
    client.settings().callTimeout(CALL_TIMEOUT);
    node.kill();
    assertUnserved(() -> redis.opsForStream().read(block(1), StreamOffset.latest("s")));
    assertThatThrownBy(() -> poll(StreamReadOptions.empty())).hasStackTraceContaining("XREADGROUP");
    assertThatThrownBy(
            () ->
                client.xread(XReadParams.xReadParams().block(1), Map.of("s", new StreamEntryID())))
        .isInstanceOf(MasterUnavailableException.class);
  }

  @Test
  void aReadThrowsIfItFailsFast() {
    refuseWrites();
    redis = new StringRedisTemplate(new FailoverConnectionFactory(client.failingFast()));
    assertThatThrownBy(() -> poll(block(1))).hasCauseInstanceOf(MasterUnavailableException.class);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 1000})
  void aRefusedReadThrowsExceptInAContainer(int attempts) {
    connect(Map.of("retry.maxAttempts", attempts, "callTimeout", CALL_TIMEOUT));
    refuseWrites();
    assertContainerOutlasts("NOREPLICAS");
    assertUnserved(() -> poll(block(1)));
  }

  @Test
  void aReadAtAMasterThatCannotSaveThrowsExceptInAContainer() throws Exception {
    node.command("CONFIG", "SET", "save", "3600 1");
    Path directory = Path.of((String) ((List<?>) node.command("CONFIG", "GET", "dir")).get(1));
    Files.createDirectory(directory.resolve("dump.rdb"));
    node.command("BGSAVE");
    await().until(() -> "err".equals(node.info("persistence").get("rdb_last_bgsave_status")));

    assertContainerOutlasts("MISCONF");

    assertThatThrownBy(() -> poll(block(1))).hasStackTraceContaining("MISCONF");
    assertThatThrownBy(() -> poll(StreamReadOptions.empty())).hasStackTraceContaining("MISCONF");
  }

  @Test
  void aReadWhoseReplyIsOverdueThrows() {
    client.settings().callTimeout(Duration.ofSeconds(1));
    FutureTask<List<?>> read =
        new FutureTask<>(() -> redis.opsForStream().read(block(2000), StreamOffset.latest("s")));
    new Thread(read, "test-consumer").start();
    awaitBlockedRead();
    node.freeze();
    assertThatThrownBy(() -> Waits.resultOf(read)).hasCauseInstanceOf(DataAccessException.class);
  }

  @Test
  void aReadWhoseTimeEndsInAnOutageThrows() {
    client.settings().callTimeout(Duration.ofSeconds(3));
    FutureTask<List<?>> read = new FutureTask<>(() -> poll(block(2000)));
    new Thread(read, "test-consumer").start();
    awaitBlockedRead();
    node.kill();
    assertThatThrownBy(() -> Waits.resultOf(read)).hasCauseInstanceOf(DataAccessException.class);
  }

  @Test
  void aReadWhoseTimeEndsInAnOutageReceivesTheServersReplyAfterIt() throws Exception {
    node.command("SAVE");
    client.settings().callTimeout(Waits.NEVER_EXPIRES);
    FutureTask<List<?>> read = new FutureTask<>(() -> poll(block(2000)));
    new Thread(read, "test-consumer").start();
    awaitBlockedRead();
    node.kill();

    await().during(Duration.ofMillis(2500)).until(() -> !read.isDone());
    node.start();
    assertThat(Waits.resultOf(read)).isEmpty();
  }

  @Test
  void aListenersOwnReadThrows() throws Exception {
    node.command("XADD", "s", "*", "k", "v");
    FutureTask<List<?>> read = new FutureTask<>(() -> poll(block(1)));
    var container = StreamMessageListenerContainer.create(redis.getRequiredConnectionFactory());
    container.receive(
        CONSUMER,
        NEW,
        entry -> {
          client.settings().callTimeout(CALL_TIMEOUT);
          refuseWrites();
          read.run();
        });
    container.start();
    try {
      assertThatThrownBy(() -> Waits.resultOf(read)).hasCauseInstanceOf(DataAccessException.class);
    } finally {
      container.stop();
    }
  }

  @Test
  void aGroupsReadReceivesItsEntryAfterAStall() throws Exception {
    assertThat(poll(block(1))).isEmpty();
    node.command("XADD", "s", "*", "k", "v");
    client.settings().callTimeout(Duration.ofSeconds(1));
    node.command("CLIENT", "PAUSE", Long.toString(Waits.NEVER_EXPIRES.toMillis()), "WRITE");
    FutureTask<List<?>> read = new FutureTask<>(() -> poll(block(1)));
    new Thread(read, "test-consumer").start();
    awaitBlockedRead();

    await().during(Duration.ofSeconds(2)).until(() -> !read.isDone());
    node.command("CLIENT", "UNPAUSE");
    assertThat(Waits.resultOf(read)).hasSize(1);
  }

  @Test
  void aMissingGroupThrows() {
    node.command("XGROUP", "DESTROY", "s", "g");
    assertThatThrownBy(() -> poll(block(1))).hasStackTraceContaining("NOGROUP");
  }

  @Test
  void aWrongPasswordThrows() {
    node.command("ACL", "SETUSER app on >old ~* &* +@all".split(" "));
    connect(Map.of("user", "app", "password", "old"));
    client.settings().callTimeout(Duration.ofSeconds(1));
    node.command("ACL", "SETUSER app resetpass >new".split(" "));
    node.command("CLIENT", "KILL", "USER", "app");
    assertThatThrownBy(() -> poll(block(1))).hasStackTraceContaining("WRONGPASS");
  }

  @ParameterizedTest
  @ValueSource(strings = {"closed", "Interrupted"})
  void aWaitingReadThrowsIfItIsEnded(String reason) {
    client.settings().callTimeout(Waits.NEVER_EXPIRES);
    refuseWrites();
    FutureTask<List<?>> read = new FutureTask<>(() -> poll(block(0)));
    Thread consumer = new Thread(read, "test-consumer");
    consumer.start();
    await().until(() -> node.info("errorstats").containsKey("errorstat_NOREPLICAS"));
    if ("closed".equals(reason)) {
      client.close();
    } else {
      consumer.interrupt();
    }
    // The client can also close during an attempt, whose outcome is then unknown.
    assertThatThrownBy(() -> Waits.resultOf(read))
        .satisfiesAnyOf(
            e -> assertThat(e).hasStackTraceContaining(reason),
            e -> assertThat(e).hasMessageContaining("while the client was closing"));
  }
}
