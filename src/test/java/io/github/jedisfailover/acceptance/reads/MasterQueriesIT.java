package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.testsupport.TcpServer;
import io.github.jedisfailover.topology.NodeView;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.params.SetParams;

/**
 * With {@code following}, reads that fall back to the master add few commands there, and keep their
 * protection.
 */
@NullMarked
class MasterQueriesIT {
  private static final int READS = 3_000;

  /** The first queries are free, and afterwards one is due every 40 ms. */
  private static final int FREE_QUERIES = 130;

  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"off", "all"})
  @Tag("alone") // A write that waits long for a replica queries the master too.
  void queriesThatMoveNoReadsAreLimitedByTime(String shared) {
    try (RedisFailoverClient redis = client(shared)) {
      long before = queries();
      long start = System.nanoTime();

      readUnderLocks(redis, READS);

      long added = queries() - before - READS; // Each lock has its own offset query.
      long intervals = Duration.ofNanos(System.nanoTime() - start).toMillis() / 40;
      assertThat(added).isLessThan(FREE_QUERIES + intervals + READS / 100);
    }
  }

  @Test
  void readsReturnToTheReplicasWhenTheWritesEnd() {
    try (RedisFailoverClient redis = client()) {
      readUnderLocks(redis, READS);
      stage.syncReplicas();

      await()
          .until(
              () -> {
                long before = stage.master.calls("get");
                IntStream.range(0, 100).forEach(i -> redis.get("cart"));
                return stage.master.calls("get") == before;
              });
    }
  }

  /** The socket timeout outlasts the test, and most of these reads carry no query. */
  @ParameterizedTest
  @CsvSource({"off, QUICK", "all, QUICK", "all, PIPELINE"})
  void readsLeaveAFrozenMasterDuringTheBackoff(String shared, ReadKind read) throws Exception {
    try (RedisFailoverClient redis = client(shared)) {
      FaultStage.warmUp(redis, 8);
      readUnderLocks(redis, READS);
      stage.syncReplicas();
      redis.set("last lock", "", SetParams.setParams().nx());
      stage.master.freeze();

      List<Future<Boolean>> reads =
          IntStream.range(0, 8)
              .mapToObj(i -> stage.callers.submit(() -> read.finds(redis)))
              .toList();

      for (Future<Boolean> found : reads) {
        assertThat(found.get(20, TimeUnit.SECONDS)).isTrue();
      }
      stage.master.thaw();
    }
  }

  @Test
  void aReplyThatStallsAfterItsFirstBytesIsNotCut() {
    String value = "x".repeat(100_000);
    try (TcpServer proxy = new TcpServer(this::relayWithStalls)) {
      stage.source.say(
          List.of(NodeView.master(proxy.address()), NodeView.replica(stage.one.address())));
      try (RedisFailoverClient redis = client()) {
        for (int i = 0; i < 5; i++) {
          readUnderLocks(redis, 500);
          redis.set("large", value);
          long before = stage.master.calls("get");

          assertThat(redis.get("large")).isEqualTo(value);

          assertThat(stage.master.calls("get") - before).isOne();
        }
      }
    }
  }

  /** A message can come from a replica of the next master, so the role matters after it. */
  @Test
  void aReadAfterAMessageChecksTheRoleDuringTheBackoff() {
    try (RedisFailoverClient redis = client()) {
      JedisPubSub listener =
          new JedisPubSub() {
            @Override
            public void onMessage(String channel, String message) {
              unsubscribe();
            }
          };
      List<Long> queries = new ArrayList<>();
      for (int i = 0; i < 5; i++) {
        Future<?> subscription = stage.callers.submit(() -> redis.subscribe(listener, "news"));
        await().until(listener::isSubscribed);
        readUnderLocks(redis, 500);
        redis.publish("news", "");
        await().pollDelay(Duration.ofMillis(1)).until(subscription::isDone);
        long before = stage.master.calls("info");

        redis.get("cart");

        queries.add(stage.master.calls("info") - before);
      }
      // The client's periodic query of the master can fall into a round.
      assertThat(Collections.min(queries)).as("with the test's own").isEqualTo(2);
    }
  }

  private RedisFailoverClient client() {
    return client(Map.of());
  }

  private RedisFailoverClient client(String shared) {
    return client(Map.of("sharedConnections", shared));
  }

  private RedisFailoverClient client(Map<String, String> settings) {
    RedisFailoverClient redis =
        stage.client(
            builder ->
                builder.withoutCache().consistency(Consistency.FOLLOWING).settings(settings));
    redis.set("cart", "full");
    return redis;
  }

  /** Each read must see a lock that is newer than any offset that the master has reported. */
  private static void readUnderLocks(RedisFailoverClient redis, int reads) {
    for (int i = 0; i < reads; i++) {
      redis.set("lock" + System.nanoTime(), "", SetParams.setParams().nx());
      assertThat(redis.get("cart")).isEqualTo("full");
    }
  }

  private long queries() {
    return stage.master.calls("ping") + stage.master.calls("info");
  }

  /** Holds back the rest of a large reply for longer than a read waits for a silent master. */
  private void relayWithStalls(Socket client) throws IOException {
    try (Socket server = new Socket(stage.master.address().host(), stage.master.port());
        InputStream replies = server.getInputStream()) {
      server.setTcpNoDelay(true);
      client.setTcpNoDelay(true);
      stage.callers.submit(() -> client.getInputStream().transferTo(server.getOutputStream()));
      byte[] buffer = new byte[8_192];
      for (int count = replies.read(buffer); count > 0; count = replies.read(buffer)) {
        client.getOutputStream().write(buffer, 0, count);
        if (count == buffer.length && buffer[0] == '$') {
          await().pollDelay(Duration.ofMillis(300)).until(() -> true);
        }
      }
    }
  }
}
