package io.github.jedisfailover.acceptance.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.RetryPolicy;
import io.github.jedisfailover.config.SideEffect;
import io.github.jedisfailover.exceptions.MasterUnavailableException;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testsupport.DefaultServer;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.args.ListDirection;
import redis.clients.jedis.args.SortedSetOption;
import redis.clients.jedis.params.XReadGroupParams;
import redis.clients.jedis.params.XReadParams;

/** Commands that wait on the server: for as long as was asked, on whichever master. */
class WaitingIT {
  private static final StreamEntryID FIRST = new StreamEntryID("1-0");

  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  private RedisFailoverClient impatient(Consumer<RedisFailoverClient.Builder> more) {
    return stage.client(
        b -> {
          b.clientConfig(DefaultJedisClientConfig.builder().socketTimeoutMillis(300).build());
          b.callTimeout(Duration.ofSeconds(2));
          more.accept(b);
        });
  }

  private static void patientConsumers(RedisFailoverClient.Builder b) {
    b.retry(RetryPolicy.DEFAULT.repeating(SideEffect.BLOCKING_POP));
  }

  /**
   * One kind of call that waits for ever; all kinds wait at once, each with keys of its own.
   *
   * @param call is given the key
   * @param give ends the wait for this key
   */
  private record Wait(
      String name,
      BiFunction<RedisFailoverClient, String, Object> call,
      BiFunction<RedisFailoverClient, String, Object> give) {
    String key() {
      return "key of " + name;
    }
  }

  private static final BiFunction<RedisFailoverClient, String, Object> PUSH =
      (redis, key) -> redis.lpush(key, "x");
  private static final BiFunction<RedisFailoverClient, String, Object> SCORE =
      (redis, key) -> redis.zadd(key, 1, "x");
  private static final BiFunction<RedisFailoverClient, String, Object> ENTRY =
      (redis, key) -> redis.xadd(key, StreamEntryID.NEW_ENTRY, Map.of("f", "x"));

  private static final List<Wait> WAITS =
      Stream.of(
              new Wait("BLPOP", (r, k) -> r.blpop(0, k), PUSH),
              new Wait("BRPOP", (r, k) -> r.brpop(0.0, k), PUSH),
              new Wait("BRPOPLPUSH", (r, k) -> r.brpoplpush(k, "taken", 0), PUSH),
              new Wait(
                  "BLMOVE",
                  (r, k) -> r.blmove(k, "taken", ListDirection.LEFT, ListDirection.LEFT, 0),
                  PUSH),
              new Wait("BLMPOP", (r, k) -> r.blmpop(0, ListDirection.LEFT, k), PUSH),
              new Wait("BZPOPMIN", (r, k) -> r.bzpopmin(0, k), SCORE),
              new Wait("BZPOPMAX", (r, k) -> r.bzpopmax(0, k), SCORE),
              new Wait("BZMPOP", (r, k) -> r.bzmpop(0, SortedSetOption.MIN, k), SCORE),
              new Wait(
                  "XREAD",
                  (r, k) -> r.xread(XReadParams.xReadParams().block(0), Map.of(k, FIRST)),
                  ENTRY),
              new Wait(
                  "XREADGROUP",
                  (r, k) ->
                      r.xreadGroup(
                          "g",
                          "BLOCK",
                          XReadGroupParams.xReadGroupParams().block(0),
                          Map.of(k, StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY)),
                  ENTRY))
          .filter(wait -> DefaultServer.hasCommand(wait.name()))
          .toList();

  private Map<Wait, Future<?>> startAll(RedisFailoverClient redis) {
    redis.xgroupCreate("key of XREADGROUP", "g", StreamEntryID.XGROUP_LAST_ENTRY, true);
    stage.syncReplicas();
    Map<Wait, Future<?>> waiting = new LinkedHashMap<>();
    WAITS.forEach(w -> waiting.put(w, stage.callers.submit(() -> w.call().apply(redis, w.key()))));
    stayBlocked(waiting);
    return waiting;
  }

  private void stayBlocked(Map<Wait, Future<?>> waiting) {
    stage.callers.stayBlocked(waiting.values().toArray(Future<?>[]::new));
  }

  private static void assertServed(RedisFailoverClient redis, Wait wait, Future<?> waiting)
      throws Exception {
    assertThat(waiting).as(wait.name()).isNotDone();
    wait.give().apply(redis, wait.key());
    assertThat(Waits.resultOf(waiting).toString()).as(wait.name()).contains("x");
  }

  private void assertAllGoOn(RedisFailoverClient redis, Map<Wait, Future<?>> waiting)
      throws Exception {
    stayBlocked(waiting);
    for (Wait wait : WAITS) {
      assertServed(redis, wait, waiting.get(wait));
    }
  }

  @Test
  void aConsumerWaitsOnAtTheNextMaster() throws Exception {
    try (RedisFailoverClient redis = impatient(WaitingIT::patientConsumers)) {
      Map<Wait, Future<?>> waiting = startAll(redis);
      stage.master.kill();
      stage.switchToOne();
      assertAllGoOn(redis, waiting);
    }
  }

