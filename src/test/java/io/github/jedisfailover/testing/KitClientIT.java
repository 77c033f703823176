package io.github.jedisfailover.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.SharedCounts;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The clients of the test kit have the default settings of the library. */
class KitClientIT {
  @ParameterizedTest
  @EnumSource
  @NeedsRedis7("marker key")
  void aWriteInFlightIsRetriedAtTheNewMasterAlsoAfterAFlush(ElectionMode mode) throws Exception {
    try (ReplicatedRedis redis = startWithoutSpuriousFailovers(mode);
        Callers callers = new Callers()) {
      RedisFailoverClient client = redis.client();
      client.incr("visits");
      redis.flushAll();
      assertThat(client.dbSize()).isZero();
      assertThat(client.incr("visits")).isOne();
      redis.awaitReplicasInSync();
      RedisNode master = redis.master();
      master.command("CLIENT", "PAUSE", "60000", "WRITE");

      Future<Long> write = callers.submit(() -> client.incr("visits"));
      await().until(() -> isPaused(master));
      master.kill();

      assertThat(Waits.resultOf(write)).isEqualTo(2);
      assertThat(redis.awaitMasterOtherThan(master).command("GET", "visits")).isEqualTo("2");
    }
  }

  /** The pause also blocks the messages that monitors publish. */
  private static boolean isPaused(RedisNode master) {
    return master
        .command("CLIENT", "LIST")
        .toString()
        .lines()
        .anyMatch(line -> line.contains(" flags=b ") && !line.contains(" name=sentinel-"));
  }

  @ParameterizedTest
  @EnumSource
  void scriptsAndCommandsAreMultiplexed(ElectionMode mode) {
    SharedCounts counts = new SharedCounts();
    try (ReplicatedRedis redis = startWithoutSpuriousFailovers(mode);
        RedisFailoverClient client = redis.clientBuilder().metrics(counts).build()) {
      counts.repeatUntilShared(() -> client.set("key", "value"));
      counts.repeatUntilShared(() -> client.eval("return redis.call('DEL', KEYS[1])", 1, "key"));

      assertThat(client.get("key")).isNull();
    }
  }

  @Test
  void anApplicationWithOnlyTheNodesLeavesFailoversToTheVoters() {
    try (ReplicatedRedis redis = startWithoutSpuriousFailovers(ElectionMode.VOTERS);
        RedisFailoverClient application =
            RedisFailoverClient.builder().nodes(redis.group().addresses()).build()) {
      application.incr("visits");
      redis.awaitReplicasInSync();

      redis.awaitMasterOtherThan(redis.killMaster());

      assertThat(application.incr("visits")).isEqualTo(2);
      assertThat(application.dump()).contains("node election: suspended");
      redis.heal();
    }
  }

  private static ReplicatedRedis startWithoutSpuriousFailovers(ElectionMode mode) {
    return ReplicatedRedis.builder().election(mode).downAfter(Duration.ofSeconds(30)).start();
  }
}
