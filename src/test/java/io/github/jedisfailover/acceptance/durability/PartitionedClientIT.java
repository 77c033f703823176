package io.github.jedisfailover.acceptance.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.jedisfailover.acceptance.durability.WriterProcess.Confirmed;
import io.github.jedisfailover.acceptance.fixture.DurableStage;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.testing.Partition;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.Waits;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * A client that is partitioned together with the old master can still reach it, but acknowledges no
 * write after a new master is promoted. Use {@code -Drounds=100} for a longer run.
 */
class PartitionedClientIT {
  private static final int ROUNDS = Integer.getInteger("rounds", 2);
  private static final int OUR_GROUP_ID = 0; // Partitions require root.
  private static final int WRITER_GROUP_ID = 41_301;

  @Test
  void noWriteIsAcknowledgedAfterANewMasterIsPromoted() throws InterruptedException {
    String missing = Partition.missingForGroups();
    assumeTrue(missing.isEmpty(), missing);
    try (DurableStage stage = new DurableStage(1);
        WriterProcess writer =
            WriterProcess.start(
                WRITER_GROUP_ID, stage.monitors().addresses(), stage.group().addresses())) {
      for (int round = 1; round <= ROUNDS; round++) {
        awaitWrites(writer);
        List<Confirmed> late = play(stage, writer);
        System.out.printf("round %d: %d confirmed too late%n", round, late.size());
        assertThat(late).isEmpty();
        stage.awaitWhole();
      }
    }
  }

  private static void awaitWrites(WriterProcess writer) {
    writer.forget();
    for (Durability durability : WriterProcess.PROMISES) {
      await("writes that are " + durability)
          .until(() -> writer.confirmed().stream().anyMatch(c -> c.durability() == durability));
    }
  }

  private static List<Confirmed> play(DurableStage stage, WriterProcess writer)
      throws InterruptedException {
    RedisNode old = stage.group().master();
    List<RedisNode> replicas = stage.group().replicas();
    try (Partition cut = Partition.open()) {
      for (NodeAddress voter : stage.monitors().addresses()) {
        cut.between(WRITER_GROUP_ID, voter);
      }
      for (RedisNode replica : replicas) {
        cut.between(WRITER_GROUP_ID, replica.address());
        cut.between(old.address().host(), replica.address().host());
      }
      cut.between(OUR_GROUP_ID, old.address());
      long leads = awaitAnother(replicas);
      TimeUnit.SECONDS.sleep(1); // The client gets time to acknowledge more writes.
      return writer.confirmed().stream().filter(c -> c.nanos() > leads).toList();
    }
  }

  /** Waits for a promotion and returns the time at which it was observed. */
  private static long awaitAnother(List<RedisNode> replicas) {
    long limit = System.nanoTime() + Waits.DEFAULT.toNanos();
    while (replicas.stream().noneMatch(r -> "master".equals(r.role()))) {
      assertThat(System.nanoTime()).as("no failover").isLessThan(limit);
    }
    return System.nanoTime();
  }
}
