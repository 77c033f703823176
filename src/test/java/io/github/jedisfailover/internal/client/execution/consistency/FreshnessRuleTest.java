package io.github.jedisfailover.internal.client.execution.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.client.execution.consistency.FreshnessRule.Report;
import io.github.jedisfailover.internal.client.execution.consistency.FreshnessRule.Verdict;
import io.github.jedisfailover.internal.client.execution.offsets.WitnessGroup;
import io.github.jedisfailover.internal.client.lag.Position;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FreshnessRuleTest {
  private static final NodeAddress MASTER = new NodeAddress("master", 1);
  private static final NodeAddress ONE = new NodeAddress("replica", 1);
  private static final NodeAddress TWO = new NodeAddress("replica", 2);
  private static final WitnessGroup GROUP =
      new WitnessGroup(MASTER, Set.of(ONE, TWO), Set.of(), 1, Set.of(), true);

  private static Progress at(Progress.Kind kind, String history, long offset) {
    return new Progress(kind, new Position(history, offset), "", -1);
  }

  private static Progress replica(long offset) {
    return at(Progress.Kind.IN_STEP, "h", offset);
  }

  private static Progress promoted(long branch, long offset) {
    return new Progress(Progress.Kind.MASTER, new Position("next", offset), "h", branch + 1);
  }

  private static Report counting(Progress progress) {
    return new Report(progress, true);
  }

  private static Verdict ofOne(Progress own, Map<NodeAddress, Report> others) {
    Map<NodeAddress, Report> all = new HashMap<>(others);
    all.put(ONE, counting(own));
    return new FreshnessRule(GROUP, all, node -> false).ofReplica(own, GROUP.quorum());
  }

  private static Verdict ofMaster(Map<NodeAddress, Report> reports, NodeAddress... absent) {
    return new FreshnessRule(GROUP, reports, List.of(absent)::contains)
        .ofMaster(at(Progress.Kind.MASTER, "h", 100));
  }

  @Test
  void aReplicaServesUnlessItsWitnessIsAheadOrDoesNotCount() {
    assertThat(ofOne(replica(100), Map.of(TWO, counting(replica(100)))))
        .isEqualTo(Verdict.HAS_ACKNOWLEDGED);
    assertThat(ofOne(replica(100), Map.of(TWO, counting(replica(101))))).isEqualTo(Verdict.BEHIND);
    assertThat(ofOne(replica(100), Map.of(TWO, new Report(replica(90), false))))
        .isEqualTo(Verdict.UNPROVEN);
    assertThat(ofOne(replica(100), Map.of())).isEqualTo(Verdict.UNPROVEN);
  }

  @Test
  void aWitnessWithoutAPositionProvesNothing() {
    for (Progress blank :
        List.of(at(Progress.Kind.SYNCING, "h", 90), at(Progress.Kind.CUT_OFF, "h", 1))) {
      assertThat(ofOne(replica(100), Map.of(TWO, counting(blank)))).isEqualTo(Verdict.UNPROVEN);
    }
  }

  @Test
  void aReportFromBeforeAPromotionIsReplacedIfItCanNeverBeReached() {
    assertThat(ofOne(promoted(100, 500), Map.of(TWO, counting(replica(100)))))
        .isEqualTo(Verdict.HAS_ACKNOWLEDGED);
    assertThat(ofOne(promoted(100, 500), Map.of(TWO, counting(replica(101)))))
        .isEqualTo(Verdict.UNPROVEN);
  }

  @Test
  void theMasterCanReplaceAWitness() {
    Map<NodeAddress, Report> master = Map.of(MASTER, counting(at(Progress.Kind.MASTER, "h", 100)));

    assertThat(ofOne(replica(100), master)).isEqualTo(Verdict.HAS_ALL);
    assertThat(ofOne(replica(99), master)).isEqualTo(Verdict.BEHIND);
  }

  @Test
  void theMasterNeedsAWitnessUnlessAllMembersAreAbsent() {
    assertThat(ofMaster(Map.of(ONE, counting(replica(120))))).isEqualTo(Verdict.HAS_ALL);
    assertThat(ofMaster(Map.of(), ONE)).isEqualTo(Verdict.UNPROVEN);
    assertThat(ofMaster(Map.of(), ONE, TWO)).isEqualTo(Verdict.HAS_ALL);
    Report restarted = new Report(at(Progress.Kind.CUT_OFF, "other", 0), false);
    assertThat(ofMaster(Map.of(ONE, restarted), TWO)).isEqualTo(Verdict.HAS_ALL);
    assertThat(ofMaster(Map.of(ONE, new Report(promoted(90, 95), false)), TWO))
        .isEqualTo(Verdict.UNPROVEN);
  }

  /** A write at offset 100 is on the master and on {@code copies} members. Others may restart. */
  @Test
  void noAcceptedReplicaLacksAnAcknowledgedWrite() {
    Random random = new Random(1);
    int accepted = 0;
    for (int round = 0; round < 20_000; round++) {
      int size = 1 + random.nextInt(5);
      int copies = 1 + random.nextInt(size);
      List<NodeAddress> members =
          IntStream.rangeClosed(1, size).mapToObj(i -> new NodeAddress("replica", i)).toList();
      WitnessGroup group =
          new WitnessGroup(MASTER, Set.copyOf(members), Set.of(), copies, Set.of(), true);
      Map<NodeAddress, Report> reports = new HashMap<>();
      for (int i = 0; i < size; i++) {
        boolean restarted = random.nextInt(5) == 0;
        long offset = i < copies && !restarted ? 100 + random.nextInt(3) : 97 + random.nextInt(6);
        reports.put(members.get(i), new Report(replica(offset), !restarted));
      }
      reports.put(MASTER, counting(at(Progress.Kind.MASTER, "h", 102)));
      NodeAddress serving = members.get(random.nextInt(size));
      Progress own = reports.get(serving).progress();
      for (NodeAddress node : Stream.concat(Stream.of(MASTER), members.stream()).toList()) {
        if (!node.equals(serving) && random.nextBoolean()) {
          reports.remove(node);
        }
      }

      if (new FreshnessRule(group, reports, node -> false)
          .ofReplica(own, group.quorum())
          .isFresh()) {
        accepted++;
        assertThat(own.position().offset()).as("round %d", round).isGreaterThanOrEqualTo(100);
      }
    }
    assertThat(accepted).isGreaterThan(1_000);
  }
}
