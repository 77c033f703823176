package io.github.jedisfailover.internal.monitor.core;

import static io.github.jedisfailover.internal.base.text.AvoidReason.DIVERGED;
import static io.github.jedisfailover.internal.base.text.AvoidReason.STALLED;
import static io.github.jedisfailover.internal.base.text.AvoidReason.WRONG_CLOCK;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.RecordReply;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which replicas a monitor tells its clients to avoid. */
class AvoidRuleTest {
  private static final long WALL_CLOCK = 1_800_000_000_000L;

  private final Map<NodeAddress, Long> skew = new HashMap<>();
  private final Map<NodeAddress, Long> errors = new HashMap<>();
  private final Map<NodeAddress, Long> acknowledged = new HashMap<>();
  private final Script script = Script.with(MasterOption.DOWN_AFTER, 60_000);
  private long offset = 1_000;

  AvoidRuleTest() {
    script.signs =
        node ->
            new InfoReport.Signs(
                script.listed.stream().map(r -> acknowledged.getOrDefault(r, 1_000L)).toList(),
                WALL_CLOCK + script.now + skew.getOrDefault(node, 0L),
                errors.getOrDefault(node, 0L));
    script.run(11_000);
  }

  private Map<NodeAddress, AvoidReason> avoided() {
    List<CoreAction.PublishTopology> all = script.all(CoreAction.PublishTopology.class);
    return all.get(all.size() - 1).avoided();
  }

  private void assertNeverAvoided() {
    assertThat(script.all(CoreAction.PublishTopology.class)).allMatch(t -> t.avoided().isEmpty());
  }

  /** The master writes for this long, and these replicas apply a tenth of it. */
  private void write(int seconds, NodeAddress... advancing) {
    for (int i = 0; i < seconds; i++) {
      offset += 1_000;
      script.offsets.put(MASTER, offset);
      for (NodeAddress replica : advancing) {
        acknowledged.put(replica, 1_000 + offset / 10);
        script.offsets.put(replica, 1_000 + offset / 10);
      }
      script.run(1_000);
    }
  }

  @Test
  void aReplicaIsAvoidedAfterFiveSecondsWithoutProgressAndUntilItAdvances() {
    long before = script.published().version().sequence();
    write(5, REPLICA_1);
    assertNeverAvoided();
    write(1, REPLICA_1);
    assertThat(avoided()).isEqualTo(Map.of(REPLICA_2, STALLED));
    assertThat(script.published().version().sequence()).isEqualTo(before + 1);
    assertThat(script.published().nodes()).allMatch(node -> node.fitForReads());
    write(1, REPLICA_1, REPLICA_2);
    assertThat(avoided()).isEmpty();
  }

  @Test
  void replicasThatLagButAdvanceOrAreIdleAreNeitherAvoidedNorQueriedMoreOften() {
    script.run(30_000);
    script.actions.removeIf(CoreAction.AskInfo.class::isInstance);
    write(30, REPLICA_1, REPLICA_2);
    assertNeverAvoided();
    assertThat(script.all(CoreAction.AskInfo.class))
        .filteredOn(ask -> ask.target().address().equals(REPLICA_1))
        .hasSize(3);
  }

  /** Redis counts the runs of its timer, which slow commands delay. */
  @Test
  void aBusyReplicaThatAdvancesWithoutAcknowledgingHasNotStalled() {
    for (int second = 0; second < 30; second++) {
      script.offsets.put(REPLICA_2, offset - offset % 3_000);
      write(1, REPLICA_1);
    }
    assertNeverAvoided();
  }

  @Test
  void theTimeOfAStalledMasterDoesNotCount() {
    write(2);
    script.silent.add(MASTER);
    script.run(20_000);
    script.silent.clear();
    script.run(1_000); // Its first reply precedes the acknowledgements that wait in its sockets.
    write(3, REPLICA_1, REPLICA_2);
    assertNeverAvoided();
  }

  @Test
  void aStallContinuesAfterTheMasterHasClosedTheLinkUnnoticed() {
    script.offsets.put(REPLICA_2, 1_050L); // It has applied more than it could acknowledge.
    write(7, REPLICA_1);
    script.actions.clear();
    script.listed = List.of(REPLICA_1);
    write(20, REPLICA_1);
    assertThat(script.all(CoreAction.PublishTopology.class)).isEmpty();
    write(3, REPLICA_1, REPLICA_2);
    assertThat(avoided()).isEmpty();
  }

