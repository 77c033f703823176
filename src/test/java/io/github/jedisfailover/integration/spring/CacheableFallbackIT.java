package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.github.jedisfailover.testing.RedisGroup;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.RedisCacheManagerBuilderCustomizer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.cache.RedisCacheManager.RedisCacheManagerBuilder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Calls {@code @Cacheable} methods while the servers are stopped or frozen. */
@Tag("spring")
class CacheableFallbackIT {
  private final RedisServers servers = RedisServers.open();
  private final MeterRegistry meters = new SimpleMeterRegistry();
  private final AtomicInteger runs = new AtomicInteger();

  static class Prices {
    @Cacheable(cacheNames = "prices", key = "#p0")
    public Integer plain(String key, Supplier<Integer> body) {
      return body.get();
    }

    @Cacheable(cacheNames = "prices", key = "#p0", sync = true, cacheManager = "cacheManager")
    public Integer synced(String key, Supplier<Integer> body) {
      return body.get();
    }

    @CachePut("prices")
    public Integer update(String key) {
      return 0;
    }

    @CacheEvict("prices")
    public Integer remove(String key) {
      return 0;
    }
  }

  @AfterEach
  void stop() {
    servers.close();
  }

  private ApplicationContextRunner application(List<RedisNode> nodes) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                JedisVersionAutoConfiguration.class,
                JedisFailoverAutoConfiguration.class,
                JedisFailoverMetricsAutoConfiguration.class,
                JedisFailoverCacheAutoConfiguration.class,
                CacheAutoConfiguration.class))
        .withUserConfiguration(SpringCacheIT.Caching.class)
        .withBean(Prices.class)
        .withBean(MeterRegistry.class, () -> meters)
        .withBean(
            RedisCacheManagerBuilderCustomizer.class,
            () -> RedisCacheManagerBuilder::transactionAware)
        .withPropertyValues(
            "spring.cache.type=redis",
            "jedis-failover.cacheable-fallback=true",
            "jedis-failover.call-timeout=2s",
            "jedis-failover.nodes="
                + nodes.stream()
                    .map(node -> "localhost:" + node.address().port())
                    .collect(Collectors.joining(",")));
  }

  private void awaitCaching(Prices prices, String key) {
    await()
        .until(
            () ->
                prices
                    .plain(key, runs::incrementAndGet)
                    .equals(prices.synced(key, runs::incrementAndGet)));
  }

  private double skipped(String operation) {
    return meters
        .counter("jedis.failover.cacheable.skipped", "cache", "prices", "operation", operation)
        .count();
  }

  /** Returns the number of attempts that have failed at a server. */
  private double failedAttempts() {
    return meters.find("jedis.failover.calls.retried").counters().stream()
        .mapToDouble(Counter::count)
        .sum();
  }

  @Test
  void lettucesTimeoutDoesNotDelayTheFallback() {
    RedisNode node = servers.start();
    application(List.of(node))
        .withPropertyValues(
            "jedis-failover.compatibility=lettuce",
            "jedis-failover.call-timeout=",
            "spring.data.redis.timeout=" + Waits.NEVER_EXPIRES)
        .run(
            context -> {
              Prices prices = context.getBean(Prices.class);
              awaitCaching(prices, "apple");
              node.freeze();

              assertThat(
                      assertTimeoutPreemptively(Waits.DEFAULT, () -> prices.plain("pear", () -> 1)))
                  .isEqualTo(1);
            });
  }

  @ParameterizedTest(name = "frozen: {0}, replicas: {1}, client-side cache: {2}")
  @CsvSource({"false, 2, false", "true, 2, false", "true, 0, false", "true, 2, true"})
  void anOutageIsAMissUntilTheServersReturn(boolean frozen, int replicas, boolean near) {
    List<RedisNode> nodes = servers.group(replicas).nodes();
    application(nodes)
        .withPropertyValues("jedis-failover.cache.enabled=" + near)
        .run(
            context -> {
              Prices prices = context.getBean(Prices.class);
              awaitCaching(prices, "apple");

              nodes.forEach(frozen ? RedisNode::freeze : RedisNode::kill);

              assertThat(prices.plain("pear", () -> 1)).isEqualTo(1);
              await("calls that try no server")
                  .until(
                      () -> {
                        double before = failedAttempts();
                        prices.plain("pear", () -> 2);
                        return failedAttempts() == before;
                      });
              double gets = skipped("get");
              double puts = skipped("put");
              // With the shortest timeout in each call, this loop would take over two minutes.
              assertTimeoutPreemptively(
                  Duration.ofSeconds(30),
                  () -> {
                    for (int i = 0; i < 500; i++) {
                      assertThat(prices.plain("pear", runs::incrementAndGet)).isEqualTo(runs.get());
                      assertThat(prices.synced("pear", runs::incrementAndGet))
                          .isEqualTo(runs.get());
                    }
                  });
              assertThat(skipped("get")).isEqualTo(gets + 1000);
              assertThat(skipped("put")).isEqualTo(puts + 500);

              nodes.forEach(frozen ? RedisNode::thaw : RedisNode::restart);

              awaitCaching(prices, "plum");
            });
  }

  @Test
  void replicasServeHitsAndOnlyTheOptionalPutIsSkipped() {
    RedisGroup group = servers.group(1);
    RedisNode master = group.master();
    application(group.nodes())
        .withPropertyValues("jedis-failover.static-nodes=true")
        .run(
            context -> {
              Prices prices = context.getBean(Prices.class);
              prices.plain("apple", () -> 7);
              group.awaitReplicated();

              assertThat(
                      prices.synced(
                          "pear",
                          () -> {
                            master.kill();
                            return runs.incrementAndGet();
                          }))
                  .isEqualTo(1);

              assertThat(skipped("put")).isEqualTo(1);
              await().until(() -> prices.plain("apple", () -> 8) == 7);
              assertThatThrownBy(() -> prices.update("apple"))
                  .isInstanceOf(DataAccessException.class);
              assertThatThrownBy(() -> prices.remove("apple"))
                  .isInstanceOf(DataAccessException.class);
              TransactionSynchronizationManager.initSynchronization();
              try {
                double before = skipped("put");
                prices.plain("plum", () -> 9);
                assertThat(skipped("put")).isEqualTo(before);
                TransactionSynchronizationUtils.triggerAfterCommit();
                assertThat(skipped("put")).isEqualTo(before + 1);
              } finally {
                TransactionSynchronizationManager.clearSynchronization();
              }
            });
  }

  @Test
  void otherFailuresReachTheCaller() {
    RedisNode server = servers.start();
    application(List.of(server))
        .run(
            context -> {
              Prices prices = context.getBean(Prices.class);
              RuntimeException own = new JedisConnectionException("The method's own call failed");
              server.command("LPUSH", "prices::list", "x");

              assertThatThrownBy(
                      () ->
                          prices.synced(
                              "pear",
                              () -> {
                                runs.incrementAndGet();
                                throw own;
                              }))
                  .isSameAs(own);
              assertThatThrownBy(() -> prices.plain("list", runs::incrementAndGet))
                  .hasStackTraceContaining("WRONGTYPE");
              assertThat(runs).hasValue(1);
            });
  }

  @Test
  void aServerWithoutFreeMemoryOnlySkipsThePut() {
    RedisNode server = servers.start();
    server.command("CONFIG", "SET", "maxmemory", "1");
    application(List.of(server))
        .run(
            context -> {
              assertThat(context.getBean(Prices.class).plain("pear", () -> 1)).isOne();
              assertThat(skipped("put")).isOne();
            });
  }

  @Test
  void anOutageThrowsByDefault() {
    RedisNode server = servers.start();
    application(List.of(server))
        .withPropertyValues("jedis-failover.cacheable-fallback=")
        .run(
            context -> {
              server.kill();

              assertThatThrownBy(() -> context.getBean(Prices.class).plain("pear", () -> 1))
                  .isInstanceOf(DataAccessException.class);
            });
  }
}
