package io.github.jedisfailover.acceptance.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.RoutedJedis;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.acceptance.fixture.ElectionStage;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.exceptions.NotReplicatedException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.WritePromise;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** How long a {@code replicated} write waits while both replicas are frozen. */
class StalledReplicasIT {
  private static final Duration STALL = Duration.ofSeconds(3);

  @Test
  void aWriteOutlastsAStallOfThreeSeconds() throws Exception {
    try (ElectionStage stage = new ElectionStage(2);
        Callers callers = new Callers();
        RedisFailoverClient client =
            RedisFailoverClient.builder()
                .nodes(stage.group().addresses())
                .startTimeout(Waits.DEFAULT)
                .build()) {
      stage.awaitHealthy(client);
      assertThat(client.incr("orders")).isOne();
      List<RedisNode> replicas = stage.group().replicas();

      replicas.forEach(RedisNode::freeze);
      Future<Long> write = callers.submit(() -> client.incr("orders"));
      await().during(STALL).until(() -> !write.isDone());
      replicas.forEach(RedisNode::thaw);

      assertThat(Waits.resultOf(write)).isEqualTo(2);
      assertThat(replicas).anyMatch(node -> "2".equals(node.command("GET", "orders")));
    }
  }

  @Test
  void aViewThatFailsFastKeepsOneSecond() {
    try (FaultStage stage = new FaultStage();
        RedisFailoverClient client = clientWithFrozenReplicas(stage, Map.of())) {
      assertGivesUpAfter(1000, client.failingFast());
    }
  }

  @Test
  void anExplicitCopyTimeoutAppliesToEveryView() {
    try (FaultStage stage = new FaultStage();
        RedisFailoverClient client =
            clientWithFrozenReplicas(stage, Map.of("copyTimeout", "1200ms"))) {
      assertGivesUpAfter(1200, client);
      assertGivesUpAfter(1200, client.failingFast());
    }
  }

  private static RedisFailoverClient clientWithFrozenReplicas(
      FaultStage stage, Map<String, String> settings) {
    stage.source.promise = new WritePromise(1, "");
    stage.source.leaseNanos = Waits.NEVER_EXPIRES.toNanos();
    RedisFailoverClient client = stage.client(builder -> builder.settings(settings));
    await().ignoreExceptions().until(() -> client.incr("orders") > 0);
    stage.one.freeze();
    stage.two.freeze();
    return client;
  }

  private static void assertGivesUpAfter(int millis, RoutedJedis redis) {
    assertThatThrownBy(() -> redis.incr("orders"))
        .isInstanceOf(NotReplicatedException.class)
        .hasMessageContaining("acknowledged it within " + millis + " ms");
  }
}
