package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.Builder;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.util.SafeEncoder;

/** A read fails on a node's outdated data. That failure must not reach the caller. */
class StaleErrorsIT {
  private static final int KEYS = 30;

  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  /** Only {@code async} acknowledges writes that both replicas lack. */
  private RedisFailoverClient client(Map<String, String> settings) {
    return stage.client(
        b ->
            b.durability(Durability.ASYNC).readFrom(ReadFrom.REPLICA_PREFERRED).settings(settings));
  }

  /** Leaves the replicas with hashes, which the tests replace by strings. */
  private void stallReplicas() {
    for (int i = 0; i < KEYS; i++) {
      stage.master.command("HSET", "key" + i, "format", "old");
    }
    stage.syncReplicas();
    for (RedisNode replica : List.of(stage.one, stage.two)) {
      replica.command("CLIENT", "PAUSE", String.valueOf(Waits.NEVER_EXPIRES.toMillis()), "WRITE");
    }
  }

  private static void readsOwnWrites(UnifiedJedis redis, Function<String, Object> read) {
    for (int i = 0; i < KEYS; i++) {
      redis.set("key" + i, "new");
      for (int n = 0; n < 10; n++) {
        assertThat(read.apply("key" + i)).isEqualTo("new");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"off,following", "all,following", "off,monotonic", "all,monotonic"})
  void aSingleReadSeesTheOwnWrite(String sharing, String consistency) {
    try (RedisFailoverClient redis =
        client(Map.of("sharedConnections", sharing, "consistency", consistency))) {
      stallReplicas();
      readsOwnWrites(redis, redis::get);
      assertThatThrownBy(() -> redis.llen("key0")).hasMessageStartingWith("WRONGTYPE");
    }
  }

  @Test
  void aSessionSeesItsWrite() {
    try (RedisFailoverClient redis = client(Map.of());
        UnifiedJedis session = redis.session()) {
      stallReplicas();
      readsOwnWrites(session, session::get);
    }
  }

  @Test
  void aPipelineSeesTheOwnWrite() {
    try (RedisFailoverClient redis = client(Map.of())) {
      stallReplicas();
      readsOwnWrites(
          redis,
          key -> {
            try (AbstractPipeline pipeline = redis.pipelined()) {
              Response<String> value = pipeline.get(key);
              pipeline.sync();
              return value.get();
            }
          });
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"off", "all"})
  void aBuilderFailsOnlyOnCurrentData(String sharing) {
    RuntimeException thrown = new JedisConnectionException("The builder expects a string");
    Builder<String> builder =
        new Builder<>() {
          @Override
          public String build(Object type) {
            if (!"string".equals(SafeEncoder.encode((byte[]) type))) {
              throw thrown;
            }
            return "new";
          }
        };
    try (RedisFailoverClient redis = client(Map.of("sharedConnections", sharing))) {
      Function<String, Object> read =
          key ->
              redis.executeCommand(
                  new CommandObject<>(new CommandArguments(Command.TYPE).key(key), builder));
      stallReplicas();
      readsOwnWrites(redis, read);
      assertThatThrownBy(() -> read.apply("missing")).isSameAs(thrown);
    }
  }

  @Test
  @NeedsRedis7("EVAL_RO")
  void aScriptSeesTheOwnWrite() {
    String script =
        "return redis.call('type', KEYS[1]).ok == 'string' and 'new' or {err='BUSY migrating'}";
    try (RedisFailoverClient redis = client(Map.of())) {
      String sha = redis.scriptLoad(script); // The replicas first reply with NOSCRIPT.
      stallReplicas();
      readsOwnWrites(redis, key -> redis.evalshaReadonly(sha, List.of(key), List.of()));
      readsOwnWrites(redis, key -> redis.evalReadonly(script, List.of(key), List.of()));
    }
  }

  @Test
  void aMonotonicReadDoesNotGoBackBehindAnError() {
    staysMonotonicAfter(redis -> redis.hget("key0", "format"), "WRONGTYPE");
  }

  @Test
  @NeedsRedis7("EVAL_RO")
  void aScriptsErrorIsCheckedAlthoughItResemblesARefusal() {
    String script = "return {err='BUSY with a ' .. redis.call('type', KEYS[1]).ok}";
    staysMonotonicAfter(
        redis -> redis.evalReadonly(script, List.of("key0"), List.of()), "BUSY with a string");
  }

  private void staysMonotonicAfter(Function<UnifiedJedis, Object> read, String error) {
    try (RedisFailoverClient redis = client(Map.of("consistency", "monotonic"))) {
      stallReplicas();
      stage.master.command("SET", "key0", "new");
      stage.source.say(stage.master);
      assertThatThrownBy(() -> read.apply(redis)).hasMessageStartingWith(error);
      stage.source.say(stage.master, stage.one, stage.two);
      assertThat(redis.type("key0")).isEqualTo("string");
    }
  }

  @Test
  void aDemotedMastersErrorDoesNotSatisfyALagBound() throws Exception {
    try (RedisFailoverClient redis = client(Map.of())) {
      redis.hset("key", "format", "old");
      stage.source.say(stage.master);
      FaultStage.warmUp(redis, 2);
      stage.one.promote();
      stage.one.command("SET", "key", "new");
      stage.two.kill();
      stage.master.replicaOf(stage.two);
      long demoted = System.nanoTime();
      await().until(() -> System.nanoTime() - demoted > 10_000_000);
      ReadFrom bounded = ReadFrom.MASTER_PREFERRED.within(Duration.ofMillis(10));
      Future<String> read = stage.callers.submit(() -> redis.reading(bounded).get("key"));
      await().until(() -> read.isDone() || !stage.source.hints.isEmpty());
      stage.source.say(stage.one);
      assertThat(read.get()).isEqualTo("new");
    }
  }
}
