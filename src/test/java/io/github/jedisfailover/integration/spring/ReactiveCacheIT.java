package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.integration.spring.internal.InterfaceProxy;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.LoggingCacheErrorHandler;
import org.springframework.cache.interceptor.SimpleCacheResolver;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.cache.RedisCache;
import org.springframework.data.redis.connection.ReactiveRedisConnectionFactory;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Checks Boot's cache manager with asynchronous methods. */
@Tag("spring")
class ReactiveCacheIT {
  private final RedisServers servers = RedisServers.open();
  private final RedisNode server = servers.start();
  private final ApplicationContextRunner application =
      CacheApplication.at(server)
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

    @CacheEvict(cacheNames = "prices", key = "#p0")
    public Mono<String> update(int key) {
      return Mono.just("new");
    }

    @CacheEvict(cacheNames = "prices", key = "'apple'", beforeInvocation = true)
    public Mono<String> evictFirst(Mono<String> source) {
      return source;
    }

    @CacheEvict(cacheNames = "prices", allEntries = true, beforeInvocation = true)
    public CompletableFuture<String> clearFirst(CompletableFuture<String> source) {
      return source;
    }

    @CachePut(cacheNames = "prices", key = "'apple'", cacheResolver = "transactional")
    public CompletableFuture<String> putAtCommit() {
      return CompletableFuture.completedFuture("uncommitted");
    }

    @Cacheable(cacheNames = "prices", cacheResolver = "inMemory")
    public Mono<String> local() {
      return Mono.just("local");
    }

    @Bean
    static CacheResolver transactional(CacheManager manager) {
      return new SimpleCacheResolver(new TransactionAwareCacheManagerProxy(manager));
    }

