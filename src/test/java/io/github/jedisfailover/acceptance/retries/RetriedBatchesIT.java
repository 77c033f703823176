package io.github.jedisfailover.acceptance.retries;

import static io.github.jedisfailover.acceptance.retries.RetryPath.PIPELINE;
import static io.github.jedisfailover.acceptance.retries.RetryPath.SPRING_TRANSACTION;
import static io.github.jedisfailover.acceptance.retries.RetryPath.TRANSACT;
import static io.github.jedisfailover.acceptance.retries.RetryStage.KEY;
import static io.github.jedisfailover.acceptance.retries.RetryStage.OTHER_KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.jedisfailover.FailoverPipeline;
import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.writes.CommandProxy.Breakpoint;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Response;

/** A retried pipeline or transaction has no gap, and applies no command twice. */
@NeedsRedis7("PEXPIRETIME")
class RetriedBatchesIT {
  @AutoClose private final RetryStage stage = new RetryStage();

  @ParameterizedTest
  @EnumSource
  void anAbsentBatchIsResentWholeAndItsEarlierRepliesAreDiscarded(Durability durability)
      throws Exception {
    RedisFailoverClient client =
        stage.openWarm(PIPELINE, builder -> builder.durability(durability));
    stage.stopReplication();
    stage.master().command("RPUSH", KEY, "unreplicated");
    Future<List<Object>> call =
        stage.lose(
            "c",
            () -> {
              FailoverPipeline pipeline = client.pipelined();
              pipeline.llen(KEY);
              return push(pipeline, "a", "b", "c", "d");
            });
    assertThat(Waits.resultOf(call)).containsExactly(0L, 1L, 2L, 3L, 4L);
    assertThat(client.lrange(KEY, 0, -1)).containsExactly("a", "b", "c", "d");
  }

  /** Without the master's offset, the reply to a replicated write is only in its exception. */
  @ParameterizedTest
  @EnumSource(names = {"ASYNC", "REPLICATED"})
  void aPartlyReplicatedBatchKeepsItsRepliesAndIsNotResent(Durability durability) throws Exception {
    FailoverPipeline pipeline = stage.openWarm(PIPELINE).durable(durability).pipelined();
    Response<Long> answered = pipeline.rpush(KEY, "a");
    Future<?> call = stage.runUnanswered("b", () -> push(pipeline, "b", "c"));
    stage.awaitReplicated();
    stage.failOver(call);
    stage.assertUnknown(call, 2);
    if (durability == Durability.ASYNC) {
      assertThat(answered.get()).isEqualTo(1);
    } else {
      assertThat(catchThrowableOfType(OutcomeUnknownException.class, answered::get).reply())
          .contains(1L);
    }
  }

  /** A replicated write also needs the offset, which follows that read. */
  @ParameterizedTest
  @EnumSource(names = {"ASYNC", "REPLICATED"})
  void aBatchWhoseLastReadIsUnansweredDoesNotRepeatItsWrite(Durability durability)
      throws Exception {
    FailoverPipeline pipeline = stage.openWarm(PIPELINE).durable(durability).pipelined();
    pipeline.rpush(KEY, "a");
    pipeline.llen(KEY);
    Future<List<Object>> call = stage.runUnanswered("LLEN", pipeline::syncAndReturnAll);
    stage.awaitReplicated();
    stage.failOver(call);
    if (durability == Durability.ASYNC) {
      assertThat(Waits.resultOf(call)).containsExactly(1L, 1L);
    } else {
      stage.assertUnknown(call, 1);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"ASYNC", "FENCED"})
  void aBatchIsNotResentAfterAnEarlierOneThatMayBeLost(Durability durability) throws Exception {
    RedisFailoverClient client =
        stage.openWarm(PIPELINE, builder -> builder.durability(durability));
    stage.assertUnknown(stage.lose("c", () -> push(client.pipelined(2), "a", "b", "c")), 0);
  }

