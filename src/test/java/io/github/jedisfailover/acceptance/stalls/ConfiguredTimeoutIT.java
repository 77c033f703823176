package io.github.jedisfailover.acceptance.stalls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.Response;

/**
 * With {@code retryWrites} and a configured socket timeout, only a write with a marker waits beyond
 * that timeout. {@link StalledExecIT} covers {@code EXEC}, and {@link EndOfWaitIT} the views.
 */
@NeedsRedis7("PEXPIRETIME")
class ConfiguredTimeoutIT {
  private static final Duration TIMEOUT = Duration.ofMillis(500);
  private static final Map<String, String> CONFIGURED =
      Map.of("socketTimeout", TIMEOUT.toMillis() + "ms");

  @AutoClose private final StallStage stage = new StallStage();
  @AutoClose private final Callers threads = new Callers();

  @Test
  void aWriteWithAMarkerOutlastsAFrozenMaster() {
    List<Caller> callers = stage.callers("marked", CONFIGURED);
    stage.warmUp();
    stage.master.freeze();

    Writes writes = Writes.start(callers);
    writes.assertWaitingFor(TIMEOUT.multipliedBy(3));
    stage.master.thaw();

    writes.assertCounted(1, stage.master);
    Writes.start(callers).assertCounted(2, stage.master);
  }

  @Test
  void theTimeoutEndsAWriteWithoutAMarkerAndAPublish() {
    stage.master.command("ACL", "SETUSER", StallStage.USER, "resetkeys", "~[^#]*");
    Map<String, String> denied = new HashMap<>(CONFIGURED);
    denied.put("retryWritesKeyPrefix", "#denied-");
    List<Caller> unmarked = stage.callers("unmarked", denied, path -> !path.isTransaction());
    RedisFailoverClient pooled = client(WritePath.COMMAND);
    RedisFailoverClient shared = client(WritePath.SHARED_COMMAND);
    RedisFailoverClient pipelining = client(WritePath.PIPELINE);
    stage.warmUp();
    assertThat((List<?>) stage.master.command("KEYS", "#*")).isEmpty();
    stage.pauseWrites();

    Writes writes = Writes.start(unmarked);
    List<Future<?>> publishes =
        List.of(
            threads.submit(() -> pooled.publish("news", "pooled")),
            threads.submit(() -> shared.publish("news", "shared")),
            threads.submit(() -> writeAndPublish(pipelining)));

    writes.assertUnknown();
    for (Future<?> publish : publishes) {
      assertThatThrownBy(() -> Waits.resultOf(publish))
          .hasCauseInstanceOf(OutcomeUnknownException.class);
    }
  }

  private RedisFailoverClient client(WritePath path) {
    return stage.caller("publishing", CONFIGURED, path, Durability.ASYNC).redis();
  }

  private static long writeAndPublish(RedisFailoverClient redis) {
    try (AbstractPipeline pipeline = redis.pipelined()) {
      Response<Long> count = pipeline.incr("published");
      pipeline.publish("news", "pipelined");
      pipeline.sync();
      return count.get();
    }
  }
}