  @Test
  void replicasThatTheMasterDoesNotListAreJudgedByTheirOwnOffsets() {
    script.listed = List.of();
    write(20, REPLICA_1, REPLICA_2);
    assertNeverAvoided();
    write(8, REPLICA_1);
    assertThat(avoided()).isEqualTo(Map.of(REPLICA_2, STALLED));
  }

  @Test
  void aReplicaWithoutALinkOrInAFullSynchronizationHasNotStalled() {
    script.linkDown.put(REPLICA_1, 1L);
    script.info(REPLICA_1);
    acknowledged.put(REPLICA_2, -1L);
    write(20);
    assertNeverAvoided();
  }

  @Test
  void aReplicaThatLoadsItsSnapshotHasNotStalled() {
    script.linkDown.put(REPLICA_2, 1L); // Its last reply still shows the link as up.
    acknowledged.put(REPLICA_2, 0L);
    write(20, REPLICA_1);
    assertNeverAvoided();
  }

  @Test
  void anotherVotersVerdictCountsUnlessTheCounterIsZero() {
    script.restarts.put(REPLICA_1, 1);
    errors.put(REPLICA_1, 1L);
    script.peersRecord = new RecordReply(0, GroupRecord.NONE, true, List.of(REPLICA_1, REPLICA_2));
    script.run(21_000);
    assertThat(avoided()).isEqualTo(Map.of(REPLICA_1, DIVERGED));
    assertThat(script.all(CoreAction.PublishTopology.class))
        .noneMatch(t -> t.avoided().containsKey(REPLICA_2));
  }

  @Test
  void aClockIsWrongBeyondFiveSecondsInEitherDirection() {
    skew.putAll(Map.of(REPLICA_1, 4_900L, REPLICA_2, -4_900L));
    script.run(11_000);
    assertNeverAvoided();
    skew.putAll(Map.of(REPLICA_1, 5_100L, REPLICA_2, -5_100L));
    script.run(11_000);
    assertThat(avoided()).isEqualTo(Map.of(REPLICA_1, WRONG_CLOCK, REPLICA_2, WRONG_CLOCK));
    skew.put(MASTER, 5_000L);
    script.run(11_000);
    assertThat(avoided()).isEqualTo(Map.of(REPLICA_2, WRONG_CLOCK));
  }

  @Test
  void clocksThatAreSetTogetherAreNotWrong() {
    for (int i = 1; i <= 12; i++) {
      for (NodeAddress node : List.of(MASTER, REPLICA_1, REPLICA_2)) {
        skew.put(node, i * 3_600_000L);
      }
      script.run(20_900);
    }
    assertNeverAvoided();
  }

  @Test
  void aLateReplyIsNoWrongClock() {
    script.withoutInfo.add(REPLICA_1);
    script.run(20_000);
    long number =
        script.all(CoreAction.AskInfo.class).stream()
            .filter(ask -> ask.target().address().equals(REPLICA_1))
            .mapToLong(CoreAction.AskInfo::number)
            .max()
            .orElseThrow();
    skew.put(REPLICA_1, -8_000L); // The server made the reply so long ago.
    script.info(Script.redis(REPLICA_1), number - 8);
    script.run(2_000);
    assertNeverAvoided();
  }

  @Test
  void aGrowingCounterOfErrorsLastsUntilItIsZero() {
    errors.put(REPLICA_1, 1L);
    script.run(11_000);
    assertThat(avoided()).isEqualTo(Map.of(REPLICA_1, DIVERGED));
    write(30, REPLICA_1, REPLICA_2);
    assertThat(avoided()).isEqualTo(Map.of(REPLICA_1, DIVERGED));
    errors.clear();
    write(11, REPLICA_1, REPLICA_2);
    assertThat(avoided()).isEmpty();
  }

  @Test
  void errorsFromBeforeTheFirstReplyOrFromTheTimeAsAMasterDoNotCount() {
    script.restarts.put(REPLICA_1, 1);
    errors.put(REPLICA_1, 3L);
    script.reportMaster.add(REPLICA_2);
    script.info(REPLICA_2);
    errors.put(REPLICA_2, 2L);
    script.reportMaster.remove(REPLICA_2);
    script.run(21_000);
    assertNeverAvoided();
  }
}
