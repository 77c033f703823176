package io.github.jedisfailover.acceptance.retries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.writes.CommandProxy.Breakpoint;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.integration.spring.FailoverConnectionFactory;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;

/**
 * A script that may loop is not retried if its master was silent for 6 s. The source of these tests
 * reports no detection time, so the script is not retried either if its master did not crash.
 */
@NeedsRedis7("PEXPIRETIME and functions")
class SuspectScriptsIT {
  private static final String PUSH = "redis.call('RPUSH', KEYS[1], 'x')";
  private static final String PLAIN = "-- Do not repeat this for a while.\nreturn " + PUSH;
  private static final String LOOP = "for i = 1, 1 do " + PUSH + " end return 1";

  @AutoClose private final RetryStage stage = new RetryStage();
  private final Map<String, Future<?>> suspects = new LinkedHashMap<>();
  private final Map<String, Future<?>> innocents = new LinkedHashMap<>();
  private RedisFailoverClient client;

  @ParameterizedTest
  @EnumSource(names = {"ASYNC", "REPLICATED"})
  void afterALongSilenceOnlyScriptsWithoutALoopAreRetried(Durability durability) throws Exception {
    client = stage.open(RetryPath.POOLED, b -> b.durability(durability));
    String loaded = client.scriptLoad(LOOP + " -- loaded");
    String unseen = loadEverywhere(PLAIN + " -- unseen");
    String proven = loadEverywhere(PLAIN + " -- proven");
    String provenInBatch = loadEverywhere(PLAIN + " -- proven in a pipeline");
    Consumer<String> springPlain = spring(PLAIN + " -- Spring");
    Consumer<String> springLoop = spring(LOOP + " -- Spring");
    register("unseen");
    register("proven");
    client.evalsha(loaded, 1, "warm");
    client.evalsha(proven, 1, "warm");
    pipelined(batch -> batch.evalsha(provenInBatch, 1, "warm"));
    springPlain.accept("warm");
    springLoop.accept("warm");
    call("proven", "warm");
    stage.stopReplication();

    start(suspects, "text", key -> client.eval(LOOP, 1, key));
    start(suspects, "loaded", key -> client.evalsha(loaded, 1, key));
    start(suspects, "digest", key -> client.evalsha(unseen, 1, key));
    start(suspects, "function", key -> call("unseen", key));
    start(suspects, "pipeline", key -> pipelined(batch -> batch.eval(LOOP, 1, key)));
    start(suspects, "pool", key -> evaluateInPool(key));
    start(suspects, "resent", springLoop);
    start(suspects, "multi", key -> commit(LOOP, key));
    start(suspects, "transact", key -> transact(LOOP, key));
    start(innocents, "push", key -> client.rpush(key, "x"));
    start(innocents, "plain-text", key -> client.eval(PLAIN, 1, key));
    start(innocents, "plain-digest", key -> client.evalsha(proven, 1, key));
    start(innocents, "plain-batched", key -> client.evalsha(provenInBatch, 1, key));
    start(innocents, "plain-function", key -> call("proven", key));
    start(innocents, "plain-pipeline", key -> pipelined(batch -> batch.eval(PLAIN, 1, key)));
    start(innocents, "plain-spring", springPlain);
    start(innocents, "plain-multi", key -> commit(PLAIN, key));
    failOverAfterSilence();

    assertOutcomes();
  }

  @Test
  void aMultiplexedScriptIsSuspectToo() throws Exception {
    client = stage.openWarm(RetryPath.MULTIPLEXED_SCRIPT);
    stage.stopReplication();
    start(suspects, "text", key -> client.eval(LOOP, 1, key));
    failOverAfterSilence();

    assertOutcomes();
  }

  @Test
  void aLoopIsRetriedAfterACrash() throws Exception {
    client = stage.openWarm(RetryPath.POOLED);
    stage.stopReplication();
    start(innocents, "text", key -> client.eval(LOOP, 1, key));
    start(innocents, "pipeline", key -> pipelined(batch -> batch.eval(LOOP, 1, key)));
    start(innocents, "multi", key -> commit(LOOP, key));
    stage.failOver(innocents.get("text"));

    assertOutcomes();
  }

  @Test
  void aLoopIsNotRetriedIfASilentMasterIsReplacedAtOnce() throws Exception {
    client = stage.openWarm(RetryPath.POOLED);
    stage.stopReplication();
    start(suspects, "text", key -> client.eval(LOOP, 1, key));
    start(suspects, "pipeline", key -> pipelined(batch -> batch.eval(LOOP, 1, key)));
    start(suspects, "multi", key -> commit(LOOP, key));
    start(innocents, "plain-text", key -> client.eval(PLAIN, 1, key));
    stage.replaceMaster();

    assertOutcomes();
  }

  /** Starts a call whose key is its name, and withholds its script or its EXEC from the master. */
  private void start(Map<String, Future<?>> calls, String key, Consumer<String> call)
      throws Exception {
    Breakpoint held = stage.proxy().breakAt(key.matches(".*multi|transact") ? "EXEC" : key);
    calls.put(key, stage.callers().submit(() -> call.accept(key)));
    held.awaitRequest();
  }

  private void failOverAfterSilence() {
    Future<?> first = suspects.get("text");
    await().during(Duration.ofSeconds(6)).until(() -> !first.isDone());
    stage.failOver(first);
  }

  private void assertOutcomes() throws Exception {
    for (Map.Entry<String, Future<?>> call : innocents.entrySet()) {
      Waits.resultOf(call.getValue());
      assertThat(stage.length(call.getKey())).as(call.getKey()).isOne();
    }
    suspects.forEach(
        (key, call) -> {
          assertThatThrownBy(() -> Waits.resultOf(call), key)
              .hasStackTraceContaining("OutcomeUnknownException")
              .hasStackTraceContaining("its script may have hung the master");
          assertThat(stage.length(key)).as(key).isZero();
        });
  }

  private String loadEverywhere(String script) {
    stage.successor().command("SCRIPT", "LOAD", script);
    return (String) stage.master().command("SCRIPT", "LOAD", script);
  }

  /** Other programs have loaded the text, so Spring needs only its digest. */
  private Consumer<String> spring(String text) {
    loadEverywhere(text);
    FailoverConnectionFactory factory = new FailoverConnectionFactory(client);
    factory.start();
    StringRedisTemplate template = new StringRedisTemplate(factory);
    return key -> template.execute(RedisScript.of(text, Long.class), List.of(key));
  }

  private void register(String name) {
    String library = "#!lua name=%s\nredis.register_function('%s', function(KEYS) return %s end)";
    stage.master().command("FUNCTION", "LOAD", library.formatted(name, name, PUSH));
  }

  private void call(String function, String key) {
    client.fcall(function, List.of(key), List.of());
  }

  private void pipelined(Consumer<AbstractPipeline> commands) {
    try (AbstractPipeline pipeline = client.pipelined()) {
      commands.accept(pipeline);
      pipeline.sync();
    }
  }

  private void evaluateInPool(String key) {
    try (Jedis jedis = client.asPool().getResource()) {
      jedis.eval(LOOP, 1, key);
    }
  }

  private void commit(String script, String key) {
    try (AbstractTransaction transaction = client.multi()) {
      transaction.eval(script, 1, key);
      transaction.exec();
    }
  }

  private void transact(String script, String key) {
    client.transact(transaction -> transaction.eval(script, 1, key));
  }
}
