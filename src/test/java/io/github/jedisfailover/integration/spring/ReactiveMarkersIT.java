package io.github.jedisfailover.integration.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.Waits;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Future;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.connection.ReactiveSubscription.Message;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.data.redis.core.ScanOptions;
import reactor.core.publisher.Flux;

/** Reactive code does not receive the marker keys of {@code retryWrites}. */
@NullMarked
@Tag("spring")
class ReactiveMarkersIT {
  private static final String MARKER = "jedis-failover-sent-0123456789abcdef";

  @AutoClose private final RedisServers servers = RedisServers.open();
  private final RedisNode server = servers.start("--notify-keyspace-events", "AKE");

  @Test
  void keysAndScanOmitThemUnlessThePatternNamesThem() {
    server.command("MSET", MARKER, "", "order", "1");
    ReactiveApplication.at(server)
        .run(
            context -> {
              var redis = context.getBean(ReactiveStringRedisTemplate.class);
              assertThat(redis.keys("*").toIterable()).containsExactly("order");
              assertThat(redis.scan().toIterable()).containsExactly("order");
              Flux<ByteBuffer> all = Flux.just(UTF_8.encode("*"));
              assertThat(redis.execute(open -> open.keyCommands().keys(all)).toIterable())
                  .singleElement()
                  .satisfies(reply -> assertThat(reply.getOutput()).hasSize(1));

              ScanOptions named = ScanOptions.scanOptions().match("jedis-failover-*").build();
              assertThat(redis.scan(named).toIterable()).containsExactly(MARKER);
              assertThat(redis.keys("jedis-failover-*").toIterable()).containsExactly(MARKER);
            });
  }

  @Test
  void listenersDoNotReceiveTheirEvents() {
    ReactiveApplication.at(server)
        .run(
            context -> {
              Future<List<String>> events =
                  context
                      .getBean(ReactiveStringRedisTemplate.class)
                      .listenToPattern("__key*")
                      .map(Message::getMessage)
                      .takeUntil("order"::equals)
                      .collectList()
                      .toFuture();
              await().until(() -> Long.valueOf(1).equals(server.command("PUBSUB", "NUMPAT")));
              server.command("MSET", MARKER, "", "order", "1");
              assertThat(Waits.resultOf(events)).containsExactly("set", "order");
            });
  }
}
