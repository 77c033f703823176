package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.JedisFailoverPool;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.integration.spring.internal.Proxies;
import io.github.jedisfailover.internal.base.jedis.ClientAccess;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.data.redis.connection.RedisConnection;
import redis.clients.jedis.Jedis;

/** Checks that a refresh waits for calls in flight. {@link RefreshIT} uses Spring Cloud itself. */
@Tag("spring")
@Tag("alone")
class RefreshGraceIT {
  private static final byte[] KEY = "n".getBytes(StandardCharsets.UTF_8);

  private final RedisServers servers = RedisServers.open();
  private final RedisNode node = servers.start();
  private final Callers callers = new Callers();
  private final ReplacingScope scope = new ReplacingScope();
  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();
  private RedisFailoverClient client;
  private FailoverConnectionFactory factory;

  static class Clients {
    @Bean
    @Scope(value = "refresh", proxyMode = ScopedProxyMode.TARGET_CLASS)
    RedisFailoverClient client(String address) {
      return RedisFailoverClient.builder().nodes(address).build();
    }

    @Bean
    @Lazy
    @Scope(value = "refresh", proxyMode = ScopedProxyMode.TARGET_CLASS)
    JedisFailoverPool pool(String address) {
      return JedisFailoverPool.builder().nodes(address).clientName("pool").build();
    }
  }

  @BeforeEach
  void start() {
    context.getBeanFactory().registerScope("refresh", scope);
    context.registerBean(String.class, () -> node.address().toString());
    context.register(Clients.class, RefreshOrder.class);
    context.refresh();
    client = context.getBean(RedisFailoverClient.class);
    factory = new FailoverConnectionFactory(client);
    try (RedisConnection connection = factory.getConnection()) {
      // Loading the classes must not use up the second.
      connection.multi();
      connection.stringCommands().get(KEY);
      connection.exec();
      connection.openPipeline();
      connection.keyCommands().del(KEY);
      connection.closePipeline();
    }
  }

  @AfterEach
  void stop() {
    context.close();
    scope.replace();
    callers.close();
    servers.close();
  }

  /** Returns once the refresh has ended, or has begun to wait. */
  private Future<?> refresh() {
    Future<?> refresh = callers.submit(scope::replace);
    await()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> refresh.isDone() || isIn("RefreshGrace.await"));
    return refresh;
  }

  private static boolean isIn(String method) {
    return Thread.getAllStackTraces().values().stream()
        .anyMatch(stack -> List.of(stack).toString().contains(method));
  }

  private Future<List<String>> blockedPop() {
    Future<List<String>> pop = callers.submit(() -> client.blpop(0, "jobs"));
    await().until(() -> node.info("clients").get("blocked_clients").equals("1"));
    return pop;
  }

  private ClientAccess.Calls calls() {
    return ClientAccess.of((RedisFailoverClient) Proxies.target(client))
        .orElseThrow()
        .callsInFlight();
  }

  @Test
  void aTransactionOfSpringDataEndsFirst() throws Exception {
    Future<?> refresh;
    try (RedisConnection connection = factory.getConnection()) {
      connection.multi();
      connection.stringCommands().incr(KEY);
      refresh = refresh();
      callers.stayBlocked(refresh);
      assertThat(connection.exec()).containsExactly(1L);
    }
    Waits.resultOf(refresh);
  }

  @Test
  void aPipelineOfSpringDataEndsFirst() throws Exception {
    Future<?> refresh;
    try (RedisConnection connection = factory.getConnection()) {
      connection.openPipeline();
      refresh = refresh();
      callers.stayBlocked(refresh);
      connection.stringCommands().incr(KEY);
      assertThat(connection.closePipeline()).containsExactly(1L);
    }
    Waits.resultOf(refresh);
  }

  @Test
  void aBlockingCommandEndsFirst() throws Exception {
    Future<List<String>> pop = blockedPop();
    Future<?> refresh = refresh();
    node.command("RPUSH", "jobs", "job");
    assertThat(Waits.resultOf(pop)).containsExactly("jobs", "job");
    Waits.resultOf(refresh);
  }

  @Test
  void aBorrowedJedisIsReturnedFirst() throws Exception {
    Future<?> refresh;
    try (Jedis jedis = context.getBean(JedisFailoverPool.class).getResource()) {
      refresh = refresh();
      callers.stayBlocked(refresh);
      assertThat(jedis.incr(KEY)).isOne();
    }
    Waits.resultOf(refresh);
  }

  @Test
  void anEndlessCallDoesNotPreventTheRefresh() {
    Future<?> pop = blockedPop();
    scope.replace();
    await().until(pop::isDone);
    assertThat(client.incr(KEY)).isOne();
  }

  @Test
  void closedAndSubscribedConnectionsDoNotCount() {
    RedisConnection closed = factory.getConnection();
    closed.close();
    closed.close();
    callers.submit(() -> factory.getConnection().subscribe((message, pattern) -> {}, KEY));
    await().until(() -> node.command("PUBLISH", "n", "text").equals(1L));
    await().until(() -> calls().count() == 0);
  }

  @Test
  void aShutdownWaitsForADirectCallAsSpringCloudDoes() throws Exception {
    Future<List<String>> pop = blockedPop();
    context.close();
    Future<?> destruction = refresh();
    node.command("RPUSH", "jobs", "job");
    assertThat(Waits.resultOf(pop)).containsExactly("jobs", "job");
    Waits.resultOf(destruction);
  }

  @Test
  void aShutdownDoesNotWaitForSpringData() {
    RedisFailoverClient target = (RedisFailoverClient) Proxies.target(client);
    try (RedisConnection connection = factory.getConnection()) {
      connection.stringCommands().incr(KEY);
      context.close();
      // Spring Cloud's scope destroys its beans in the same way at a shutdown.
      Future<?> destruction = callers.submit(scope::replace);
      await()
          .pollInterval(Duration.ofMillis(1))
          .until(
              () -> {
                assertThat(isIn("CallsInFlight.await")).isFalse();
                return destruction.isDone();
              });
      assertThat(target.isClosed()).isTrue();
    }
  }
}
