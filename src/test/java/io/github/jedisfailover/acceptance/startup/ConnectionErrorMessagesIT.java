package io.github.jedisfailover.acceptance.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.acceptance.fixture.HandFedSource;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.internal.base.jedis.JedisFeatures;
import io.github.jedisfailover.testing.Access;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.DefaultRedisCredentials;
import redis.clients.jedis.exceptions.JedisAccessControlException;

/** A client that cannot connect or authenticate reports why, at once if waiting cannot help. */
class ConnectionErrorMessagesIT {
  private static final Duration LONG = Duration.ofMinutes(5);

  private final RedisServers servers = RedisServers.open(Access.password("right"));
  private final Callers callers = new Callers();
  private RedisNode node;

  @BeforeEach
  void start() {
    node = servers.start();
  }

  @AfterEach
  void stop() {
    callers.close();
    servers.close();
  }

  private RedisFailoverClient.Builder builder(DefaultJedisClientConfig.Builder login) {
    return RedisFailoverClient.builder()
        .nodes(node.address())
        .clientConfig(login.build())
        .startTimeout(LONG)
        .callTimeout(LONG);
  }

  private static DefaultJedisClientConfig.Builder password(String text) {
    return DefaultJedisClientConfig.builder().password(text);
  }

  @Test
  void aWrongPasswordIsReportedAtStartup() {
    assertTimeoutPreemptively(
        Waits.DEFAULT,
        () ->
            assertThatThrownBy(
                    () ->
                        builder(password("wrong"))
                            .staticNodes()
                            .startTimeout(Duration.ofSeconds(3))
                            .build())
                .isInstanceOf(MasterUnavailableException.class)
                .hasMessageContaining(node.address() + ": WRONGPASS")
                .hasRootCauseInstanceOf(JedisAccessControlException.class));
  }

  @Test
  void aWrongOrUnneededPasswordFailsStartupEvenIfTheMasterIsKnown() {
    assertThatThrownBy(
            builder(password("wrong"))
                    .startTimeout(Duration.ofSeconds(1))
                    .source(HandFedSource.of(node))
                ::build)
        .isInstanceOf(MasterUnavailableException.class)
        .hasMessageContaining("WRONGPASS");
    node.command("CONFIG", "SET", "requirepass", "");
    DefaultJedisClientConfig.Builder needless = password("needless");
    JedisFeatures.withoutHandshake(needless);
    assertThatThrownBy(
            builder(needless).startTimeout(Duration.ofSeconds(1)).source(HandFedSource.of(node))
                ::build)
        .hasMessageContaining("without any password configured");
  }

  /** This occurs if the monitors have a different user or run in other applications. */
  @Test
  void theFirstCallReportsAWrongPasswordIfStartupDoesNotWait() {
    HandFedSource source = HandFedSource.of(node);
    try (RedisFailoverClient redis =
        builder(password("wrong")).source(source).startTimeout(Duration.ZERO).build()) {
      assertTimeoutPreemptively(
          Waits.DEFAULT,
          () ->
              assertThatThrownBy(() -> redis.set("key", "value"))
                  .isInstanceOf(MasterUnavailableException.class)
                  .hasMessageContaining("SET was not sent: authentication failed")
                  .hasMessageContaining("WRONGPASS")
                  .hasRootCauseInstanceOf(JedisAccessControlException.class));
    }
  }

  @Test
  void aPoolReportsAWrongPasswordWithoutWaitingForTheCallTimeout() {
    try (JedisFailoverPool pool =
        JedisFailoverPool.builder()
            .nodes(node.address())
            .clientConfig(password("wrong").build())
            .startTimeout(Duration.ZERO)
            .callTimeout(LONG)
            .source(HandFedSource.of(node))
            .build()) {
      assertTimeoutPreemptively(
          Waits.DEFAULT,
          () ->
              assertThatThrownBy(() -> pool.withResource(jedis -> jedis.set("k", "v")))
                  .isInstanceOf(MasterUnavailableException.class)
                  .hasMessageContaining("WRONGPASS"));
    }
  }

  @Test
  void aCallWaitsForACredentialsProviderToSupplyTheRightPassword() throws Exception {
    AtomicReference<String> password = new AtomicReference<>("wrong");
    AtomicInteger asked = new AtomicInteger();
    DefaultJedisClientConfig.Builder login =
        DefaultJedisClientConfig.builder()
            .credentialsProvider(
                () -> {
                  asked.incrementAndGet();
                  return new DefaultRedisCredentials("default", password.get());
                });
    HandFedSource source = HandFedSource.of(node);
    try (RedisFailoverClient redis = builder(login).source(source).build()) {
      Future<String> write = callers.submit(() -> redis.set("key", "value"));
      await().until(() -> asked.get() > 3);
      assertThat(write.isDone()).isFalse();
      password.set("right");
      assertThat(Waits.resultOf(write)).isEqualTo("OK");
    }
  }

  @Test
  void aRefusedConnectionIsReportedAtStartup() {
    node.kill();
    assertThatThrownBy(
            () ->
                builder(password("right"))
                    .staticNodes()
                    .startTimeout(Duration.ofSeconds(2))
                    .build())
        .isInstanceOf(MasterUnavailableException.class)
        .hasMessageContaining(node.address() + ": Connection refused");
  }
}