    @Bean
    static CacheResolver inMemory() {
      return new SimpleCacheResolver(new ConcurrentMapCacheManager());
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

  /** Lettuce emits a reply in the subscribing thread if it arrives before the subscription ends. */
  private static Mono<String> onEventLoop(Mono<String> ping) {
    return ping.repeat()
        .filter(reply -> Thread.currentThread().getName().startsWith("lettuce-"))
        .next();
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
              () -> onEventLoop(ping(context)).doOnNext(reply -> cache.evict("apple")).toFuture(),
              result -> ping(context).block());
          assertThat(cache.get("apple")).isNull();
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

  private static Cache cache(BeanFactory context) {
    return context.getBean(CacheManager.class).getCache("prices");
  }

  @Test
  void cancellationAfterTheMethodKeepsItsEviction() {
    application.run(
        context -> {
          Prices prices = context.getBean(Prices.class);
          for (int key = 0; key < 100; key++) {
            cache(context).put(key, "old");
            Mono.zip(prices.update(key), Mono.defer(Mono::empty)).block();
            assertThat(cache(context).get(key)).isNull();
          }
        });
  }

  @Test
  void cancellationReachesARunningMethod() {
    application.run(
        context -> {
          Prices prices = context.getBean(Prices.class);
          CompletableFuture<String> source = new CompletableFuture<>();
          prices.evict(Mono.fromFuture(source)).subscribe().dispose();
          assertThat(source).isCancelled();
          CompletableFuture<String> result = new CompletableFuture<>();
          prices.clearFirst(result).cancel(true);
          assertThat(result).isCancelled();
        });
  }

  @Test
  void aFailedWriteReachesTheCallerOrTheErrorHandler() {
    application.run(
        context -> {
          Prices prices = context.getBean(Prices.class);
          Mono<String> ping = ping(context);
          Mono<Void> eviction = prices.evict(ping);
          server.command("CONFIG", "SET", "maxmemory", "1");
          assertThatThrownBy(() -> prices.flux(ping).blockLast(Waits.DEFAULT))
              .hasStackTraceContaining("OOM");
          assertThatThrownBy(() -> prices.put("1").join()).hasStackTraceContaining("OOM");
          server.command("ACL", "SETUSER", "default", "-del", "-unlink");
          assertThatThrownBy(eviction::block).hasStackTraceContaining("NOPERM");
          context.getBean(CacheInterceptor.class).setErrorHandler(new LoggingCacheErrorHandler());
          assertThat(prices.flux(ping).blockLast(Waits.DEFAULT)).isEqualTo("PONG");
          prices.evict(ping).block();
          server.command("ACL", "SETUSER", "default", "+@all");
          assertThat(eviction.toFuture()).succeedsWithin(Waits.DEFAULT);
        });
  }

  @Test
  void theFallbackSkipsARejectedPut() {
    application
        .withPropertyValues("jedis-failover.cacheable-fallback=true")
        .run(
            context -> {
              server.command("CONFIG", "SET", "maxmemory", "1");
              assertThat(context.getBean(Prices.class).mono(ping(context)).block())
                  .isEqualTo("PONG");
            });
  }

  @Test
  void laterOperationsDoNotOvertakeDeferredWrites() {
    application.run(
        context -> {
          Cache cache = cache(context);
          for (Runnable removal : List.<Runnable>of(() -> cache.evict("apple"), cache::clear)) {
            cache.put("apple", "old");
            whileTheWriteWaits(
                () ->
                    ping(context)
                        .doOnNext(reply -> removal.run())
                        .then(Mono.fromFuture(() -> cache.retrieve("apple")))
                        .doOnSuccess(entry -> assertThat(entry).isNull())
                        .toFuture(),
                result -> ping(context).block());
            ping(context)
                .flatMapMany(reply -> Flux.range(0, 100))
                .doOnNext(price -> cache.put("apple", price))
                .blockLast();
            removal.run();
            assertThat(cache.get("apple")).isNull();
          }
        });
  }

  @Test
  void anEvictionBeforeTheInvocationDoesNotBlockTheEventLoop() {
    application.run(
        context -> {
          Prices prices = context.getBean(Prices.class);
          Mono<String> ping = ping(context);
          Mono<String> method =
              Mono.fromRunnable(() -> assertThat(server.command("GET", "prices::apple")).isNull());
          for (Mono<String> call :
              List.of(
                  Mono.defer(() -> prices.evictFirst(method)),
                  Mono.fromFuture(() -> prices.clearFirst(ping.toFuture())))) {
            cache(context).put("apple", "old");
            whileTheWriteWaits(
                () -> ping.then(call).toFuture(),
                result -> {
                  ping.block(Waits.DEFAULT);
                  assertThat(result).isNotDone();
                });
          }
        });
  }

  @Test
  void aRollbackDiscardsThePutOfACompletedFuture() {
    application.run(
        context -> {
          TransactionSynchronizationManager.initSynchronization();
          try {
            context.getBean(Prices.class).putAtCommit().join();
          } finally {
            TransactionSynchronizationManager.clearSynchronization();
          }
          assertThat(cache(context).get("apple")).isNull();
        });
  }

  @Test
  void waitingWritesDoNotDelayAnInMemoryCache() {
    application.run(
        context -> {
          Prices prices = context.getBean(Prices.class);
          whileTheWriteWaits(
              () -> Flux.range(0, 250).flatMap(prices::update).then().toFuture(),
              result -> assertThat(prices.local().toFuture()).isCompletedWithValue("local"));
        });
  }

  @Test
  void withAnOwnReactiveFactoryTheErrorNamesIt() {
    application
        .withBean(
            ReactiveRedisConnectionFactory.class,
            () ->
                InterfaceProxy.of(
                    ReactiveRedisConnectionFactory.class, (self, method, arguments) -> null))
        .run(
            context ->
                assertThatThrownBy(() -> context.getBean(Prices.class).mono(Mono.empty()).block())
                    .hasMessageContaining("Remove your own ReactiveRedisConnectionFactory bean"));
  }
}
