package io.github.jedisfailover.acceptance.safety;

import static io.github.jedisfailover.testsupport.Waits.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailover;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.acceptance.fixture.HandFedSource;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.RetryPolicy;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.config.SideEffect;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.DefaultServer;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.SharedCounts;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.WritePromise;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** A command is retried only on proof that it had no effect. */
class AtMostOnceIT {
  private final FaultStage stage = new FaultStage();

  @BeforeEach
  void enableDurableWrites() {
    stage.source.promise = new WritePromise(1, "");
    stage.source.leaseNanos = TimeUnit.MINUTES.toNanos(1);
  }

  @AfterEach
  void close() {
    stage.close();
  }

  private RedisFailoverClient replicated() {
    return replicated(true);
  }

  private RedisFailoverClient replicated(boolean retryWrites) {
    return stage.client(
        b ->
            b.durability(Durability.REPLICATED)
                .copyTimeout(Waits.DEFAULT)
                .retryWrites(retryWrites));
  }

  /** With {@code ALL}, returns a client that has begun to multiplex its scripts. */
  private RedisFailoverClient client(Durability durability, SharedConnections shared) {
    SharedCounts counts = new SharedCounts();
    RedisFailoverClient redis =
        stage.client(b -> b.durability(durability).sharedConnections(shared).metrics(counts));
    if (shared == SharedConnections.ALL) {
      counts.repeatUntilShared(() -> redis.eval("return redis.call('DEL', KEYS[1])", 1, "warm-up"));
      stage.master.command("CONFIG", "RESETSTAT");
    }
    return redis;
  }

  @Test
  @Tag("quick")
  void aMasterWithANewReplicationIdDoesNotProveALoss() {
    try (RedisFailoverClient redis = replicated()) {
      redis.set("warm", "up");
      stage.master.command("REPLICAOF", "127.0.0.1", "1");
      stage.master.command("REPLICAOF", "NO", "ONE");
      redis.set("warm", "again");
      redis.set("warm", "once more");
      stage.one.freeze();
      stage.two.freeze();

      Future<?> call = stage.callers.submit(() -> catchThrowable(() -> redis.incr("paid")));
      await().until(() -> "1".equals(stage.master.command("GET", "paid")));
      stage.master.command("CLIENT", "KILL", "TYPE", "normal");
      stage.one.thaw();
      stage.two.thaw();

      await().until(call::isDone);
      assertThat(stage.master.command("GET", "paid")).isEqualTo("1");
    }
  }

  /** A script is retried only if the marker key proves its loss. */
  @ParameterizedTest(name = "published by a script: {0}, retryWrites: {1}")
  @CsvSource({"false, true", "false, false", "true, false"})
  void aMessageIsNotPublishedAgainWhenTheAccompanyingWritesAreLost(
      boolean script, boolean retryWrites) throws Exception {
    try (RedisFailoverClient redis = replicated(retryWrites)) {
      assertThat(shipAtAMasterThatFails(redis, script)).isInstanceOf(OutcomeUnknownException.class);
      assertThat(stage.one.command("EXISTS", "order")).isEqualTo(0L);
    }
  }

  @Test
  @NeedsRedis7("marker key")
  void aLostScriptIsRetriedOnceAlthoughItHasPublished() throws Exception {
    try (RedisFailoverClient redis = replicated()) {
      assertThat(shipAtAMasterThatFails(redis, true)).isNull();
      assertThat(stage.one.command("GET", "order")).isEqualTo("paid");
      assertThat(stage.one.calls("publish")).isOne();
    }
  }

  /** Returns what the call has thrown, or null. */
  private Throwable shipAtAMasterThatFails(RedisFailoverClient redis, boolean script)
      throws Exception {
    redis.set("warm", "up");
    stage.one.promote();
    stage.two.replicaOf(stage.one);
    await().until(() -> stage.two.isInSyncWith(stage.one.address()));
    stage.master.command("CONFIG", "RESETSTAT");
    stage.one.command("CONFIG", "RESETSTAT");
    redis.durable(Durability.ASYNC).set("filler", "x".repeat(500));
    catchThrowable(() -> redis.within(Duration.ofMillis(200)).set("position", "known"));

    Future<Throwable> call = stage.callers.submit(() -> catchThrowable(() -> ship(redis, script)));
    await().until(() -> stage.master.calls("publish") == 1);
    stage.master.kill();
    stage.source.say(stage.one, stage.two);

    return resultOf(call);
  }

  private static void ship(UnifiedJedis redis, boolean script) {
    if (script) {
      redis.eval(
          "redis.call('SET', KEYS[1], 'paid') redis.call('PUBLISH', 'ship', '1')", 1, "order");
    } else {
      try (AbstractPipeline pipeline = redis.pipelined()) {
        pipeline.set("order", "paid");
        pipeline.publish("ship", "1");
      }
    }
  }

