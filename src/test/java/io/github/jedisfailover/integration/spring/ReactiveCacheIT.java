package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.data.redis.cache.RedisCache;
import org.springframework.data.redis.connection.ReactiveRedisConnectionFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Checks Boot's cache manager with asynchronous methods. */
class ReactiveCacheIT {
  private final RedisServers servers = RedisServers.open();
  private final RedisNode server = servers.start();
  private final ApplicationContextRunner application =
      ReactiveApplication.at(server)
          .withUserConfiguration(Prices.class)
          .withPropertyValues(
              "spring.cache.redis.enable-statistics=true", "jedis-failover.socket-timeout=60s");

  @EnableCaching
  static class Prices {
    @Cacheable(cacheNames = "prices", key = "'apple'")
    public Mono<String> mono(Mono<String> source) {
      return source;
    }

    @Cacheable(cacheNames = "prices", key = "'apple'", sync = true)
    public Mono<String> synchronizedMono(Mono<String> source) {
      return source;
    }

    @Cacheable(cacheNames = "prices", key = "'apple'")
    public Flux<String> flux(Mono<String> source) {
      return source.flux();
    }

    @CachePut(cacheNames = "prices", key = "'apple'")
    public CompletableFuture<String> put(String price) {
      return CompletableFuture.completedFuture(price);
    }

    @CacheEvict(cacheNames = "prices", key = "'apple'")
    public Mono<Void> evict(Mono<String> source) {
      return source.then();
    }
  }

  @AfterEach
  void stopServer() {
    servers.close();
  }

  /** Emits on Lettuce's event loop. */
  private static Mono<String> ping(BeanFactory context) {
    return context.getBean(ReactiveRedisConnectionFactory.class).getReactiveConnection().ping();
  }

  private void whileTheWriteWaits(
      Supplier<CompletableFuture<?>> call, Consumer<CompletableFuture<?>> check) {
    server.command("CLIENT", "PAUSE", "120000", "WRITE");
    CompletableFuture<?> result = call.get();
    await().until(() -> !"0".equals(server.info("clients").get("blocked_clients")));
    check.accept(result);
    server.command("CLIENT", "UNPAUSE");
    assertThat(result).succeedsWithin(Waits.DEFAULT);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aResultWaitsForItsWriteWhileTheEventLoopContinues(boolean fallback) {
    application
        .withPropertyValues("jedis-failover.cacheable-fallback=" + fallback)
        .run(
            context -> {
              Prices prices = context.getBean(Prices.class);
              Mono<String> ping = ping(context);
              List<Supplier<Mono<?>>> calls =
                  List.of(
                      () -> prices.mono(ping),
                      () -> prices.synchronizedMono(ping),
                      () -> prices.flux(ping).collectList(),
                      () -> ping.flatMap(price -> Mono.fromFuture(prices.put(price))),
                      () -> prices.evict(ping));
              for (Supplier<Mono<?>> call : calls) {
                server.command("DEL", "prices::apple");
                whileTheWriteWaits(
                    () -> call.get().toFuture(),
                    result -> {
                      ping.block();
                      assertThat(result).isNotDone();
                    });
              }
            });
  }

  @Test
  void aDirectWriteWaitsExceptOnLettucesEventLoop() {
    application.run(
        context -> {
          RedisCache cache = (RedisCache) context.getBean(CacheManager.class).getCache("prices");
          whileTheWriteWaits(
              () -> CompletableFuture.runAsync(() -> cache.put("apple", "1")),
              result -> assertThat(result).isNotDone());
          assertThat(context.getBean(Prices.class).mono(Mono.empty()).block()).isEqualTo("1");
          assertThat(cache.getStatistics().getHits()).isOne();
          whileTheWriteWaits(
              () -> ping(context).doOnNext(reply -> cache.evict("apple")).toFuture(),
              result -> ping(context).block());
          await().until(() -> cache.get("apple") == null);
        });
  }

  @Test
  void withoutThePropertyTheErrorNamesIt() {
    application
        .withPropertyValues("jedis-failover.reactive=false")
        .run(
            context ->
                assertThatThrownBy(() -> context.getBean(Prices.class).mono(Mono.empty()).block())
                    .isInstanceOf(UnsupportedOperationException.class)
                    .hasMessageContaining("jedis-failover.reactive=true"));
  }
}
