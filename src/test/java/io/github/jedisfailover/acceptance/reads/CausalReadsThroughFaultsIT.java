package io.github.jedisfailover.acceptance.reads;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.acceptance.fixture.OptionalCache;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import io.github.jedisfailover.testsupport.Door;
import io.github.jedisfailover.testsupport.Programs;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Programs that are correct on one server stay correct through restarts of replicas and through
 * switchovers. {@code -Dfollowing.operations=10000} runs them for longer.
 */
@Tag("alone") // A master that gets no processor time counts as hung, which permits stale reads.
@ParameterizedClass
@EnumSource(ElectionMode.class)
class CausalReadsThroughFaultsIT {
  private static final int OPERATIONS = Integer.getInteger("following.operations", 1_500);

  @Parameter ElectionMode mode;

  private enum Fault {
    REPLICA_KILLED(redis -> killed(redis, false)),
    REPLICA_EMPTIED(redis -> killed(redis, true)),
    PLANNED_SWITCH(ReplicatedRedis::switchover);

    private final Consumer<ReplicatedRedis> strike;

    Fault(Consumer<ReplicatedRedis> strike) {
      this.strike = strike;
    }
  }

  private static void killed(ReplicatedRedis redis, boolean emptied) {
    RedisNode replica = redis.replicas().get(0);
    if (emptied) {
      replica.empty();
    } else {
      replica.kill();
      replica.start();
    }
  }

  @ParameterizedTest
  @EnumSource
  void noProgramReadsStaleData(Fault fault) throws Exception {
    try (ReplicatedRedis redis = ReplicatedRedis.builder().election(mode).start();
        RedisFailoverClient client = OptionalCache.apply(redis.clientBuilder()).build()) {
      AtomicBoolean over = new AtomicBoolean();
      FutureTask<Void> faults = new FutureTask<>(() -> strike(fault, redis, over), null);
      new Thread(faults).start();
      Door door = PreloadingDoor.of(client);
      int locked = Programs.LOCK.wrong(door, door, "a", OPERATIONS);
      int queued = Programs.QUEUE_WITH_WORKERS.wrong(door, door, "b", OPERATIONS);
      int shown = Programs.OTHER_THREAD.wrong(door, door, "c", OPERATIONS);
      over.set(true);
      faults.get(60, TimeUnit.SECONDS);
      assertThat(locked).as("sold under a lock, and still there").isZero();
      assertThat(queued).as("jobs without their data").isZero();
      assertThat(shown).as("older than what was saved").isZero();
      OptionalCache.assertUsed(client.getCache());
    }
  }

  private static void strike(Fault fault, ReplicatedRedis redis, AtomicBoolean over) {
    while (!over.get()) {
      fault.strike.accept(redis);
      redis.awaitReplicasInSync();
    }
  }
}
