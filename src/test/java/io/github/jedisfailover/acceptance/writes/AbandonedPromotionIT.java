package io.github.jedisfailover.acceptance.writes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.FaultStage;
import io.github.jedisfailover.config.RetryPolicy;
import io.github.jedisfailover.config.SharedConnections;
import io.github.jedisfailover.config.SideEffect;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeView;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A write reaches only the second replica. The first is promoted, proves that it lacks the write,
 * and refuses the retry.
 */
class AbandonedPromotionIT {

  @AutoClose private final FaultStage stage = new FaultStage();
  @AutoClose private final CommandProxy proxy = new CommandProxy(stage.master.address());
  @AutoClose private RedisFailoverClient client;

  enum Retrying {
    POOLED,
    MULTIPLEXED,
    PIPELINE,
    TRANSACT,
    DEFERRED_MULTI
  }

  @ParameterizedTest
  @EnumSource
  void aMasterThatHasTheWriteDoesNotGetItAgain(Retrying path) throws Exception {
    Future<Long> call = loseWrite(path, attempts(10_000));
    promoteTheSecondReplica();
    await().until(call::isDone);
    assertThat(stage.two.command("LLEN", "orders")).isEqualTo(1L);
    assertThatThrownBy(() -> Waits.resultOf(call))
        .hasCauseInstanceOf(OutcomeUnknownException.class);
  }

  @ParameterizedTest
  @EnumSource
  void theSuccessorOfAMasterWithoutTheWriteGetsTheRetry(Retrying path) throws Exception {
    Future<Long> call = loseWrite(path, attempts(10_000));
    stage.two.replicaOf(stage.one);
    await().until(() -> stage.two.isInSyncWith(stage.one.address()));
    promoteTheSecondReplica();
    assertThat(Waits.resultOf(call)).isEqualTo(1);
  }

  @ParameterizedTest
  @EnumSource
  void aCallThatGivesUpDoesNotClaimThatNothingWasApplied(Retrying path) throws Exception {
    Future<Long> call = loseWrite(path, attempts(4));
    assertThatThrownBy(() -> Waits.resultOf(call))
        .hasCauseInstanceOf(OutcomeUnknownException.class);
  }

  @ParameterizedTest
  @EnumSource(names = {"POOLED", "PIPELINE"})
  void anOptedInRetryContinues(Retrying path) throws Exception {
    Future<Long> call = loseWrite(path, attempts(10_000).repeating(SideEffect.ACCUMULATES));
    promoteTheSecondReplica();
    assertThat(Waits.resultOf(call)).isEqualTo(2);
  }

  private static RetryPolicy attempts(int most) {
    return RetryPolicy.DEFAULT.withMaxAttempts(most);
  }

  private Future<Long> loseWrite(Retrying path, RetryPolicy policy) throws Exception {
    stage.master.command("CONFIG", "SET", "repl-ping-replica-period", "3600");
    stage.source.say(List.of(NodeView.master(proxy.address())));
    SharedConnections sharing =
        path == Retrying.MULTIPLEXED ? SharedConnections.ALL : SharedConnections.OFF;
    client = stage.client(builder -> builder.sharedConnections(sharing).retry(policy));
    await()
        .until(
            () ->
                append(path, "warm") > 1
                    && (sharing == SharedConnections.OFF
                        || proxy.exchanges("warm").stream()
                                .map(e -> e.request().connection())
                                .distinct()
                                .count()
                            > 1));
    stage.syncReplicas();
    stage.one.promote();
    stage.one.command("CONFIG", "SET", "min-replicas-to-write", "5");

    boolean transaction = path == Retrying.TRANSACT || path == Retrying.DEFERRED_MULTI;
    CommandProxy.Breakpoint held = proxy.breakAt(transaction ? "EXEC" : "orders");
    Future<Long> call = stage.callers.submit(() -> append(path, "orders"));
    held.execute();
    await().until(() -> stage.two.command("LLEN", "orders").equals(1L));
    stage.master.kill();
    stage.source.say(stage.one);
    held.disconnect();
    await().until(() -> stage.one.info("errorstats").containsKey("errorstat_NOREPLICAS"));
    return call;
  }

  /** The client has no master meanwhile, so that no attempt is in flight at the demotion. */
  private void promoteTheSecondReplica() {
    stage.source.say(List.of(NodeView.replica(stage.one.address())));
    stage.two.promote();
    stage.one.replicaOf(stage.two);
    stage.source.say(stage.two, stage.one);
  }

  private long append(Retrying path, String key) {
    return WritePath.valueOf(path.name()).append(client, key);
  }
}