  @ParameterizedTest(name = "a pipeline of Jedis: {0}, sharedConnections {1}")
  @CsvSource({"false, OFF", "true, OFF", "false, ALL", "true, ALL"})
  void aMessageThatADemotedMasterDeliveredIsNotRetriedWithTheWrites(
      boolean genuine, SharedConnections shared) throws Exception {
    HandFedSource source = HandFedSource.of(stage.master, stage.two);
    SharedCounts counts = new SharedCounts();
    try (RedisFailoverClient own = stage.client(b -> b.sharedConnections(shared).metrics(counts));
        RedisFailover failover =
            RedisFailover.builder()
                .nodes(stage.master.address())
                .source(source)
                .sharedConnections(shared)
                .metrics(counts)
                .build()) {
      UnifiedJedis redis = genuine ? failover.redisClient() : own;
      redis.del("warm-up");
      if (shared == SharedConnections.ALL) {
        counts.repeatUntilShared(() -> redis.del("warm-up")); // It opens in the background.
      }

      Future<Throwable> call = stage.demoteMasterDuring(() -> ship(redis, false));
      await().until(() -> stage.master.calls("publish") > 0);
      stage.source.say(stage.one, stage.master);
      source.say(stage.one, stage.master);

      assertThat(resultOf(call)).isNull();
      assertThat(stage.one.command("GET", "order")).isEqualTo("paid");
      assertThat(stage.master.calls("publish") + stage.one.calls("publish")).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @CsvSource({"false, GET", "true, GET", "false, PUBLISH", "true, PUBLISH"})
  void aScriptThatADemotedMasterRanIsRetriedUnlessItPublishes(boolean genuine, String command)
      throws Exception {
    String script = "return redis.call('%s', unpack(ARGV))".formatted(command);
    List<String> arguments = command.equals("GET") ? List.of("order") : List.of("ship", "1");
    HandFedSource source = HandFedSource.of(stage.master, stage.two);
    try (RedisFailoverClient own = stage.client();
        RedisFailover failover =
            RedisFailover.builder().nodes(stage.master.address()).source(source).build()) {
      AbstractPipeline pipeline = (genuine ? failover.redisClient() : own).pipelined();
      pipeline.del("warm-up");
      pipeline.sync();
      pipeline.set("order", "paid");
      Response<Object> reply = pipeline.eval(script, List.of(), arguments);

      Future<Throwable> call = stage.demoteMasterDuring(pipeline::close);
      await().until(() -> stage.master.calls(command) > 0);
      stage.source.say(stage.one, stage.master);
      source.say(stage.one, stage.master);

      if (command.equals("GET")) {
        assertThat(resultOf(call)).isNull();
        assertThat(reply.get()).isEqualTo("paid");
      } else {
        assertThat(resultOf(call)).isInstanceOf(OutcomeUnknownException.class);
        assertThat(stage.one.calls(command)).isZero();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "ASYNC, BUSY the seat is taken",
    "REPLICATED, BUSY the seat is taken",
    "FENCED, LOADING the truck",
    "REPLICATED, READONLY by decree",
    "ASYNC, READONLY You can't write against a read only replica.",
    "REPLICATED, NOREPLICAS Not enough good replicas to write.",
    "ASYNC, NOSCRIPT No matching script. Please use EVAL."
  })
  void theErrorOfAScriptReachesItsCaller(Durability durability, String text) {
    String script = "redis.call('INCR', KEYS[1]) return redis.error_reply(ARGV[1])";
    for (SharedConnections shared : List.of(SharedConnections.OFF, SharedConnections.ALL)) {
      try (RedisFailoverClient redis = client(durability, shared)) {
        String digest = redis.scriptLoad(script);
        String runs = "runs:" + shared;

        assertThatThrownBy(() -> redis.evalsha(digest, List.of(runs), List.of(text)), runs)
            .isInstanceOf(JedisDataException.class)
            .hasMessage(text);
        assertThat(stage.master.command("GET", runs)).as(runs).isEqualTo("1");
      }
    }
  }

  @Test
  @Tag("quick")
  void anInterruptDoesNotHideThatAWriteMayHaveBeenApplied() {
    RetryPolicy atLeastOnce = RetryPolicy.DEFAULT.repeating(SideEffect.ACCUMULATES);
    try (RedisFailoverClient redis =
        stage.client(b -> b.retry(atLeastOnce).callTimeout(Duration.ofMinutes(1)))) {
      redis.incr("n");
      stage.master.command("CLIENT", "PAUSE", "60000", "WRITE");
      AtomicReference<Throwable> thrown = new AtomicReference<>();
      Thread caller = new Thread(() -> thrown.set(catchThrowable(() -> redis.incr("n"))));
      caller.start();
      await().until(() -> "1".equals(stage.master.info("clients").get("blocked_clients")));
      stage.source.say((RedisNode) null, stage.one, stage.two);
      await().until(() -> caller.getState() == Thread.State.TIMED_WAITING);

      caller.interrupt();

      await().until(() -> !caller.isAlive());
      assertThat(thrown.get()).isInstanceOf(OutcomeUnknownException.class);
    }
  }

  /** Redis closes the connection of a blocked client when it demotes the master. */
  @ParameterizedTest
  @EnumSource(names = {"ASYNC", "REPLICATED"})
  void aPopThatADemotionUnblocksIsRetriedOnAnotherConnection(Durability durability)
      throws Exception {
    try (RedisFailoverClient redis = replicated()) {
      Future<List<String>> pop =
          stage.callers.submit(() -> redis.durable(durability).blpop(30, "jobs"));
      await()
          .until(() -> stage.master.command("CLIENT", "LIST").toString().contains(" cmd=blpop "));
      stage.one.promote();
      stage.two.replicaOf(stage.one);
      stage.master.replicaOf(stage.one);
      await().until(() -> stage.master.isInSyncWith(stage.one.address()));
      stage.source.say(stage.one, stage.two, stage.master);
      stage.one.command("RPUSH", "jobs", "first");

      assertThat(resultOf(pop)).containsExactly("jobs", "first");
    }
  }

  @ParameterizedTest(name = "with a message: {0}")
  @ValueSource(booleans = {false, true})
  void aTransactionOfScriptsAtADemotedMasterIsRetriedUnlessItPublishes(boolean publishes)
      throws Exception {
    try (RedisFailoverClient redis = stage.client()) {
      redis.del("warm-up");

      Future<Throwable> call =
          stage.demoteMasterDuring(
              () ->
                  redis.transact(
                      t -> {
                        t.sendCommand(
                            publishes ? Protocol.Command.PUBLISH : Protocol.Command.MGET,
                            "ship",
                            "1");
                        return t.eval("return redis.call('INCR', KEYS[1])", 1, "paid");
                      }));
      await().until(() -> stage.master.calls("exec") > 0);
      stage.source.say(stage.one, stage.master);

      if (publishes) {
        assertThat(resultOf(call)).isInstanceOf(OutcomeUnknownException.class);
        assertThat(stage.master.calls("publish") + stage.one.calls("publish")).isEqualTo(1);
      } else {
        assertThat(resultOf(call)).isNull();
        assertThat(stage.one.command("GET", "paid")).isEqualTo("1");
      }
    }
  }

  @ParameterizedTest(name = "publishes first: {0}, sent as {1}, sharedConnections {2}")
  @CsvSource({
    "true, EVAL, OFF",
    "true, EVAL, ALL",
    "true, EVALSHA, OFF",
    "true, EVALSHA, ALL",
    "true, PIPELINE, ALL",
    "true, TRANSACTION, ALL",
    "false, EVAL, OFF",
    "false, EVAL, ALL",
    "false, EVALSHA, OFF",
    "false, EVALSHA, ALL",
    "false, PIPELINE, ALL",
    "false, TRANSACTION, ALL"
  })
  void aScriptThatADemotedMasterStoppedPublishesOnce(
      boolean publishesFirst, String form, SharedConnections shared) throws Exception {
    String publish = "redis.call('PUBLISH', 'ship', '1') ";
    String write = "redis.call('INCR', 'paid') ";
    String script = publishesFirst ? publish + write : write + publish;
    try (RedisFailoverClient redis = client(Durability.ASYNC, shared)) {
      String digest = redis.scriptLoad(script);

      Future<Throwable> call = stage.demoteMasterDuring(() -> run(redis, form, script, digest));
      // Markers are scripts too. Redis 6.2 has none, and does not count a script's rejected write.
      String ran = DefaultServer.isRedis6() ? "cmdstat_eval.*" : "cmdstat_incr";
      await()
          .until(
              () ->
                  stage.master.info("commandstats").keySet().stream()
                      .anyMatch(name -> name.matches(ran)));
      stage.source.say(stage.one, stage.master);

      if (publishesFirst) {
        assertThat(resultOf(call)).isInstanceOf(OutcomeUnknownException.class);
        assertThat(stage.master.calls("publish") + stage.one.calls("publish")).isEqualTo(1);
      } else {
        assertThat(resultOf(call)).isNull();
        assertThat(stage.one.calls("publish")).isEqualTo(1);
      }
    }
  }

  private static void run(RedisFailoverClient redis, String form, String script, String digest) {
    switch (form) {
      case "EVAL" -> redis.eval(script);
      case "EVALSHA" -> redis.evalsha(digest);
      case "TRANSACTION" -> redis.transact(t -> t.eval(script));
      default -> {
        try (AbstractPipeline pipeline = redis.pipelined()) {
          pipeline.evalsha(digest);
        }
      }
    }
  }

  @Test
  @Tag("quick")
  void aStoredErrorTextDoesNotMakeATransactionRunAgain() {
    try (RedisFailoverClient redis = stage.client()) {
      redis.set("error", "READONLY You can't write against a read only replica.");

      Throwable thrown =
          catchThrowable(
              () ->
                  redis.transact(
                      t -> {
                        t.eval("return redis.call('INCR', 'paid')");
                        return t.eval("return redis.error_reply(redis.call('GET', 'error'))");
                      }));

      assertThat(thrown).hasMessageStartingWith("READONLY");
      assertThat(stage.master.command("GET", "paid")).isEqualTo("1");
    }
  }
}
