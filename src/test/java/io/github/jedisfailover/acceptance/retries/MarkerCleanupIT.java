package io.github.jedisfailover.acceptance.retries;

import static io.github.jedisfailover.acceptance.retries.RetryPath.MULTIPLEXED;
import static io.github.jedisfailover.acceptance.retries.RetryPath.POOLED;
import static io.github.jedisfailover.acceptance.retries.RetryStage.KEY;
import static io.github.jedisfailover.acceptance.retries.RetryStage.OTHER_KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.writes.CommandProxy.Breakpoint;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The client deletes a marker key once no call needs it. */
@NeedsRedis7("PEXPIRETIME")
class MarkerCleanupIT {
  /** A key stays until the deadline of the last call that used it. */
  private static final Map<String, String> TIMEOUTS =
      Map.of("callTimeout", "8s", "socketTimeout", "8s");

  @AutoClose private final RetryStage stage = new RetryStage();

  /** These cases share one idle period, which takes seconds. */
  @Test
  void idleKeysAreDeletedAlsoAfterAFailoverUnlessACallNeedsThem() throws Exception {
    try (RetryStage waiting = new RetryStage();
        RetryStage failedOver = new RetryStage();
        RetryStage denied = new RetryStage()) {
      waiting.openWarm(POOLED);
      Breakpoint marker = waiting.proxy().breakAt(waiting.markerKey());
      Future<Long> unanswered = waiting.startWrite();
      marker.awaitRequest();

      denied.setUser("default", "-pexpiretime");
      denied.openWarm(POOLED, builder -> builder.settings(TIMEOUTS));

      failedOver.openWarm(MULTIPLEXED, builder -> builder.settings(TIMEOUTS));
      failedOver.assertRetriedOnce(failedOver.loseWrite());

      RedisFailoverClient client = stage.openWarm(POOLED, builder -> builder.settings(TIMEOUTS));
      Stream.of(RetryPath.values()).forEach(path -> path.append(client, OTHER_KEY));
      assertThatThrownBy(() -> client.incr(OTHER_KEY)).hasMessageStartingWith("WRONGTYPE");
      String idle = stage.markerKey();

      await("the deletion when idle").until(() -> stage.markerKeys().isEmpty());
      await("the deletion after a failover").until(() -> failedOver.markerKeys().isEmpty());
      await("the deletion of an unusable key").until(() -> denied.markerKeys().isEmpty());
      stage.append(OTHER_KEY);
      assertThat(stage.markerKey()).isNotEqualTo(idle);

      waiting.failOver(unanswered);
      waiting.assertRetriedOnce(unanswered);
    }
  }

  /** A busy machine can use up the 100 ms of one close(), so further clients may try. */
  @Test
  void closeDeletesTheKey() {
    await()
        .untilAsserted(
            () -> {
              stage.master().command("FLUSHALL");
              try (RedisFailoverClient client = stage.open(POOLED)) {
                client.rpush(KEY, "x");
                assertThat(stage.markerKeys()).hasSize(1);
              }
              assertThat(stage.markerKeys()).isEmpty();
            });
  }

  /** The client's socket and call timeouts outlast the test's wait. */
  @ParameterizedTest
  @EnumSource(names = {"POOLED", "MULTIPLEXED"})
  void closeReturnsAtAFrozenMaster(RetryPath path) {
    RedisFailoverClient client = stage.openWarm(path);
    stage.master().freeze();
    assertThat(stage.callers().submit(client::close)).succeedsWithin(Waits.DEFAULT);
  }
}
