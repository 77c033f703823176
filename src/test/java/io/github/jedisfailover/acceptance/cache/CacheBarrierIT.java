package io.github.jedisfailover.acceptance.cache;

import static io.github.jedisfailover.acceptance.cache.Caching.cache;
import static io.github.jedisfailover.acceptance.cache.Caching.enable;
import static io.github.jedisfailover.acceptance.cache.Caching.eventually;
import static io.github.jedisfailover.acceptance.cache.Caching.isHit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.jedisfailover.FailoverSession;
import io.github.jedisfailover.FailoverView;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.HandFedSource;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.params.SetParams;

/** Checks what a cached read after a write sends to the master, and what it waits for. */
class CacheBarrierIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void end() {
    stage.close();
  }

  /** The large reply cannot end before the small reads have, and no timeout expires. */
  @Test
  void smallReadsDoNotWaitForTheFirstLargeMiss() throws Exception {
    String large = "x".repeat(450_000);
    stage.master.command("HSET", "large", "field", large);
    stage.master.command("MSET", "small", "v", "changed", "old");
    try (LateInvalidations proxy = new LateInvalidations(stage.master);
        RedisFailoverClient client = stage.client(b -> enable(b).addressMapper(proxy::map))) {
      cache(client, () -> client.get("small"));
      cache(client, () -> client.get("changed"));
      Runnable release = proxy.holdMissesAfter(64 << 10);
      Future<?> miss =
          stage.callers.submit(
              () -> cache(client, () -> assertThat(client.hgetAll("large")).containsValue(large)));
      eventually(() -> assertThat(proxy.isHolding()).isTrue());

      assertThat(stage.callers.submit(() -> client.smembers("a small miss")))
          .succeedsWithin(Waits.DEFAULT);
      for (SetParams write : List.of(new SetParams(), new SetParams().nx())) {
        cache(
            client,
            () -> {
              client.set(UUID.randomUUID().toString(), "x", write);
              assertThat(client.get("small")).isEqualTo("v");
            });
      }
      client.set("changed", "new");
      assertThat(client.get("changed")).isEqualTo("new");

      assertThat(miss).isNotDone();
      release.run();
      miss.get();
    }
  }

  @Test
  void aHitAfterAWriteCostsTheMasterOneCommand() {
    try (RedisFailoverClient client = stage.client(Caching::enable)) {
      cache(client, () -> client.get("k"));
      eventually(
          () -> {
            long before = commands();
            for (int i = 0; i < 20; i++) {
              client.incr("visits");
              assertThat(isHit(client, () -> client.get("k"))).isTrue();
            }
            // Each write is INCR and its offset query. The test and the replicas send a few more.
            assertThat(commands() - before).isLessThan(20 * 2 + 20 + 10);
          });
    }
  }

  /** Counts all commands except the update of the marker key, which belongs to a write. */
  private long commands() {
    return Long.parseLong(stage.master.info("stats").get("total_commands_processed"))
        - 3 * stage.master.calls("pexpireat"); // Its script also counts as EVAL and SELECT.
  }

  @Test
  void aWriteOfAnotherClientAtTheNextMasterChecksTheRole() {
    HandFedSource ahead = HandFedSource.of(stage.master, stage.one, stage.two);
    try (RedisFailoverClient client = stage.client(Caching::enable);
        RedisFailoverClient other = stage.client(b -> b.source(ahead))) {
      cache(client, () -> client.get("k"));
      stage.one.promote();
      demote();
      ahead.say(stage.one);
      other.set("k", "new");

      assertNoHit(client, client.within(Duration.ofSeconds(1)));
    }
  }

  @Test
  void aSessionChecksTheRole() {
    try (RedisFailoverClient client = stage.client(Caching::enable)) {
      cache(client, () -> client.get("k"));
      FailoverSession writer = client.session();
      writer.set("other", "x");
      var token = writer.token();
      demote();

      client.settings().change("callTimeout", "1s");
      assertNoHit(client, client.session(token));
    }
  }

  @Test
  void aRejectedWriteEndsAllHits() {
    try (RedisFailoverClient client =
        stage.client(b -> enable(b).consistency(Consistency.EVENTUAL))) {
      cache(client, () -> client.get("k"));
      client.set("other", "opens a connection");
      demote();
      FailoverView brief = client.within(Duration.ofSeconds(1));
      eventually(
          () ->
              assertThat(catchThrowable(() -> brief.set("other", "x")))
                  .hasStackTraceContaining("READONLY"));

      assertNoHit(client, brief);
    }
  }

  private void demote() {
    stage.master.command("REPLICAOF", "127.0.0.1", "1");
  }

  private static void assertNoHit(RedisFailoverClient client, UnifiedJedis reader) {
    assertThat(isHit(client, () -> catchThrowable(() -> reader.get("k")))).isFalse();
  }
}
