package io.github.jedisfailover.acceptance.retries;

import static io.github.jedisfailover.acceptance.retries.RetryStage.KEY;
import static io.github.jedisfailover.acceptance.retries.RetryStage.OTHER_KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The marker does not count as a write for read-your-writes consistency. */
@NeedsRedis7("PEXPIRETIME")
class MarkerConsistencyIT {
  @AutoClose private final FaultStage stage = new FaultStage();

  @Test
  void laggingReplicasStillServeAllKeysThatTheApplicationDidNotWrite() throws Exception {
    try (RedisFailoverClient client =
        stage.client(
            builder ->
                builder
                    .readFrom(ReadFrom.REPLICA_PREFERRED)
                    .durability(Durability.ASYNC))) { // Both replicas must lack a write.
      for (RedisNode replica : List.of(stage.one, stage.two)) {
        await().until(() -> !client.exists(OTHER_KEY) && replica.calls("exists") > 0);
      }
      for (RedisNode replica : List.of(stage.one, stage.two)) {
        replica.command("CLIENT", "PAUSE", "" + Waits.NEVER_EXPIRES.toMillis(), "WRITE");
      }
      stage.master.command("SET", OTHER_KEY, "unreplicated");
      Waits.resultOf(stage.callers.submit(() -> client.set(KEY, "written")));

      assertThat(stage.master.calls("pexpireat")).isPositive();
      assertThat(client.get(OTHER_KEY)).as("the reply of a lagging replica").isNull();
      assertThat(client.get(KEY)).isEqualTo("written");
    }
  }
}
