package io.github.jedisfailover.integration.spring.internal;

import io.lettuce.core.RedisConnectionException;
import io.lettuce.core.api.StatefulConnection;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.reactive.RedisReactiveCommands;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.data.redis.RedisConnectionFailureException;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionProvider;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.retry.Retry;

/**
 * Opens Lettuce's connections without blocking, as soon as there is a master. Lettuce itself
 * reconnects them.
 */
@NullMarked
final class LettuceConnections implements LettuceConnectionProvider, DisposableBean {
  private static final Logger log = LoggerFactory.getLogger(LettuceConnections.class);
  private static final Duration FOREVER = Duration.ofMillis(Long.MAX_VALUE);

  private final LettuceConnectionProvider lettuce;
  private final Mono<?> master;
  private final Sinks.Empty<Void> stopped = Sinks.empty();
  private final AtomicBoolean outageLogged = new AtomicBoolean();
  private volatile StatefulRedisConnection<?, ?> shared;

  /**
   * @param timeout limits the wait for a master, unless it is zero
   */
  LettuceConnections(LettuceConnectionProvider lettuce, Mono<?> master, Duration timeout) {
    this.lettuce = lettuce;
    this.master =
        timeout.isZero()
            ? master
            : master.timeout(
                timeout,
                Mono.error(
                    () ->
                        new RedisConnectionException(
                            "No master was available within " + timeout.toMillis() + " ms")));
    Mono<RedisReactiveCommands<?, ?>> commands =
        untilStopped(connect(StatefulRedisConnection.class))
            .<RedisReactiveCommands<?, ?>>map(this::share)
            .cache(open -> FOREVER, failure -> Duration.ZERO, () -> Duration.ZERO);
    shared = deferred(commands);
    commands.subscribe(
        null, failure -> log.debug("Lettuce will connect at the first reactive command", failure));
  }

  @SuppressWarnings("deprecation") // Lettuce 6 has no alternative, and Spring calls it too.
  private RedisReactiveCommands<?, ?> share(StatefulRedisConnection<?, ?> open) {
    shared = open;
    return open.reactive();
  }

  /** Returns the connection for all commands that do not block. They wait until it is open. */
  @SuppressWarnings("unchecked") // The provider has Spring's reactive codec.
  StatefulConnection<ByteBuffer, ByteBuffer> shared() {
    return (StatefulConnection<ByteBuffer, ByteBuffer>) shared;
  }

  @Override
  public <T extends StatefulConnection<?, ?>> CompletionStage<T> getConnectionAsync(Class<T> type) {
    Mono<T> connection = connect(type);
    if (type.equals(StatefulRedisPubSubConnection.class)) {
      // Spring's listener container connects only once, and never recovers if that fails.
      connection =
          connection
              .doOnNext(open -> outageLogged.set(false))
              .retryWhen(
                  Retry.fixedDelay(Long.MAX_VALUE, Duration.ofMillis(500))
                      .doBeforeRetry(
                          retry -> {
                            if (!outageLogged.getAndSet(true)) {
                              log.warn(
                                  "A reactive subscription is waiting for a connection: {}",
                                  retry.failure().getMessage());
                            }
                          }));
    }
    return untilStopped(connection).toFuture();
  }

  /** If the last known master has just failed, the second attempt waits for its successor. */
  private <T extends StatefulConnection<?, ?>> Mono<T> connect(Class<T> type) {
    return master
        .then(Mono.fromCompletionStage(() -> lettuce.getConnectionAsync(type)).retry(1))
        .onErrorMap(
            failure ->
                new RedisConnectionFailureException(String.valueOf(failure.getMessage()), failure));
  }

  private <T> Mono<T> untilStopped(Mono<T> connection) {
    return connection
        .takeUntilOther(stopped.asMono())
        .switchIfEmpty(
            Mono.error(
                () ->
                    new RedisConnectionFailureException(
                        "The connection factory has been stopped")));
  }

  @Override
  public void destroy() {
    stopped.tryEmitEmpty();
  }

  /**
   * Spring calls only {@code reactive()} on the shared connection, and only commands on its result.
   */
  private static StatefulRedisConnection<?, ?> deferred(
      Mono<RedisReactiveCommands<?, ?>> commands) {
    Object waiting =
        InterfaceProxy.of(
            RedisReactiveCommands.class,
            (self, method, arguments) -> {
              Flux<?> replies =
                  commands.flatMapMany(
                      open ->
                          (Publisher<?>)
                              Objects.requireNonNull(
                                  ReflectionUtils.invokeMethod(method, open, arguments)));
              return method.getReturnType() == Mono.class ? replies.singleOrEmpty() : replies;
            });
    return InterfaceProxy.of(StatefulRedisConnection.class, (self, method, arguments) -> waiting);
  }
}
