package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Markers;
import io.github.jedisfailover.testsupport.Waits;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.dao.QueryTimeoutException;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/** Checks the reactive cache while its writes wait for Redis. */
@Tag("spring")
class ReactiveCacheBacklogIT {
  private final RedisServers servers = RedisServers.open();
  private final RedisNode server = servers.start();
  private final ApplicationContextRunner application =
      CacheApplication.at(server)
          .withUserConfiguration(Prices.class)
          .withPropertyValues("jedis-failover.socket-timeout=60s");

  @EnableCaching
  static class Prices {
    @CachePut(cacheNames = "prices", key = "#p0")
    public CompletableFuture<Integer> put(int key, int price) {
      return CompletableFuture.completedFuture(price);
    }

    @CacheEvict(cacheNames = "prices", key = "#p0")
    public CompletableFuture<Integer> evict(int key) {
      return CompletableFuture.completedFuture(key);
    }

    @Cacheable(cacheNames = "prices", key = "#p0")
    public int blocking(int key, int price) {
      return price;
    }
  }

  @AfterEach
  void stopServer() {
    servers.close();
  }

  private void pauseWrites() {
    server.command("CLIENT", "PAUSE", "120000", "WRITE");
  }

  private void resumeWrites() {
    server.command("CLIENT", "UNPAUSE");
  }

  private List<?> keys(String pattern) {
    return (List<?>) server.command("KEYS", pattern);
  }

  /** Counts the {@code SET} commands, except those that have created a marker key. */
  private long puts() {
    return server.calls("set") - Markers.at(server).size();
  }

  private void awaitPausedWrite() {
    await().until(() -> !"0".equals(server.info("clients").get("blocked_clients")));
  }

  private static CompletableFuture<?> all(int count, Function<Integer, CompletableFuture<?>> call) {
    return CompletableFuture.allOf(
        IntStream.range(0, count).boxed().map(call).toArray(CompletableFuture<?>[]::new));
  }

  @Test
  void theWaitingPutsOfAHotKeyAreMerged() {
    application.run(
        context -> {
          Prices prices = context.getBean(Prices.class);
          pauseWrites();
          CompletableFuture<?> puts = all(1_000, price -> prices.put(0, price));
          resumeWrites();
          assertThat(puts).succeedsWithin(Waits.DEFAULT);
          assertThat(prices.blocking(0, -1)).isEqualTo(999);
          assertThat(puts()).isBetween(1L, 2L);
        });
  }

  @Test
  void manyKeysShareFewThreads() {
    application.run(
        context -> {
          Prices prices = context.getBean(Prices.class);
          Set<Thread> before = Thread.getAllStackTraces().keySet();
          pauseWrites();
          CompletableFuture<?> puts = all(1_000, key -> prices.put(key, 1));
          long started =
              Thread.getAllStackTraces().keySet().stream()
                  .filter(
                      thread ->
                          !before.contains(thread)
                              && thread.getName().startsWith("ha-reactive-cache"))
                  .count();
          resumeWrites();
          assertThat(puts).succeedsWithin(Waits.DEFAULT);
          assertThat(puts()).isEqualTo(1_000);
          assertThat(started).isBetween(1L, CacheThreads.WRITERS + 1L);
        });
  }

  /** Some of the puts wait in the client, and the others in the queue. */
  @ParameterizedTest
  @ValueSource(strings = {"all", "off"})
  void putsThatTimeOutDuringAnOutageBecomeEvictions(String shared) {
    application
        .withPropertyValues(
            "spring.data.redis.timeout=1s", "jedis-failover.shared-connections=" + shared)
        .run(
            context -> {
              Prices prices = context.getBean(Prices.class);
              int keys = 2 * CacheThreads.WRITERS;
              IntStream.range(0, keys).forEach(key -> prices.blocking(key, 1));
              // Only the marker keys that are created after the restart must count.
              Markers.command(Markers.DATABASE, server, "FLUSHDB");
              server.command("SAVE");
              server.kill();
              assertThatThrownBy(all(2 * keys, call -> prices.put(call % keys, 2))::join)
                  .hasCauseInstanceOf(QueryTimeoutException.class);
              server.start();
              await().until(() -> puts() + server.calls("del") + server.calls("unlink") >= keys);
              await().until(() -> keys("prices::*").isEmpty());
              assertThat(puts()).isZero();
            });
  }

