package io.github.jedisfailover.acceptance.stalls;

import static io.github.jedisfailover.acceptance.stalls.StallStage.DEFAULTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RoutedJedis;
import io.github.jedisfailover.acceptance.fixture.Callers;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisException;

/** Other calls leave a shared connection on which a write keeps waiting. */
@NeedsRedis7("PEXPIRETIME")
class StalledSocketIT {
  private static final String BLOCKED = " flags=b ";

  @Test
  void readsAndQueuedWritesLeaveTheSocket() throws Exception {
    try (StallStage stage = new StallStage();
        Callers others = new Callers()) {
      List<Caller> callers =
          stage.callers("retrying", Map.of("sharedWriteLimit", "1"), WritePath::isShared);
      stage.master.command("SET", "key", "value");
      stage.warmUp();
      stage.pauseWrites();
      Writes sent = Writes.start(callers);
      await().until(() -> stage.connections(BLOCKED).size() >= callers.size());
      List<String> sockets = stage.connections(BLOCKED);

      List<Future<String>> reads =
          callers.stream().map(caller -> others.submit(() -> caller.redis().get("key"))).toList();
      Writes queued = Writes.start(callers.stream().map(StalledSocketIT::withAnotherKey).toList());

      for (Future<String> read : reads) {
        assertThat(Waits.resultOf(read)).isEqualTo("value");
      }
      await()
          .untilAsserted(
              () ->
                  assertThat(stage.connections(BLOCKED))
                      .containsAll(sockets)
                      .hasSize(2 * callers.size()));
      callers.forEach(caller -> assertThat(caller.redis().get("key")).isEqualTo("value"));
      sent.assertWaiting();

      stage.master.command("CLIENT", "UNPAUSE");
      sent.assertCounted(1, stage.master);
      queued.assertCounted(1, stage.master);
      callers.forEach(Caller::warmUp); // Multiplexing resumes.
    }
  }

  @Test
  void aWriteGetsItsOwnReplyBesideACallThatHasTimedOut() {
    Map<String, Consumer<RoutedJedis>> impatient =
        Map.of(
            "read", redis -> redis.failingFast().strlen("key"),
            "read-within", redis -> redis.within(Duration.ofSeconds(1)).strlen("key"),
            "write", redis -> redis.failingFast().append("key", "more"),
            "write-within", redis -> redis.within(Duration.ofSeconds(1)).append("key", "more"),
            "write-within-longer",
                redis -> redis.within(Duration.ofMillis(2500)).append("key", "more"));
    try (StallStage stage = new StallStage();
        Callers others = new Callers()) {
      Map<Caller, Consumer<RoutedJedis>> neighbours = new LinkedHashMap<>();
      impatient.forEach(
          (label, call) ->
              stage
                  .callers(label, DEFAULTS, WritePath.SHARED_COMMAND::equals)
                  .forEach(caller -> neighbours.put(caller, call)));
      stage.master.command("SET", "key", "value");
      stage.warmUp();
      stage.master.freeze();

      List<Future<?>> calls = new ArrayList<>();
      List<Writes> writes = new ArrayList<>();
      // A write stays queued once a reply is late, so both calls of a client start together.
      neighbours.forEach(
          (caller, call) -> {
            calls.add(others.submit(() -> call.accept(caller.redis())));
            writes.add(Writes.start(List.of(caller)));
          });

      for (Future<?> call : calls) {
        assertThatThrownBy(() -> Waits.resultOf(call)).hasCauseInstanceOf(JedisException.class);
      }
      stage.master.thaw();
      writes.forEach(write -> write.assertCounted(1, stage.master));
    }
  }

  private static Caller withAnotherKey(Caller caller) {
    return new Caller(
        "queued-" + caller.name(), caller.path(), caller.redis(), caller.source(), caller.counts());
  }
}
