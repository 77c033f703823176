package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.exceptions.ReplicaUnavailableException;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Switchovers;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.UnifiedJedis;

/** Strong reads continue while any one node fails, and block instead of returning old data. */
@NeedsRedis7("a pause of the replication stream")
class StrongReadsThroughFaultsIT {
  private static final String KEY = StrongStage.KEY;

  private final StrongStage stage = new StrongStage(2);
  private final RedisNode master = stage.master;
  private final RedisNode one = stage.replicas.get(0);
  private final RedisNode two = stage.replicas.get(1);

  @AfterEach
  void close() {
    stage.close();
  }

  private void assertFresh(UnifiedJedis reader) {
    for (int i = 0; i < 20; i++) {
      String written = stage.write();
      assertThat(reader.get(KEY)).isEqualTo(written);
    }
  }

  private void assertBlocked(RedisFailoverClient reader) {
    assertThatThrownBy(() -> reader.within(Duration.ofSeconds(4)).get(KEY))
        .isInstanceOf(ReplicaUnavailableException.class);
  }

  @Test
  void theMasterServesWhileAReplicaIsFrozenDownOrLoading() {
    RedisFailoverClient reader = stage.reader();

    one.freeze();
    assertFresh(reader);
    assertThat(StrongStage.getsAt(master, () -> reader.get(KEY))).isEqualTo(100);
    assertThat(stage.masterReads("slow-witness")).isPositive();
    one.thaw();
    stage.awaitReplicaReads(reader);

    one.kill();
    assertFresh(reader);
    assertThat(stage.masterReads("no-witness")).isPositive();
    one.startAsReplicaOf(master);
    await()
        .pollInSameThread()
        .until(
            () -> {
              assertFresh(reader);
              return one.calls("get") > 0;
            });
    stage.awaitReplicaReads(reader);
  }

  @Test
  void theMasterServesWhileBothReplicasAreDown() {
    RedisFailoverClient reader = stage.leader; // A relay would accept its connections.
    stage.awaitReplicaReads(reader);
    String written = stage.write();

    stage.replicas.forEach(RedisNode::kill);

    assertThat(reader.get(KEY)).isEqualTo(written);
  }

