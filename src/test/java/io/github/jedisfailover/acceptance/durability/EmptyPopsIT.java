package io.github.jedisfailover.acceptance.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.WritePromise;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.params.XReadGroupParams;

/** A pop that has returned nothing needs neither a lease nor replicas. */
class EmptyPopsIT {
  @AutoClose private final FaultStage stage = new FaultStage();

  @ParameterizedTest
  @CsvSource({"FENCED, false", "FENCED, true", "REPLICATED, false", "REPLICATED, true"})
  void anIdleConsumerOutlastsTheLease(Durability durability, boolean retryWrites) throws Exception {
    stage.master.command("XGROUP", "CREATE", "s", "g", "$", "MKSTREAM");
    stage.source.promise = new WritePromise(1, "");
    stage.source.leaseNanos = 1;
    try (RedisFailoverClient redis =
        stage.client(
            b ->
                b.durability(durability)
                    .copyTimeout(Duration.ofMillis(200))
                    .settings(Map.of("retryWrites", retryWrites)))) {
      Future<?> pop = stage.callers.submit(() -> redis.brpop(0, "idle"));
      Future<?> read = stage.callers.submit(() -> readGroup(redis));
      Future<List<String>> served = stage.callers.submit(() -> redis.brpop(0, "jobs"));
      await().until(() -> "3".equals(stage.master.info("clients").get("blocked_clients")));
      stage.one.freeze();
      stage.two.freeze();
      stage.source.leaseNanos = 0;

      stage.master.command("RPUSH", "jobs", "a");
      assertThatThrownBy(() -> Waits.resultOf(served))
          .hasCauseInstanceOf(OutcomeUnknownException.class);
      endBlockingCommands();

      assertThat(Waits.resultOf(pop)).isNull();
      assertThat(Waits.resultOf(read)).isNull();
    }
  }

  private static Object readGroup(RedisFailoverClient redis) {
    return redis.xreadGroup(
        "g",
        "c",
        XReadGroupParams.xReadGroupParams().block(0),
        Map.of("s", StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY));
  }

  private void endBlockingCommands() {
    stage
        .master
        .command("CLIENT", "LIST")
        .toString()
        .lines()
        .filter(line -> line.matches(".* cmd=(brpop|xreadgroup) .*"))
        .map(line -> line.replaceFirst(".*?id=(\\d+) .*", "$1"))
        .forEach(id -> stage.master.command("CLIENT", "UNBLOCK", id, "TIMEOUT"));
  }
}
