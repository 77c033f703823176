package io.github.jedisfailover.acceptance.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.testsupport.SlowLink;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeView;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The client queries a distant replica while a write is still in flight. */
class EarlyQueriesIT {

  private static final Duration ROUND_TRIP = Duration.ofMillis(40);
  private static final int WRITES = 20;

  private final FaultStage stage = new FaultStage();
  private final SlowLink master = SlowLink.to(stage.master, ROUND_TRIP);
  private final SlowLink replica = SlowLink.to(stage.one, ROUND_TRIP);

  @AfterEach
  void close() {
    master.close();
    replica.close();
    stage.close();
  }

  private RedisFailoverClient warmClient(SharedConnections sharing) {
    stage.source.say(
        List.of(NodeView.master(master.address()), NodeView.replica(replica.address())));
    RedisFailoverClient redis =
        stage.client(b -> b.sharedConnections(sharing).durability(Durability.REPLICATED));
    for (int i = 0; i < 10; i++) {
      redis.incr("n");
    }
    return redis;
  }

  @ParameterizedTest
  @EnumSource(names = {"ALL", "OFF"})
  void aReplicaThatKeepsUpGetsAtMostTwoQueriesForEachWrite(SharedConnections sharing) {
    try (RedisFailoverClient redis = warmClient(sharing)) {
      long before = stage.one.calls("info");

      for (int i = 0; i < WRITES; i++) {
        redis.incr("n");
      }

      // The first count is a call too, and a query of the warm-up may still have been in flight.
      assertThat(stage.one.calls("info") - before - 2).isLessThanOrEqualTo(2 * WRITES);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"ALL", "OFF"})
  void aWriteNeedsNoQueryAfterTheMastersReply(SharedConnections sharing) throws Exception {
    try (RedisFailoverClient redis = warmClient(sharing)) {
      master.delay(Duration.ofSeconds(3));
      Future<Long> write = stage.callers.submit(() -> redis.incr("n"));
      await().during(Duration.ofSeconds(1)).until(() -> "11".equals(stage.one.command("GET", "n")));

      stage.one.freeze();
      try {
        assertThat(Waits.resultOf(write)).isEqualTo(11);
      } finally {
        stage.one.thaw();
      }
    }
  }
}
