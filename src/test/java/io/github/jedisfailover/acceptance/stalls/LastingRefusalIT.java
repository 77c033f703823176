package io.github.jedisfailover.acceptance.stalls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.NotAppliedException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisException;

/**
 * A master's lasting {@code NOREPLICAS} is not retried. The callers' {@code callTimeout} never
 * expires, so only that rule can end a call.
 */
@NeedsRedis7("PEXPIRETIME")
class LastingRefusalIT {
  private static final Duration SOME_RETRIES = Duration.ofSeconds(1);

  @Test
  void callsEndUntilAWriteIsAcceptedOrTheMasterChanges() {
    try (StallStage stage = new StallStage()) {
      List<Caller> recovering = stage.callers("recovering", StallStage.DEFAULTS);
      List<Caller> moving = stage.callers("moving", StallStage.DEFAULTS);
      Caller worker =
          stage.caller("worker", StallStage.DEFAULTS, WritePath.COMMAND, Durability.ASYNC);
      List<Caller> all = Stream.concat(recovering.stream(), moving.stream()).toList();
      stage.warmUp();

      requireReplicas(stage.master, 3);
      CompletableFuture<List<String>> job =
          CompletableFuture.supplyAsync(
              () -> worker.redis().blpop(0, "jobs"), task -> new Thread(task).start());
      Writes.start(all).assertFailedAfter(Duration.ofSeconds(10));

      all.forEach(LastingRefusalIT::assertOneAttemptAfterOtherCommands);
      assertThat(job).isNotDone();

      requireReplicas(stage.master, 0);
      stage.master.command("RPUSH", "jobs", "first");
      assertThat(job).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(List.of("jobs", "first"));
      Writes.start(recovering).assertCounted(1, stage.master);
      assertRetried(recovering, stage.master, 2);

      stage.failOver(moving);
      assertRetried(moving, stage.successor, 1);
    }
  }

  /** These commands succeed without replicas, so they do not show that the refusal has ended. */
  private static void assertOneAttemptAfterOtherCommands(Caller caller) {
    caller.redis().publish("news", "text");
    caller.redis().get("key");
    caller.redis().ping();
    if (caller.name().endsWith("ASYNC")) {
      caller.redis().eval("return 1");
    }

    Class<? extends JedisException> type =
        caller.path().isTransaction()
            ? NotAppliedException.class
            : MasterUnavailableException.class;
    assertThatThrownBy(() -> caller.path().increment(caller.redis(), caller.name()))
        .as(caller.name())
        .isInstanceOf(type)
        .hasMessageContainingAll("(1 attempt)", "NOREPLICAS");
  }

  private static void assertRetried(List<Caller> callers, RedisNode master, long value) {
    requireReplicas(master, 3);
    master.command("CONFIG", "RESETSTAT");
    Writes writes = Writes.start(callers);
    await().until(() -> master.command("INFO", "errorstats").toString().contains("NOREPLICAS"));
    writes.assertWaitingFor(SOME_RETRIES);
    requireReplicas(master, 0);
    writes.assertCounted(value, master);
  }

  private static void requireReplicas(RedisNode master, int count) {
    master.command("CONFIG", "SET", "min-replicas-to-write", Integer.toString(count));
  }
}
