package io.github.jedisfailover.acceptance.retries;

import static io.github.jedisfailover.acceptance.retries.RetryPath.MULTIPLEXED;
import static io.github.jedisfailover.acceptance.retries.RetryPath.POOLED;
import static io.github.jedisfailover.acceptance.retries.RetryStage.KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.event.FailoverListener;
import io.github.jedisfailover.event.LostWrites;
import io.github.jedisfailover.integration.micrometer.MicrometerFailoverMetrics;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.Jedis;

/**
 * A client reports the acknowledged writes that its new master lacks. Most cases use {@code async},
 * which acknowledges writes that no replica has.
 */
@NeedsRedis7("PEXPIRETIME")
class LostWritesIT {
  /** The check runs twice a second. */
  private static final Duration SEVERAL_CHECKS = Duration.ofMillis(1_500);

  @AutoClose private final RetryStage stage = new RetryStage();
  @AutoClose private final LogLines log = LogLines.from(Level.WARN);
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final List<LostWrites> reports = new CopyOnWriteArrayList<>();

  private final FailoverListener listener =
      new FailoverListener() {
        @Override
        public void onWritesLost(LostWrites report) {
          reports.add(report);
        }
      };

  @Test
  void aLossReachesTheLogTheMetricTheListenerAndTheDumpOnce() {
    RedisFailoverClient client = open(POOLED, this::measured);
    append(30);
    stage.stopReplication();
    Instant before = Instant.now();
    append(20);
    Instant after = Instant.now();

    failOver();

    LostWrites report = onlyReport();
    assertThat(report.proven()).isTrue();
    assertThat(report.writes()).isBetween(19L, 21L); // A write can be counted in the next sample.
    assertThat(report.master()).isEqualTo(stage.proxy().address());
    assertThat(report.from()).isBefore(after);
    assertThat(report.until()).isAfter(before).isBeforeOrEqualTo(report.at());
    assertThat(stage.length(KEY)).isEqualTo(30);
    assertThat(counted()).isEqualTo(report.writes());
    assertThat(log.with("acknowledged writes"))
        .singleElement()
        .asString()
        .contains("about " + report.writes() + " ", "are lost", "set durability to replicated");
    assertThat(client.dump()).contains("about " + report.writes() + " are lost on ");
  }

  @ParameterizedTest
  @EnumSource
  @Tag("client")
  void oneLostCallOfEachKindIsReported(RetryPath path) {
    open(path, builder -> {});
    stage.stopReplication();
    append(1);

    failOver();

    assertThat(awaitReport()).returns(true, LostWrites::proven).returns(1L, LostWrites::writes);
  }

  @Test
  void theWritesOfAPipelineCountDespiteAnErrorAmongThem() {
    RedisFailoverClient client = open(POOLED, builder -> {});
    stage.stopReplication();
    try (Jedis jedis = client.asPool().getResource();
        AbstractPipeline pipeline = jedis.pipelined()) {
      IntStream.range(0, 7).forEach(i -> pipeline.rpush(KEY, "x"));
      pipeline.llen(KEY);
      pipeline.incr(KEY);
      pipeline.lpop("empty");
    }

    failOver();

    // The estimate is the mean of this batch and the warm-up, unless a sample has separated them.
    assertThat(awaitReport().writes()).isIn(4L, 7L);
  }

  @Test
  void callsThatAcknowledgeNoWriteAreNotReported() throws Exception {
    RedisFailoverClient client = open(POOLED, builder -> {});
    append(5);
    stage.stopReplication();
    client.lpop("empty");
    client.zpopmin("empty", 2);
    client.transact(transaction -> transaction.rpop("empty"));
    try (AbstractPipeline pipeline = client.pipelined()) {
      pipeline.spop("empty");
    }
    assertThatThrownBy(() -> client.incr(KEY)).hasMessageStartingWith("WRONGTYPE");
    var retried = stage.runUnanswered("retried", () -> client.rpush("retried", "x"));

    stage.failOver(retried);

    assertThat(retried).succeedsWithin(Duration.ofMinutes(1));
    assertNoReportAfterCheck();
  }

  @Test
  void aMissingKeyIsOnlyAPossibleLoss() {
    open(POOLED, this::measured);
    append(3);
    stage.master().command("FLUSHALL");
    stage.awaitReplicated();

    failOver();

    assertThat(onlyReport().proven()).isFalse();
    assertThat(counted()).isZero();
    assertThat(log.with("acknowledged writes"))
        .singleElement()
        .asString()
        .contains("may be missing");
  }

  /** Only the former master has received the deletion. */
  @Test
  @Tag("client")
  void aClientThatHasDeletedItsKeyInThePartitionStillReports() {
    open(POOLED, builder -> builder.settings(Map.of("callTimeout", "5s", "socketTimeout", "5s")));
    stage.stopReplication();
    append(4);
    await().until(() -> stage.markerKeys().isEmpty());

    failOver();

    assertThat(awaitReport().proven()).isTrue();
  }

  @Test
  @Tag("client")
  void aKeyWhoseDeletionWasReplicatedIsNotMissed() {
    open(POOLED, builder -> builder.settings(Map.of("callTimeout", "5s", "socketTimeout", "5s")));
    await().until(() -> stage.markerKeys().isEmpty());
    stage.awaitReplicated();

    failOver();

    assertNoReportAfterCheck();
  }

  /** The topology does not change, and the first write to the new process starts the check. */
  @Test
  void aMasterThatRestartsFromAnOlderSnapshotIsReported() {
    open(MULTIPLEXED, builder -> {});
    RedisNode master = stage.master();
    master.command("SAVE");
    append(6);
    master.kill();
    master.start();

    await().ignoreExceptions().until(() -> stage.append(RetryStage.OTHER_KEY) > 0);

    assertThat(awaitReport().proven()).isTrue();
    assertThat(stage.length(KEY)).isZero();
  }

  /** The replica that has acknowledged the write is not the one that is promoted. */
  @Test
  void replicatedWritesAreReportedToo() {
    open(POOLED, builder -> builder.durability(Durability.REPLICATED));
    stage.successor().promote();
    append(2);

    failOver();

    assertThat(awaitReport().proven()).isTrue();
    assertThat(log.with("are lost")).singleElement().asString().doesNotContain("set durability");
  }

  private RedisFailoverClient open(RetryPath path, Consumer<RedisFailoverClient.Builder> more) {
    return stage.openWarm(
        path, builder -> more.accept(builder.durability(Durability.ASYNC).listener(listener)));
  }

  private void measured(RedisFailoverClient.Builder builder) {
    builder.metrics(new MicrometerFailoverMetrics(registry));
  }

  private long counted() {
    return (long)
        registry.find("jedis.failover.writes.lost").counters().stream()
            .mapToDouble(Counter::count)
            .sum();
  }

  private void append(int writes) {
    IntStream.range(0, writes).forEach(i -> stage.append(KEY));
  }

  private void failOver() {
    stage.master().kill();
    stage.proxy().close();
    stage.replaceMaster();
  }

  private LostWrites awaitReport() {
    await().until(() -> !reports.isEmpty());
    return reports.get(0);
  }

  private LostWrites onlyReport() {
    awaitReport();
    await().during(SEVERAL_CHECKS).until(() -> reports.size() == 1);
    return reports.get(0);
  }

  private void assertNoReportAfterCheck() {
    await()
        .during(SEVERAL_CHECKS)
        .until(() -> reports.isEmpty() && stage.master().calls("pexpiretime") > 0);
  }
}