  @Test
  void onlyReadsGoOnByDefaultWhenTheMasterIsKilled() throws Exception {
    try (RedisFailoverClient redis = impatient(b -> {})) {
      Map<Wait, Future<?>> waiting = startAll(redis);
      stage.master.kill();
      stage.switchToOne();
      for (Wait wait : WAITS) {
        if (wait.name().equals("XREAD")) {
          assertServed(redis, wait, waiting.get(wait));
        } else {
          assertThatThrownBy(() -> Waits.resultOf(waiting.get(wait)))
              .as(wait.name())
              .hasCauseInstanceOf(OutcomeUnknownException.class)
              .hasMessageContaining(wait.name());
        }
      }
    }
  }

  /** The demoted master says UNBLOCKED: nothing was taken, so even the default waits on. */
  @Test
  void aPlannedSwitchDisturbsNoWait() throws Exception {
    try (RedisFailoverClient redis = impatient(b -> {})) {
      Map<Wait, Future<?>> waiting = startAll(redis);
      stage.one.promote();
      stage.master.replicaOf(stage.one);
      stage.source.say(stage.one, stage.two, stage.master);
      assertAllGoOn(redis, waiting);
    }
  }

  @Test
  @Tag("alone") // It asserts elapsed time.
  void aFrozenMasterIsLeftAndTheWaitGoesOnForTheTimeThatIsLeft() throws Exception {
    try (RedisFailoverClient redis = impatient(WaitingIT::patientConsumers)) {
      redis.ping();
      long start = System.nanoTime();
      Future<?> waiting = stage.callers.submit(() -> redis.blpop(4, "l"));
      stage.callers.stayBlocked(waiting);
      stage.master.freeze();
      stage.switchToOne();
      assertThat(Waits.resultOf(waiting)).isNull();
      assertThat(Duration.ofNanos(System.nanoTime() - start))
          .as("neither cut short nor begun anew")
          .isBetween(Duration.ofMillis(3_900), Duration.ofMillis(7_000));
      assertThat(stage.one.calls("blpop")).isEqualTo(1);
    } finally {
      stage.master.thaw();
    }
  }

  @Test
  @Tag("alone") // It asserts elapsed time.
  void aWaitThatEndsWhileThereIsNoMasterEndsWithNothing() throws Exception {
    try (RedisFailoverClient redis = impatient(WaitingIT::patientConsumers)) {
      Future<?> waiting = stage.callers.submit(() -> redis.blpop(1.5, "l"));
      stage.callers.stayBlocked(waiting);
      stage.source.say(null, stage.one);
      assertThat(waiting.get(1_900, TimeUnit.MILLISECONDS)).isNull();
    }
  }

  @Test
  void aWaitForEverEndsWhenNoMasterIsFoundWithinTheCallTimeout() throws Exception {
    try (RedisFailoverClient redis =
        impatient(
            b -> {
              patientConsumers(b);
              b.callTimeout(Duration.ofSeconds(1));
            })) {
      Future<?> waiting = stage.callers.submit(() -> redis.blpop(0, "l"));
      stage.callers.stayBlocked(waiting);
      await("longer than the call's time-out")
          .during(Duration.ofMillis(1_100))
          .until(() -> !waiting.isDone());
      stage.source.say(null, stage.one);
      stage.callers.stayBlocked(waiting);
      assertThatThrownBy(() -> Waits.resultOf(waiting))
          .hasCauseInstanceOf(OutcomeUnknownException.class);
      assertThatThrownBy(() -> redis.blpop(0, "l")).isInstanceOf(MasterUnavailableException.class);
    }
  }

  @Test
  void aWaitThatIsLongerThanTheSocketTimeoutIsNotCutShort() {
    try (RedisFailoverClient redis = impatient(b -> {})) {
      redis.set("k", "v");
      assertThat(redis.blpop(0.5, "l")).isNull();
      assertThat(redis.sendBlockingCommand(Protocol.Command.BLPOP, "l", "0.5")).isNull();
      assertThat(redis.waitReplicas("k", 5, 500)).isEqualTo(2);
      redis.xadd("s", StreamEntryID.NEW_ENTRY, Map.of("f", "x"));
      assertThat(
              redis.xread(
                  XReadParams.xReadParams().block(500), Map.of("s", StreamEntryID.XREAD_NEW_ENTRY)))
          .isNull();
    }
  }

  @Test
  void aWaitForReplicasOfALostMasterIsNotAnsweredByTheNextOne() throws Exception {
    try (RedisFailoverClient redis = impatient(WaitingIT::patientConsumers)) {
      redis.set("k", "v");
      Future<?> waiting = stage.callers.submit(() -> redis.waitReplicas("k", 5, 0));
      stage.callers.stayBlocked(waiting);
      stage.one.promote();
      stage.master.replicaOf(stage.one);
      stage.source.say(stage.one, stage.two, stage.master);
      assertThatThrownBy(() -> Waits.resultOf(waiting))
          .hasCauseInstanceOf(OutcomeUnknownException.class)
          .hasMessageContaining("WAIT");
    }
  }
}