  @Test
  void aReplicaThatRestartsFromAnOlderSnapshotHidesNoWrite() {
    RedisFailoverClient reader = stage.reader();
    one.command("SAVE");
    StrongStage.stopApplying(two);
    String written = stage.write();
    master.command("ACL", "SETUSER", "default", "-psync", "-sync");

    one.kill();
    one.startAsReplicaOf(master);

    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(5))
        .during(Duration.ofSeconds(3))
        .until(() -> assertThat(reader.get(KEY)).isEqualTo(written) != null);
  }

  @Test
  void replicasServeWhileTheMasterIsFrozen() {
    RedisFailoverClient reader = stage.reader();
    StrongStage.stopApplying(one);
    String written = stage.write();

    master.freeze();

    for (int i = 0; i < 20; i++) {
      assertThat(reader.get(KEY)).isEqualTo(written);
    }
  }

  @Test
  void aClientThatStartsWhileTheMasterHangsCanRead() {
    StrongStage.stopApplying(one);
    String written = stage.write();
    master.freeze();

    RedisFailoverClient reader = stage.startReader(Map.of("startTimeout", "0ms"));

    assertThat(reader.get(KEY)).isEqualTo(written);
    assertThat(reader.get(KEY)).isEqualTo(written);
  }

  @Test
  void readsBlockWithoutTheMasterAndAReplica() {
    RedisFailoverClient reader = stage.reader();
    RedisFailoverClient following = stage.startReader(Map.of("consistency", "following"));
    stage.awaitReplicaReads(following);
    StrongStage.stopApplying(two);
    stage.write();

    one.kill();
    master.kill();

    assertBlocked(reader);
    assertThat(following.get(KEY)).isNotNull();
  }

  @Test
  void theMasterServesAClientThatIsCutOffFromOneReplica() {
    RedisFailoverClient reader = stage.reader();

    stage.relay(one).cut();

    assertFresh(reader);
  }

  /** The reader hears of no leader any more, and must still know that writes have copies. */
  @ParameterizedTest(name = "it also reaches the remaining replica: {0}")
  @ValueSource(booleans = {false, true})
  void aClientThatReachesAFormerMasterReadsNothingThere(boolean withReplica) {
    RedisFailoverClient reader = stage.reader();
    stage.leader.close();
    stage.relay(one).cut();
    if (!withReplica) {
      stage.relay(two).cut();
    }

    one.promote();
    two.replicaOf(one);
    one.command("SET", KEY, "at the new master");
    await().until(() -> "at the new master".equals(two.command("GET", KEY)));

    for (int i = 0; i < 2; i++) {
      assertBlocked(reader);
    }
  }

  @Test
  void aClientThatHasNeverReachedAReplicaReadsAtTheMasterUntilThatLosesItsReplicas() {
    stage.replicas.forEach(replica -> stage.relay(replica).cut());
    RedisFailoverClient reader =
        stage.startReader(Map.of("startTimeout", "0ms", "mayLead", "true"));
    assertFresh(reader);

    stage.leader.close();
    one.promote();
    two.replicaOf(one);
    one.command("SET", KEY, "at the new master");
    await().until(() -> "at the new master".equals(two.command("GET", KEY)));

    assertBlocked(reader);
  }

  @Test
  void theMasterServesIfTheReplicasDenyInfo() {
    RedisFailoverClient reader = stage.reader();
    StrongStage.stopApplying(one);

    stage.replicas.forEach(node -> node.command("ACL", "SETUSER", "default", "-info"));

    assertFresh(reader);
  }

  @Test
  @Tag("alone") // On a busy machine, every node is as slow as this one.
  void aSlowReplicaIsNeitherReadNorAwaited() {
    RedisFailoverClient reader = stage.reader();

    try (LogLines log = LogLines.from(Level.WARN)) {
      stage.relay(one).delay(15);
      await().until(() -> reader.get(KEY) != null && !log.with(one + " is slow").isEmpty());
    }

    await()
        .pollInSameThread()
        .untilAsserted(
            () -> {
              long queries = one.calls("info");
              assertThat(StrongStage.getsAt(master, () -> reader.get(KEY))).isEqualTo(100);
              assertThat(one.calls("info") - queries).isLessThan(50);
            });
    assertThat(stage.masterReads("slow-witness")).isPositive();
    stage.relay(one).delay(0);
    stage.awaitReplicaReads(reader);
  }

  @ParameterizedTest
  @CsvSource({"eval_ro, false", "eval_ro, true", "hgetall, false", "hgetall, true"})
  void aReadThatMayBeSlowRunsOnceAtAReplicaWithoutItsWitness(String command, boolean frozen) {
    RedisFailoverClient reader = stage.reader();
    Supplier<Object> read =
        "hgetall".equals(command)
            ? () -> reader.hgetAll("hash").get(KEY)
            : () ->
                reader.evalReadonly("return redis.call('GET', KEYS[1])", List.of(KEY), List.of());
    stage.relay(one).cut();
    if (!frozen) {
      one.kill();
    }
    await().until(() -> reader.get(KEY) != null && stage.masterReads("no-witness") > 0);
    long before = two.calls(command);

    for (int i = 0; i < 10; i++) {
      String written = stage.write();
      await().until(() -> written.equals(two.command("HGET", "hash", KEY)));
      assertThat(read.get()).isEqualTo(written);
    }

    assertThat(two.calls(command) - before).isEqualTo(10);
    assertThat(master.calls(command)).isZero();
  }

  @Test
  void aLargeReadRunsOnceIfItsWitnessFallsSilentJustBefore() throws Exception {
    RedisFailoverClient reader = stage.reader();
    master.command("EVAL", "for i = 1, 20000 do redis.call('HSET', 'large', i, i) end", "0");
    stage.election.group().awaitReplicated();
    reader.hgetAll("large");
    RedisNode serving = one.calls("hgetall") > 0 ? one : two;
    long before = serving.calls("hgetall");
    AtomicBoolean running = new AtomicBoolean(true);
    Future<?> writes =
        stage.callers.submit(
            () ->
                await()
                    .pollInterval(Duration.ofMillis(2))
                    .until(() -> master.command("INCR", "n") != null && !running.get()));
    stage.awaitReplicaReads(reader);

    stage.relay(serving.equals(one) ? two : one).cut();

    assertThat(reader.hgetAll("large")).hasSize(20_000);
    running.set(false);
    Waits.resultOf(writes);
    assertThat(serving.calls("hgetall") - before).isOne();
    assertThat(master.calls("hgetall")).isZero();
  }

  /** Reports from before a promotion can be ahead of the new master for good. */
  @Test
  void readsContinueThroughSwitchoversAndACrash() throws Exception {
    RedisFailoverClient reader = stage.reader();
    AtomicLong acknowledged = new AtomicLong();
    AtomicLong reads = new AtomicLong();
    AtomicBoolean eager = new AtomicBoolean(true);
    AtomicBoolean running = new AtomicBoolean(true);
    Future<?> writes =
        stage.callers.submit(
            () -> {
              while (running.get()) {
                acknowledged.set(stage.leader.incr(KEY));
              }
            });
    Future<?> checks =
        stage.callers.submit(
            () -> {
              while (running.get()) {
                long least = acknowledged.get();
                UnifiedJedis way = eager.get() ? reader.failingFast() : reader;
                assertThat(Long.parseLong(way.get(KEY))).isGreaterThanOrEqualTo(least);
                reads.incrementAndGet();
              }
            });

    for (int i = 0; i < 2; i++) {
      Switchovers.afterTheLastChange(stage.leader::switchover);
      stage.election.awaitHealthy(stage.leader);
    }
    eager.set(false);
    RedisNode second = stage.election.group().master();
    second.kill();
    stage.election.group().awaitMasterOtherThan(second);
    long written = acknowledged.get();
    long read = reads.get();
    await()
        .until(
            () ->
                writes.isDone()
                    || checks.isDone()
                    || acknowledged.get() > written + 50 && reads.get() > read + 50);

    running.set(false);
    Waits.resultOf(writes);
    Waits.resultOf(checks);
  }
}
