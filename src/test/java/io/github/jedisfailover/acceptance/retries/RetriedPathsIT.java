package io.github.jedisfailover.acceptance.retries;

import static io.github.jedisfailover.acceptance.retries.RetryPath.MULTI;
import static io.github.jedisfailover.acceptance.retries.RetryPath.MULTIPLEXED;
import static io.github.jedisfailover.acceptance.retries.RetryPath.PIPELINE;
import static io.github.jedisfailover.acceptance.retries.RetryPath.POOLED;
import static io.github.jedisfailover.acceptance.retries.RetryPath.SPRING_TRANSACTION;
import static io.github.jedisfailover.acceptance.retries.RetryPath.TRANSACT;
import static io.github.jedisfailover.acceptance.retries.RetryStage.KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.writes.CommandProxy;
import io.github.jedisfailover.acceptance.writes.CommandProxy.Breakpoint;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.RetryPolicy;
import io.github.jedisfailover.config.SideEffect;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules of {@code retryWrites} that hold for each {@link RetryPath}. */
@NeedsRedis7("PEXPIRETIME")
class RetriedPathsIT {
  @AutoClose private final RetryStage stage = new RetryStage();

  static Stream<Arguments> pathsAndDurabilities() {
    return Stream.of(RetryPath.values())
        .flatMap(path -> Stream.of(Durability.values()).map(level -> Arguments.of(path, level)));
  }

  /** The other paths decide about a retry in the same code as one of these. */
  static Stream<RetryPath> retryLoops() {
    return Stream.of(POOLED, MULTIPLEXED, PIPELINE, MULTI, TRANSACT, SPRING_TRANSACTION);
  }

  @ParameterizedTest
  @MethodSource("pathsAndDurabilities")
  void anAbsentWriteIsRetriedAndAPresentOneIsNot(RetryPath path, Durability durability)
      throws Exception {
    stage.openWarm(path, builder -> builder.durability(durability));
    stage.assertRetriedOnce(stage.loseWrite());

    stage.master().command("DEL", KEY);
    stage.warmUp();
    Future<Long> present = stage.writeUnanswered();
    stage.awaitReplicated();
    stage.failOver(present);
    stage.assertUnknown(present, 1);
    assertThat(stage.retryReasons()).containsOnlyOnce("absent");
  }

  @ParameterizedTest
  @MethodSource("retryLoops")
  void aWriteThatWasSentTwiceIsNotSentAgain(RetryPath path) throws Exception {
    stage.openWarm(path);
    Breakpoint creation = stage.successorProxy().breakAt("SET");
    Breakpoint secondWrite = stage.successorProxy().breakAt(path.isTransaction() ? "EXEC" : KEY);
    Future<Long> call = stage.loseWrite();
    creation.execute();
    stage.stopReplication(); // The third node has both keys, and neither marker.
    creation.deliverReply();
    secondWrite.execute();
    stage.failOver(call);
    stage.assertUnknown(call, 0);
  }

  @ParameterizedTest
  @MethodSource("retryLoops")
  void withoutANewMasterTheOutcomeIsUnknown(RetryPath path) throws Exception {
    stage.openWarm(path, builder -> builder.retry(RetryPolicy.DEFAULT.withMaxAttempts(4)));
    Future<Long> call = stage.writeUnanswered();
    stage.awaitReplicated();
    stage.crash(call);
    await().until(call::isDone);
    stage.replaceMaster();
    stage.assertUnknown(call, 1);
  }

  @Test
  void springRetriesAScriptWhoseTextTheClientHasNeverSeen() throws Exception {
    stage.master().command("SCRIPT", "LOAD", RetryPath.APPEND.getScriptAsString());
    stage.openWarm(RetryPath.SPRING_SCRIPT);
    stage.assertRetriedOnce(stage.loseWrite());
    assertThat(stage.proxy().exchanges(KEY).get(0).reply()).startsWith("-NOSCRIPT");
  }

  @Test
  void theDeadlineEndsTheWaitForAMasterWithAnUnknownOutcome() throws Exception {
    RedisFailoverClient client = stage.openWarm(POOLED);
    Future<Long> call =
        stage.runUnanswered(KEY, () -> client.within(Duration.ofSeconds(2)).rpush(KEY, "x"));
    stage.crash(call);
    assertThatThrownBy(() -> Waits.resultOf(call))
        .hasCauseInstanceOf(OutcomeUnknownException.class);
  }

  /** A later master may have the first attempt, so the refusal does not mean "not applied". */
  @ParameterizedTest
  @MethodSource("retryLoops")
  void aRetryThatIsRefusedToTheEndLeavesTheOutcomeUnknown(RetryPath path) throws Exception {
    stage.openWarm(path, builder -> builder.retry(RetryPolicy.DEFAULT.withMaxAttempts(5)));
    stage.stopReplication();
    stage.successor().command("CONFIG", "SET", "min-replicas-to-write", "5");
    Future<Long> call = stage.writeUnanswered();
    CommandProxy former = stage.proxy();
    stage.announceSuccessor();
    former.close();
    stage.assertUnknown(call, 0);
    assertThat(stage.proxy().exchanges(KEY)).as("the refused retries").isNotEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"POOLED", "MULTIPLEXED", "PIPELINE"})
  void anOptedInRetryNeedsNoProof(RetryPath path) throws Exception {
    stage.openWarm(
        path, builder -> builder.retry(RetryPolicy.DEFAULT.repeating(SideEffect.ACCUMULATES)));
    Future<Long> call = stage.writeUnanswered();
    stage.awaitReplicated();
    stage.failOver(call);
    assertThat(Waits.resultOf(call)).isEqualTo(2);
    assertThat(stage.retryReasons()).contains("opted-in").doesNotContain("absent");
  }

  @ParameterizedTest
  @EnumSource(names = {"POOLED", "MULTIPLEXED"})
  void aClientOfAnotherDatabaseGetsTheRetryThere(RetryPath path) throws Exception {
    RedisFailoverClient client =
        stage.openWarm(path, builder -> builder.settings(Map.of("database", 3)));
    assertThat(Waits.resultOf(stage.loseWrite())).isEqualTo(1);
    assertThat(client.llen(KEY)).isEqualTo(1);
    assertThat(stage.master().info("keyspace")).containsOnlyKeys("db3", "db15");
  }

  @ParameterizedTest
  @EnumSource(names = {"POOLED", "PIPELINE", "MULTI", "TRANSACT"})
  void anInterruptEndsTheWaitForAMasterWithAnUnknownOutcome(RetryPath path) throws Exception {
    stage.openWarm(path);
    Future<Long> call = stage.writeUnanswered();
    stage.awaitReplicated();
    stage.crash(call);
    stage.callers().interrupt(call);
    await().until(call::isDone);
    stage.replaceMaster();
    stage.assertUnknown(call, 1);
  }
}
