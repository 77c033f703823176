package io.github.jedisfailover.acceptance.retries;

import static io.github.jedisfailover.acceptance.retries.RetryStage.KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.Preset;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.NeedsRedis7;
import io.github.jedisfailover.testsupport.Waits;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The master crashes during {@code WAIT}. Its successor has the write, but replies {@code
 * NOREPLICAS} until a replica has attached.
 */
@NeedsRedis7("PEXPIRETIME")
class RefusingSuccessorIT {
  @AutoClose private final RetryStage stage = new RetryStage();

  @ParameterizedTest
  @EnumSource(names = {"POOLED", "MULTIPLEXED", "PIPELINE", "MULTI", "TRANSACT"})
  void aReplicatedWriteIsAcknowledgedOnceAReplicaHasAttached(RetryPath path) throws Exception {
    stage.openWarm(path, builder -> builder.durability(Durability.REPLICATED));
    Future<Long> call = crashDuringWait();

    RedisNode replica = stage.successor();
    replica.replicaOf(stage.master());

    assertThat(Waits.resultOf(call)).as("the reply").isOne();
    assertThat(stage.length(KEY)).as("applications of the write").isOne();
    assertThat(replica.command("LLEN", KEY)).as("on the replica").isEqualTo(1L);
  }

  /** The call's own timeout never expires. */
  @Test
  @Tag("client")
  void thePresetEndsTheWaitAtALastingRefusal() throws Exception {
    stage.openWarm(
        RetryPath.POOLED,
        builder -> builder.preset(Preset.RECOMMENDED).durability(Durability.REPLICATED));
    Future<Long> call = crashDuringWait();

    stage.configure("min-replicas-to-write", "2");
    stage.successor().replicaOf(stage.master());

    stage.assertUnknown(call, 1);
  }

  /** Returns the call after the new master has refused it. */
  private Future<Long> crashDuringWait() throws Exception {
    RedisNode successor = stage.successor();
    successor.command("CONFIG", "SET", "min-replicas-to-write", "1");
    Future<Long> call = stage.runUnanswered("WAIT", () -> stage.append(KEY));
    stage.awaitReplicated();
    stage.crash(call);

    successor.promote();
    stage.announceSuccessor();
    await("a refusal")
        .until(() -> successor.info("errorstats").containsKey("errorstat_NOREPLICAS"));
    return call;
  }
}
