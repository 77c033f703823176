package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.testing.Partition;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Waits;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Replicas hang, no monitor reports it, and the socket timeout outlasts the test. */
@Tag("client")
class HungReplicaIT {
  private final FaultStage stage = new FaultStage();

  @AfterEach
  void close() {
    stage.close();
  }

  @ParameterizedTest
  @CsvSource({"QUICK, off", "QUICK, all", "PIPELINE, all"})
  void readsMoveToOtherNodesAndReturn(ReadKind read, String shared) throws Exception {
    try (RedisFailoverClient redis =
        client(Map.of("sharedConnections", shared, "retry.maxAttempts", 1))) {
      readEverywhere(() -> read.finds(redis));
      stage.one.freeze();
      readEverywhere(() -> read.finds(redis));
      stage.two.freeze();
      readEverywhere(() -> read.finds(redis));
      stage.one.thaw();
      await().until(() -> redis.uncached().strlen("cart") > 0 && stage.one.calls("strlen") > 0);
    }
  }

  @Test
  void anExpensiveReadIsNotSentToAReplicaThatHangsAlready() throws Exception {
    try (RedisFailoverClient redis = client(Map.of())) {
      stage.one.freeze();
      stage.two.freeze();
      readEverywhere(() -> redis.keys("*").contains("cart"));
    }
  }

  /**
   * The pool's only connection stays with the first read, so a later read must not queue for it.
   */
  @ParameterizedTest
  @EnumSource(names = {"VARIABLE", "ITERATION"})
  void aSentReadOfVariableCostStaysWhileLaterReadsAvoidTheReplica(ReadKind read) throws Exception {
    stage.source.say(stage.master, stage.one);
    try (RedisFailoverClient redis = client(Map.of("pool.maxTotal", 1, "pool.maxWait", "10m"))) {
      await().until(() -> read.finds(redis.uncached()) && runs(stage.one) > 0);
      long before = runs(stage.one);
      stage.one.freeze();
      Future<Boolean> first = stage.callers.submit(() -> read.finds(redis.uncached()));
      Future<Boolean> second = stage.callers.submit(() -> read.finds(redis.uncached()));
      await().until(() -> first.isDone() || second.isDone());
      Future<Boolean> sent = first.isDone() ? second : first;

      readEverywhere(() -> ReadKind.QUICK.finds(redis));
      readEverywhere(() -> read.finds(redis));
      stage.callers.stayBlocked(sent);

      stage.one.thaw();
      assertThat(Waits.resultOf(first)).isTrue();
      assertThat(Waits.resultOf(second)).isTrue();
      assertThat(runs(stage.one)).isEqualTo(before + 1);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"VARIABLE", "ITERATION"})
  void aSentReadLeavesAReplicaWhoseHostIsLost(ReadKind read) throws Exception {
    assumeTrue(Partition.missing().isEmpty(), Partition::missing);
    stage.source.say(stage.master, stage.one);
    try (RedisFailoverClient redis = client(Map.of());
        Partition partition = Partition.open()) {
      await().until(() -> read.finds(redis.uncached()) && runs(stage.one) > 0);
      partition.around(stage.one.address());
      readEverywhere(() -> read.finds(redis.uncached()));
    }
  }

  private static long runs(RedisNode node) {
    return node.calls("bitcount") + node.calls("scan");
  }

  @Test
  void aReadWaitsIfEveryPermittedNodeHangs() throws Exception {
    try (RedisFailoverClient redis =
        client(Map.of("readFrom", "replica", "retry.maxAttempts", 1))) {
      stage.one.freeze();
      stage.two.freeze();
      Future<String> read = stage.callers.submit(() -> redis.uncached().get("cart"));
      await().until(() -> read.isDone() || stage.source.hints.size() > 2);
      stage.two.thaw();
      assertThat(read.get(1, TimeUnit.MINUTES)).isEqualTo("full");
    }
  }

  private RedisFailoverClient client(Map<String, Object> settings) {
    stage.master.command("SET", "cart", "full");
    stage.syncReplicas();
    return stage.client(builder -> builder.settings(settings));
  }

  private void readEverywhere(BooleanSupplier read) throws Exception {
    for (int i = 0; i < 6; i++) {
      assertThat(stage.callers.submit(read::getAsBoolean).get(20, TimeUnit.SECONDS)).isTrue();
    }
  }
}
