package io.github.jedisfailover.acceptance.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.SharedGroup;
import io.github.jedisfailover.integration.spring.FailoverConnectionFactory;
import io.github.jedisfailover.testsupport.Waits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.data.redis.connection.RedisConnection;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.UnifiedJedis;

/** The state that one borrower leaves on a connection must not affect the next borrower. */
class ReturnedConnectionsIT {
  private static final int ROUNDS = 10;

  @RegisterExtension static final SharedGroup SERVERS = new SharedGroup(2);

  private final FaultStage stage = new FaultStage(SERVERS);

  @AfterEach
  void close() {
    stage.close();
  }

  /** Hears nothing. */
  private static final class Silent extends JedisPubSub {}

  private RedisFailover failover(RedisProtocol protocol) {
    return RedisFailover.builder()
        .nodes(stage.master.address())
        .clientConfig(DefaultJedisClientConfig.builder().protocol(protocol).build())
        .source(stage.source)
        .build();
  }

  /**
   * Ends a subscription, then unsubscribes again while other threads use the connections.
   *
   * @param subscribe blocks until the listener has unsubscribed
   */
  private void unsubscribeTooLate(Consumer<JedisPubSub> subscribe, Supplier<String> get)
      throws Exception {
    stage.master.command("SET", "k", "v");
    for (int i = 0; i < ROUNDS; i++) {
      Silent listener = new Silent();
      Future<?> subscription = stage.callers.submit(() -> subscribe.accept(listener));
      await().until(listener::isSubscribed);
      listener.unsubscribe();
      Waits.resultOf(subscription);
      List<Future<String>> replies = new ArrayList<>();
      for (int caller = 0; caller < 4; caller++) {
        replies.add(stage.callers.submit(get::get));
        listener.unsubscribe();
      }
      for (Future<String> reply : replies) {
        assertThat(Waits.resultOf(reply)).isEqualTo("v");
      }
    }
  }

  @ParameterizedTest
  @EnumSource(RedisProtocol.class)
  void aLateUnsubscribeDoesNotAffectOtherBorrowers(RedisProtocol protocol) throws Exception {
    try (JedisFailoverPool pool =
        stage.pool(
            b -> b.clientConfig(DefaultJedisClientConfig.builder().protocol(protocol).build()))) {
      unsubscribeTooLate(
          listener -> pool.withResource(jedis -> jedis.subscribe(listener, "a")),
          () -> pool.withResourceGet(jedis -> jedis.get("k")));
    }
  }

  @ParameterizedTest
  @EnumSource(RedisProtocol.class)
  void aLateUnsubscribeDoesNotAffectOtherCallsOfARedisClient(RedisProtocol protocol)
      throws Exception {
    try (RedisFailover failover = failover(protocol)) {
      RedisClient redis = failover.redisClient();
      unsubscribeTooLate(listener -> redis.subscribe(listener, "a"), () -> redis.get("k"));
      unsubscribeTooLate(
          listener -> {
            try (Connection connection = redis.getPool().getResource()) {
              listener.proceed(connection, "a");
            }
          },
          () -> redis.get("k"));
    }
  }

  @Test
  void closingASpringSubscriptionDoesNotAffectLaterCalls() throws Exception {
    try (RedisFailover failover = failover(RedisProtocol.RESP2)) {
      RedisClient redis = failover.redisClient();
      FailoverConnectionFactory factory = new FailoverConnectionFactory(redis);
      factory.afterPropertiesSet();
      factory.start();
      for (int i = 0; i < ROUNDS; i++) {
        RedisConnection connection = factory.getConnection();
        Future<?> subscription =
            stage.callers.submit(
                () -> connection.subscribe((message, pattern) -> {}, new byte[] {'a'}));
        await().until(connection::isSubscribed);
        await().until(() -> subscribers() == 1);
        connection.getSubscription().unsubscribe();
        Waits.resultOf(subscription);
        connection.close();
        assertThat(redis.get("none")).isNull();
        assertThat(redis.ping()).isEqualTo("PONG");
      }
    }
  }

  private long subscribers() {
    return (Long) ((List<?>) stage.master.command("PUBSUB", "NUMSUB", "a")).get(1);
  }

  /** Each state-changing command is sent on a pooled connection and succeeds. */
  @Test
  @SuppressWarnings("deprecation") // Applications can still call the deprecated methods.
  void selectMultiAuthAndHelloDoNotAffectTheNextCall() {
    stage.master.command("SET", "k", "v");
    stage.master.command("ZADD", "z", "1", "a");
    stage.master.command("ACL", "SETUSER", "guest", "on", ">secret", "+ping");
    try (RedisFailover failover = failover(RedisProtocol.RESP3)) {
      for (UnifiedJedis redis : List.of(failover.redisClient(), failover.failoverClient())) {
        redis.sendCommand(Command.SELECT, "3");
        assertThat(redis.get("k")).isEqualTo("v");
        redis.sendCommand(Command.MULTI);
        assertThat(redis.get("k")).isEqualTo("v");
        redis.sendCommand(Command.AUTH, "guest", "secret");
        assertThat(redis.get("k")).isEqualTo("v");
        redis.sendCommand(() -> "hello".getBytes(StandardCharsets.UTF_8), "2");
        assertThat(redis.zrangeWithScores("z", 0, -1)).hasSize(1);
      }
    }
  }

  @Test
  void aDatabaseSelectedByARawCommandIsResetForTheNextBorrower() {
    try (JedisFailoverPool pool = stage.pool()) {
      Jedis first = pool.getResource();
      first.sendCommand(Command.SELECT, "3");
      first.set("k", "in 3");
      first.close();
      try (Jedis second = pool.getResource()) {
        assertThat(second.get("k")).isNull();
      }
    }
  }

  @Test
  void aConnectionThatIsReturnedCleanIsReused() {
    try (JedisFailoverPool pool = stage.pool()) {
      Jedis first = pool.getResource();
      long id = first.clientId();
      first.watch("k");
      first.multi().exec();
      first.clientSetname("mine");
      first.close();
      try (Jedis second = pool.getResource()) {
        assertThat(second.clientId()).isEqualTo(id);
      }
    }
  }
}