  @Test
  void aBatchIsResentAfterAnEarlierOneThatReplicasAcknowledged() throws Exception {
    FailoverPipeline pipeline = stage.openWarm(PIPELINE).durable().pipelined(2);
    pipeline.rpush(KEY, "a");
    pipeline.rpush(KEY, "b");
    assertThat(Waits.resultOf(stage.lose("c", () -> push(pipeline, "c"))))
        .containsExactly(1L, 2L, 3L);
    assertThat(stage.retryReasons()).contains("absent");
  }

  @Test
  void writesBeforeSyncAndEarlierReadsDoNotPreventTheRetry() throws Exception {
    FailoverPipeline pipeline = stage.openWarm(PIPELINE).pipelined(2);
    push(pipeline, "a");
    pipeline.llen(KEY);
    pipeline.llen(KEY);
    assertThat(Waits.resultOf(stage.lose("b", () -> push(pipeline, "b"))))
        .containsExactly(1L, 1L, 2L);
  }

  @Test
  void transactRunsItsFunctionAgainOnTheNewMastersData() throws Exception {
    RedisFailoverClient client = stage.openWarm(TRANSACT);
    stage.stopReplication();
    stage.master().command("SET", "price", "old");
    stage.successor().command("SET", "price", "new");
    stage.assertRetriedOnce(
        stage.lose(
            "EXEC",
            () ->
                client.transact(
                    transaction -> {
                      String price = transaction.get("price").get();
                      transaction.multi();
                      return transaction.rpush(KEY, price);
                    },
                    "price")));
    assertThat(client.lrange(KEY, 0, -1)).containsExactly("new");
  }

  @Test
  void transactDoesNotRunAFunctionAgainThatWroteBeforeMulti() throws Exception {
    RedisFailoverClient client = stage.openWarm(TRANSACT);
    Breakpoint multi = stage.proxy().breakAt("MULTI");
    Breakpoint exec = stage.proxy().breakAt("EXEC");
    Future<Long> call =
        stage
            .callers()
            .submit(
                () ->
                    client.transact(
                        transaction -> {
                          transaction.rpush(KEY, "outside");
                          transaction.multi();
                          return transaction.rpush(KEY, "inside");
                        },
                        "price"));
    multi.execute();
    stage.stopReplication();
    multi.deliverReply();
    exec.execute();
    stage.failOver(call);
    stage.assertUnknown(call, 1);
  }

  @Test
  void transactDoesNotRunAFunctionAgainThatHasAlreadyCommitted() throws Exception {
    RedisFailoverClient client = stage.openWarm(TRANSACT);
    Breakpoint firstExec = stage.proxy().breakAt("EXEC");
    Breakpoint secondExec = stage.proxy().breakAt("EXEC");
    Future<Long> call =
        stage
            .callers()
            .submit(
                () ->
                    client.transact(
                        transaction -> {
                          transaction.rpush(KEY, "first");
                          transaction.exec();
                          transaction.multi();
                          return transaction.rpush(OTHER_KEY, "second");
                        }));
    firstExec.execute();
    stage.stopReplication();
    firstExec.deliverReply();
    secondExec.execute();
    stage.failOver(call);
    stage.assertUnknown(call, 1);
  }

  /** Spring's commit starts again after an interrupt, but only if it has not sent EXEC. */
  @Test
  void aSpringCommitThatIsInterruptedBeforeItsVerdictIsNotAppliedTwice() throws Exception {
    stage.openWarm(SPRING_TRANSACTION);
    Future<Long> call = stage.writeUnanswered();
    stage.awaitReplicated();
    stage.crash(call);
    stage.callers().interrupt(call);
    stage.replaceMaster();
    stage.assertUnknown(call, 1);
  }

  @Test
  void anInterruptDoesNotKeepAnAbsentSpringCommitFromItsRetry() throws Exception {
    stage.openWarm(SPRING_TRANSACTION);
    stage.stopReplication();
    Future<Long> call = stage.writeUnanswered();
    stage.crash(call);
    stage.callers().interrupt(call);
    stage.replaceMaster();
    stage.assertRetriedOnce(call);
  }

  private static List<Object> push(FailoverPipeline pipeline, String... elements) {
    for (String element : elements) {
      pipeline.rpush(KEY, element);
    }
    return pipeline.syncAndReturnAll();
  }
}
