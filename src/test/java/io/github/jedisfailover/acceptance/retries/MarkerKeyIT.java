package io.github.jedisfailover.acceptance.retries;

import static io.github.jedisfailover.acceptance.retries.RetryPath.MULTI;
import static io.github.jedisfailover.acceptance.retries.RetryPath.MULTIPLEXED;
import static io.github.jedisfailover.acceptance.retries.RetryPath.PIPELINE;
import static io.github.jedisfailover.acceptance.retries.RetryPath.POOLED;
import static io.github.jedisfailover.acceptance.retries.RetryPath.TRANSACT;
import static io.github.jedisfailover.acceptance.retries.RetryStage.KEY;
import static io.github.jedisfailover.acceptance.retries.RetryStage.OTHER_KEY;
import static io.github.jedisfailover.acceptance.retries.RetryStage.PREFIX;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.FailoverPipeline;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.writes.CommandProxy.Breakpoint;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.exceptions.NotReplicatedException;
import io.github.jedisfailover.metrics.CallObserver;
import io.github.jedisfailover.testsupport.DefaultServer;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.Markers;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.exceptions.JedisDataException;

/** The marker key never makes a call fail, and only writes create it. */
class MarkerKeyIT {
  private static final String FEATURE = "PEXPIRETIME";

  @AutoClose private final LogLines warnings = LogLines.from(Level.WARN);
  @AutoClose private final RetryStage stage = new RetryStage();

  @Test
  @NeedsRedis7(FEATURE)
  void allPathsShareOneExpiringKeyWithoutAColon() {
    writeOnEachPath(stage.open(MULTIPLEXED));
    assertThat(stage.markerKey()).matches(PREFIX + "[^:]{8,}");
    assertThat((Long) RetryStage.amongMarkers(stage.master(), "TTL", stage.markerKey()))
        .isPositive();
    assertThat(warnings.with("retryWrites")).isEmpty();
  }

  @Test
  void withoutTheSettingThereIsNoKey() {
    writeOnEachPath(
        stage.open(MULTIPLEXED, builder -> builder.settings(Map.of("retryWrites", false))));
    assertThat(stage.markerKeys()).isEmpty();
  }

  @Test
  void readsCreateNoKey() {
    RedisFailoverClient client = stage.open(MULTIPLEXED);
    client.get(KEY);
    client.ping();
    client.info();
    client.scan("0");
    client.scriptLoad("return 1");
    try (FailoverPipeline pipeline = client.pipelined()) {
      pipeline.get(KEY);
    }
    client.transact(transaction -> transaction.get(KEY));
    assertThat(stage.proxy().exchanges("SET")).isEmpty();
    assertThat(client.dbSize()).isZero();
  }

  @Test
  @NeedsRedis7(FEATURE)
  void aPrefixThatTheAclPermitsEnablesRetries() throws Exception {
    stage.denyMarkerKeys();
    stage.openWarm(
        POOLED, builder -> builder.settings(Map.of("retryWritesKeyPrefix", KEY + ":sent-")));
    assertThat(Markers.in(Markers.DATABASE, stage.master(), KEY + ":sent-*")).hasSize(1);
    stage.assertRetriedOnce(stage.loseWrite());
  }

  @ParameterizedTest
  @NeedsRedis7(FEATURE)
  @ValueSource(strings = {"resetkeys ~other", "-set", "-pexpiretime", "-pexpireat"})
  void aMissingPermissionCausesOneWarning(String rules) {
    stage.setUser("default", rules);
    writeOnEachPath(stage.open(MULTIPLEXED));
    assertOneWarning("NOPERM");
  }

  /** A newer server imitates Redis 6.2 by hiding the command. */
  @Test
  void aServerWithoutPexpiretimeCausesOneWarning() {
    if (!DefaultServer.isRedis6()) {
      stage.removeReplicas();
      stage.master().kill();
      stage.master().start("--rename-command", FEATURE, "HIDDEN");
    }
    writeOnEachPath(stage.open(MULTIPLEXED));
    assertOneWarning(FEATURE);
  }

  @Test
  @NeedsRedis7(FEATURE)
  void aFullServerStillPopsAndGetsAKeyOnceItHasMemory() {
    stage.master().command("RPUSH", KEY, "a", "b");
    stage.configure("maxmemory", "1");
    RedisFailoverClient client = stage.open(POOLED);
    assertThat(client.lpop(KEY)).isEqualTo("a");
    assertThat(client.lpop(KEY)).isEqualTo("b");
    assertOneWarning("OOM");

    stage.configure("maxmemory", "0");
    writeUntilAKeyExists();
  }

  @ParameterizedTest
  @NeedsRedis7(FEATURE)
  @EnumSource(names = {"POOLED", "MULTIPLEXED", "PIPELINE", "TRANSACT"})
  void theAttemptAfterATemporaryRefusalCreatesTheKey(RetryPath path) throws Exception {
    stage.configure("min-replicas-to-write", "5");
    stage.open(path);
    Breakpoint write = stage.proxy().breakAt(KEY);
    Future<Long> call = stage.startWrite();
    assertThat(write.execute()).startsWith("-NOREPLICAS");
    stage.configure("min-replicas-to-write", "0");
    write.deliverReply();
    assertThat(Waits.resultOf(call)).isEqualTo(1);
    assertThat(stage.markerKeys()).hasSize(1);
  }

