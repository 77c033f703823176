package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.OptionalCache;
import io.github.jedisfailover.config.ReadFrom;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas that come back without data, before anybody has told the client. */
class RestartedReplicaIT {
  /** One that does not reach its master yet, and one that forgot that it has one. */
  @ParameterizedTest
  @ValueSource(strings = {"--replicaof 127.0.0.1 1", ""})
  void nobodyReadsNothingFromThem(String settings) {
    try (FaultStage stage = new FaultStage();
        RedisFailoverClient redis = stage.client(b -> b.readFrom(ReadFrom.REPLICA_PREFERRED))) {
      redis.set("k", "v");
      stage.syncReplicas();
      for (int i = 0; i < 4; i++) {
        assertThat(redis.get("k")).isEqualTo("v"); // from both: connections are open
      }
      stage.one.kill();
      stage.one.start(settings.isEmpty() ? new String[0] : settings.split(" "));
      await("longer than a node that failed is left alone")
          .pollInterval(Duration.ofMillis(5))
          .during(Duration.ofSeconds(2))
          .until(() -> redis.get("k"), "v"::equals);
      assertThat(stage.one.calls("get")).isZero();
      if (!OptionalCache.ON) {
        assertThat(stage.two.calls("get")).isGreaterThan(20);
      }
    }
  }
}
