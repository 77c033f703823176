package io.github.jedisfailover.acceptance.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.acceptance.fixture.DurableStage;
import io.github.jedisfailover.acceptance.fixture.Stage;
import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.config.WhenUncertain;
import io.github.jedisfailover.internal.base.meters.FailoverMeter;
import io.github.jedisfailover.metrics.FailoverMetrics;
import io.github.jedisfailover.metrics.MeterDefinition;
import io.github.jedisfailover.testing.Partition;
import io.github.jedisfailover.testing.RedisNode;
import io.github.jedisfailover.testsupport.LogLines;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisException;

/** The master is partitioned together with one replica, which keeps acknowledging writes. */
class TooFewReachableReplicasIT {
  private static final String KEY = "list";

  private final Set<String> confirmed = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean ends = new AtomicBoolean();
  private final AtomicLong discardedBytes = new AtomicLong();
  private final FailoverMetrics metrics =
      new FailoverMetrics() {
        @Override
        public void measured(MeterDefinition meter, long amount, String... tags) {
          if (meter == FailoverMeter.WRITES_DISCARDED) {
            discardedBytes.addAndGet(amount);
          }
        }
      };

  @BeforeEach
  void needsPartitions() {
    assumeTrue(Partition.missing().isEmpty(), Partition.missing());
  }

  @AfterEach
  void endWriter() {
    ends.set(true);
  }

  @Test
  void theVotersWaitAndLogTheMissingReplica() throws InterruptedException {
    try (DurableStage stage = new DurableStage(1);
        LogLines log = LogLines.from(Level.WARN)) {
      NodeAddress away = stage.group().replicas().get(1).address();

      Set<String> lost =
          lostThroughCut(
              stage,
              left -> {
                await()
                    .until(
                        () -> !log.with("because acknowledged writes may exist only on").isEmpty());
                assertThat(
                        Stage.holds(
                            Stage.DOWN_AFTER.multipliedBy(3), () -> left.role().equals("slave")))
                    .isTrue();
              });

      assertThat(log.with("because acknowledged writes may exist only on").get(0))
          .contains("may exist only on [" + away + "]", "start the missing nodes", "settle");
      assertThat(lost).isEmpty();
    }
  }

  @Test
  void withWhenUncertainPromoteTheLostWritesAreCounted() throws InterruptedException {
    try (DurableStage stage =
            new DurableStage(ElectionMode.VOTERS, 1, WhenUncertain.PROMOTE, metrics);
        LogLines log = LogLines.from(Level.WARN)) {
      Set<String> lost =
          lostThroughCut(
              stage,
              left ->
                  await()
                      .ignoreExceptionsInstanceOf(JedisException.class)
                      .until(() -> left.role().equals("master")));

      assertThat(lost).isNotEmpty();
      assertThat(log.with("Acknowledged writes may be lost")).isNotEmpty();
      String command = "*3\r\n$5\r\nRPUSH\r\n$4\r\n" + KEY + "\r\n$%d\r\n%s\r\n";
      long bytes = lost.stream().mapToLong(e -> command.formatted(e.length(), e).length()).sum();
      await()
          .untilAsserted(
              () -> assertThat(discardedBytes.get()).isPositive().isGreaterThanOrEqualTo(bytes));
      System.out.printf(
          "promoted in doubt: %d writes of %d bytes lost, %d bytes counted%n",
          lost.size(), bytes, discardedBytes.get());
    }
  }

  /**
   * @param meanwhile is given the replica that the voters still reach
   */
  private Set<String> lostThroughCut(DurableStage stage, Consumer<RedisNode> meanwhile)
      throws InterruptedException {
    RedisNode left = stage.group().replicas().get(0);
    Thread writer = PinnedWriter.start(stage.group().master(), KEY, confirmed, ends);
    awaitConfirmations();
    stage.awaitWhole();
    try (Partition cut = Partition.open()) {
      stage.cutOffAllBut(left, cut);
      awaitConfirmations();
      meanwhile.accept(left);
      ends.set(true);
      writer.join();
    }
    stage.awaitWhole();
    Set<String> lost = new HashSet<>(confirmed);
    ((List<?>) stage.group().master().command("LRANGE", KEY, "0", "-1")).forEach(lost::remove);
    return lost;
  }

  private void awaitConfirmations() {
    int before = confirmed.size();
    await().until(() -> confirmed.size() > before + 50);
  }
}
