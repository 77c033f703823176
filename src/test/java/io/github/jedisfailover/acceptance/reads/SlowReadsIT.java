package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.exceptions.ReplicaUnavailableException;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.SharedCounts;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractPipeline;

/** A read that is only slow runs once, also if it or the reads beside it are multiplexed. */
@ParameterizedClass(name = "sharedConnections {0}")
@EnumSource(names = {"OFF", "ALL"})
@Tag("client")
class SlowReadsIT {
  private static final String ENDLESS_WITH_ARGUMENT = "while ARGV[1] do end return 1";

  private final FaultStage stage = new FaultStage();
  private final SharedConnections shared;

  SlowReadsIT(SharedConnections shared) {
    this.shared = shared;
  }

  @BeforeEach
  void useOneReplica() {
    stage.source.say(stage.master, stage.one);
  }

  @AfterEach
  void close() {
    stage.close();
  }

  static Stream<Arguments> reads() {
    String[] many = IntStream.range(0, 2_000).mapToObj(Integer::toString).toArray(String[]::new);
    return Stream.of(
        read("zrange", 1, redis -> redis.zrange("events", 0, System.currentTimeMillis())),
        read("zmscore", 1, redis -> redis.zmscore("events", many)),
        read("smembers", 1, redis -> redis.smembers("tags")),
        read("hgetall", 1, redis -> redis.within(Waits.DEFAULT).hgetAll("settings")),
        read(
            "strlen",
            many.length,
            redis -> {
              try (AbstractPipeline pipeline = redis.pipelined()) {
                Stream.of(many).forEach(pipeline::strlen);
              }
            }));
  }

  private static Arguments read(String command, int runs, Consumer<RedisFailoverClient> call) {
    return Arguments.of(command, runs, call);
  }

  /** For the client, a paused replica looks like one that runs the read. */
  @ParameterizedTest(name = "{0}")
  @MethodSource("reads")
  void aReadThatWasFastBeforeIsNotRepeated(
      String command, int runs, Consumer<RedisFailoverClient> read) {
    try (RedisFailoverClient redis = client(Map.of())) {
      await()
          .until(
              () -> {
                read.accept(redis);
                return stage.one.calls(command) > 0;
              });
      long atMaster = stage.master.calls(command);
      long atReplica = stage.one.calls(command);

      stage.one.command("CLIENT", "PAUSE", "900");
      read.accept(redis);

      assertThat(stage.master.calls(command)).isEqualTo(atMaster);
      assertThat(stage.one.calls(command)).isEqualTo(atReplica + runs);
    }
  }

  @ParameterizedTest(name = "socketTimeout {0}")
  @ValueSource(strings = {"10m", "300ms"})
  @NeedsRedis7("EVAL_RO")
  void expensiveReadsWaitBehindAnOwnScriptWhileOthersUseTheMaster(String socketTimeout)
      throws Exception {
    stage.one.command("CONFIG", "SET", "busy-reply-threshold", "1000");
    try (RedisFailoverClient redis = client(Map.of("socketTimeout", socketTimeout))) {
      await().until(() -> script(redis) != null && stage.one.calls("eval_ro") > 0);
      long atMaster = stage.master.calls("eval_ro");
      stage.callers.submit(() -> script(redis, "endless"));
      await()
          .untilAsserted(
              () ->
                  assertThatThrownBy(() -> stage.one.command("PING")).hasMessageContaining("BUSY"));

      stage.callers.stayBlocked(stage.callers.submit(() -> script(redis)));
      assertThat(redis.get("key")).isNull();
      assertThat(redis.hgetAll("hash")).isEmpty();
      stage.callers.stayBlocked(stage.callers.submit(() -> script(redis)));

      assertThat(stage.master.calls("eval_ro")).isEqualTo(atMaster);
    }
  }

  @Test
  void aTimeoutOfAnOrdinaryReadDoesNotHoldExpensiveReadsAtAFrozenReplica() throws Exception {
    try (RedisFailoverClient redis = client(Map.of())) {
      // The node that serves a read depends on the earlier writes of its thread. The replica also
      // runs a read whose reply is discarded because it is behind.
      await()
          .pollInSameThread()
          .until(
              () -> {
                long before = stage.master.calls("hgetall");
                return redis.hgetAll("hash").isEmpty() && stage.master.calls("hgetall") == before;
              });
      long atMaster = stage.master.calls("hgetall");
      stage.one.freeze();
      assertThatThrownBy(() -> redis.within(Duration.ofMillis(500)).hgetAll("hash"))
          .isInstanceOf(ReplicaUnavailableException.class);
      assertThat(stage.master.calls("hgetall")).isEqualTo(atMaster);
      assertThat(Waits.resultOf(stage.callers.submit(() -> redis.sinter("a", "b")))).isEmpty();
    }
  }

  /** Returns a client whose shared connections to the replica are open, if it has any. */
  private RedisFailoverClient client(Map<String, String> settings) {
    SharedCounts counts = new SharedCounts();
    RedisFailoverClient redis =
        stage.client(b -> b.sharedConnections(shared).metrics(counts).settings(settings));
    if (shared == SharedConnections.ALL) {
      awaitSharedAtReplica(counts, "ttl", () -> redis.ttl("warm-up"));
      awaitSharedAtReplica(counts, "smembers", () -> redis.smembers("warm-up"));
    }
    return redis;
  }

  private void awaitSharedAtReplica(SharedCounts counts, String command, Runnable read) {
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(5))
        .until(
            () -> {
              long before = stage.one.calls(command);
              return counts.shares(read) && stage.one.calls(command) > before;
            });
  }

  private static Object script(RedisFailoverClient redis, String... arguments) {
    return redis.evalReadonly(ENDLESS_WITH_ARGUMENT, List.of("key"), List.of(arguments));
  }
}