  @ParameterizedTest
  @NeedsRedis7(FEATURE)
  @EnumSource(names = {"POOLED", "PIPELINE", "MULTI", "TRANSACT"})
  void aConnectionThatBreaksAtTheKeysCreationDoesNotFailTheWrite(RetryPath path) throws Exception {
    stage.open(path);
    Breakpoint creation = stage.proxy().breakAt("SET");
    Future<Long> call = stage.startWrite();
    creation.execute();
    creation.disconnect();
    assertThat(Waits.resultOf(call)).isEqualTo(1);
    assertThat(stage.proxy().exchanges("SET"))
        .map(set -> set.request().text())
        .doesNotHaveDuplicates();
  }

  /** Inside MULTI, a rejected marker aborts the transaction. */
  @ParameterizedTest
  @NeedsRedis7(FEATURE)
  @CsvSource({
    "POOLED, ASYNC",
    "MULTIPLEXED, ASYNC",
    "MULTIPLEXED, REPLICATED",
    "PIPELINE, REPLICATED",
    "MULTI, ASYNC",
    "MULTI, REPLICATED",
    "TRANSACT, ASYNC",
    "WATCHING_TRANSACT, ASYNC",
    "SPRING_TRANSACTION, ASYNC"
  })
  void aWriteWhoseMarkerIsRejectedRunsOnce(RetryPath path, Durability durability) {
    stage.openWarm(path, builder -> builder.durability(durability));
    stage.denyMarkerKeys();
    assertThat(stage.append(KEY)).isEqualTo(1);
    assertThat(stage.append(KEY)).isEqualTo(2);
    assertOneWarning("NOPERM");
  }

  @Test
  void aTransactionThatItsOwnCommandAbortsStillFails() {
    try (AbstractTransaction transaction = stage.openWarm(MULTI).multi()) {
      stage.denyMarkerKeys();
      transaction.rpush(KEY, "x");
      transaction.set("forbidden", "x");
      assertThatThrownBy(transaction::exec).isInstanceOf(JedisDataException.class);
    }
    assertThat(stage.length(KEY)).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRejectedMarkerLeavesTheDecisionToWatch(boolean changed) {
    try (AbstractTransaction transaction = stage.openWarm(MULTI).transaction(false)) {
      stage.denyMarkerKeys();
      transaction.watch(OTHER_KEY);
      stage.master().command(changed ? "DEL" : "EXISTS", OTHER_KEY);
      transaction.multi();
      transaction.rpush(KEY, "x");
      assertThat(transaction.exec()).isEqualTo(changed ? null : List.of(1L));
    }
    assertThat(stage.length(KEY)).isEqualTo(changed ? 0 : 1);
  }

  @Test
  void aRejectedMarkerDoesNotLetTransactCommitAStaleRead() {
    RedisFailoverClient client = stage.openWarm(TRANSACT);
    stage.denyMarkerKeys();
    client.transact(
        transaction -> {
          boolean exists = transaction.exists(OTHER_KEY).get();
          stage.master().command("DEL", OTHER_KEY);
          transaction.multi();
          return transaction.rpush(KEY, exists ? "stale" : "current");
        },
        OTHER_KEY);
    assertThat(client.lrange(KEY, 0, -1)).containsExactly("current");
  }

  @ParameterizedTest
  @EnumSource(names = {"POOLED", "MULTIPLEXED"})
  void anEmptyReplicatedPopSucceedsWithoutReplicas(RetryPath path) {
    RedisFailoverClient client =
        stage.open(
            path,
            builder ->
                builder.durability(Durability.REPLICATED).copyTimeout(Duration.ofMillis(100)));
    await().ignoreException(NotReplicatedException.class).untilAsserted(stage::warmUp);
    stage.stopReplication();
    assertThat(client.lpop(KEY)).isNull();
    assertThat(client.lpop(KEY)).isNull();
    assertThatThrownBy(() -> client.lpop(OTHER_KEY)).isInstanceOf(NotReplicatedException.class);
  }

  @ParameterizedTest
  @NeedsRedis7(FEATURE)
  @EnumSource(names = {"POOLED", "MULTIPLEXED", "PIPELINE", "MULTI"})
  void writesAfterFlushallGetANewKey(RetryPath path) throws Exception {
    RedisFailoverClient client = stage.openWarm(path);
    String flushed = stage.markerKey();
    client.flushAll();
    assertThat(client.dbSize()).isZero();
    writeUntilAKeyExists();
    assertThat(stage.markerKey()).isNotEqualTo(flushed);
    stage.assertRetriedOnce(stage.loseWrite());
  }

  @Test
  @NeedsRedis7(FEATURE)
  void theMarkersCommandsAreNotObserved() throws Exception {
    Queue<String> observed = new ConcurrentLinkedQueue<>();
    CallObserver observer =
        (name, database, operation, batchSize) -> {
          observed.add(operation + " " + batchSize);
          return CallObserver.Call.IGNORED;
        };
    RedisFailoverClient client = stage.openWarm(POOLED, builder -> builder.observeCalls(observer));
    stage.assertRetriedOnce(stage.loseWrite());
    PIPELINE.append(client, KEY);
    MULTI.append(client, KEY);
    client.close();
    assertThat(observed).hasSize(4).allMatch(call -> call.endsWith("RPUSH 1"));
  }

  private static void writeOnEachPath(RedisFailoverClient client) {
    for (RetryPath path : RetryPath.values()) {
      assertThat(path.append(client, OTHER_KEY)).as("%s", path).isEqualTo(path.ordinal() + 1);
    }
  }

  private void writeUntilAKeyExists() {
    await().until(() -> stage.append(OTHER_KEY) > 0 && !stage.markerKeys().isEmpty());
  }

  private void assertOneWarning(String cause) {
    assertThat(warnings.with("retryWrites")).singleElement().asString().contains(cause);
  }
}