  @Test
  void aPutThatExceedsTheCallTimeoutBecomesAnEviction() {
    application
        .withPropertyValues("jedis-failover.call-timeout=5s")
        .run(
            context -> {
              Prices prices = context.getBean(Prices.class);
              prices.blocking(0, 1);
              server.command("CONFIG", "SET", "min-replicas-to-write", "1");
              assertThatThrownBy(prices.put(0, 2)::join).hasStackTraceContaining("NOREPLICAS");
              server.command("CONFIG", "SET", "min-replicas-to-write", "0");
              assertThat(prices.blocking(0, 3)).isEqualTo(3);
            });
  }

  @Test
  void theFallbackDoesNotMistakeAQueuedPutForAnOutage() {
    application
        .withPropertyValues("jedis-failover.cacheable-fallback=true")
        .run(
            context -> {
              Prices prices = context.getBean(Prices.class);
              prices.put(-1, prices.blocking(-1, 1)).join();
              long misses =
                  Flux.range(0, 100)
                      .subscribeOn(Schedulers.parallel())
                      .filter(key -> prices.blocking(key, 1) != prices.blocking(key, 2))
                      .count()
                      .block();
              // A stall of the machine does count as an outage.
              assertThat(misses).isLessThan(5);
            });
  }

  @Test
  void theFallbackMissesWhileAnEvictionIsStuck() {
    application
        .withPropertyValues("jedis-failover.cacheable-fallback=true")
        .run(
            context -> {
              Prices prices = context.getBean(Prices.class);
              prices.blocking(0, 1);
              pauseWrites();
              CompletableFuture<?> eviction = prices.evict(0);
              assertThat(prices.blocking(0, 2)).isEqualTo(2);
              assertThat(eviction).isNotDone();
              resumeWrites();
            });
  }

  @Test
  void aQueuedEvictionIsSentAfterSpringHasStoppedTheFactory() {
    application
        .withPropertyValues("jedis-failover.read-from=master")
        .run(
            context -> {
              Prices prices = context.getBean(Prices.class);
              pauseWrites();
              prices.put(0, 1);
              awaitPausedWrite();
              CompletableFuture<?> eviction = prices.evict(0);
              context.stop();
              resumeWrites();
              assertThat(eviction).succeedsWithin(Waits.DEFAULT);
              assertThat(server.command("GET", "prices::0")).isNull();
            });
  }

  @Test
  void aSwitchoverFailsNoWrite() {
    StringBuilder nodes = new StringBuilder("jedis-failover.nodes=").append(server.address());
    for (RedisNode replica : List.of(servers.start(), servers.start())) {
      replica.replicaOf(server);
      await().until(() -> replica.isInSyncWith(server.address()));
      nodes.append(',').append(replica.address());
    }
    application
        .withPropertyValues(nodes.toString())
        .run(
            context -> {
              Prices prices = context.getBean(Prices.class);
              RedisFailoverClient client = context.getBean(RedisFailoverClient.class);
              CompletableFuture<?> switchover =
                  CompletableFuture.runAsync(
                      () -> await().ignoreExceptions().untilAsserted(client::switchover));
              AtomicInteger price = new AtomicInteger();
              do {
                all(100, call -> prices.put(call % 3, price.incrementAndGet())).join();
                assertThat(prices.blocking(0, -1)).isEqualTo(price.get());
              } while (!switchover.isDone());
              switchover.join();
              assertThat(server.role()).isEqualTo("slave");
            });
  }
}
