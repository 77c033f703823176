package io.github.jedisfailover.internal.monitor.core.decision;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.TestNode.ID;
import static io.github.jedisfailover.internal.monitor.core.TestNode.OFFSET;
import static io.github.jedisfailover.internal.monitor.core.TestNode.OUTSIDER;
import static io.github.jedisfailover.internal.monitor.core.TestNode.RECORD;
import static io.github.jedisfailover.internal.monitor.core.TestNode.acceptedMaster;
import static io.github.jedisfailover.internal.monitor.core.TestNode.aofMaster;
import static io.github.jedisfailover.internal.monitor.core.TestNode.emptyMaster;
import static io.github.jedisfailover.internal.monitor.core.TestNode.replica;
import static io.github.jedisfailover.internal.monitor.core.TestNode.runId;
import static io.github.jedisfailover.internal.monitor.core.TestNode.snapshotMaster;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.TestNode;
import io.github.jedisfailover.internal.monitor.core.decision.MasterTable.Absent;
import io.github.jedisfailover.internal.monitor.core.decision.MasterTable.Decision;
import io.github.jedisfailover.internal.monitor.core.decision.MasterTable.Row;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord.Member;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord.Role;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** By default the group is durable, the master answers, and both replicas are in sync. */
class MasterTableTest {
  private static final long DOWN_AFTER = 3_000;
  private static final long FAILOVER_TIMEOUT = 10_000;

  private GroupRecord record = RECORD;
  private MasterSettings settings = new MasterSettings(GROUP, 2, DOWN_AFTER, FAILOVER_TIMEOUT, 1);
  private Departures departures = Departures.ALL;
  private TestNode master = acceptedMaster();
  private List<TestNode> members = List.of(replica(REPLICA_1), replica(REPLICA_2));
  private Absent absent = Absent.NONE;
  private boolean copies;
  private boolean down;
  private boolean exited;
  private boolean restarting;
  private boolean awaitsLoading = true;
  private boolean quorum;
  private long goneMillis;
  private long changedMillis;
  private long masterOffset;

  private Decision decide() {
    MasterTable.Reachability reachability =
        new MasterTable.Reachability(
            !down && !exited,
            down,
            exited,
            restarting,
            awaitsLoading,
            false,
            true,
            quorum,
            0,
            goneMillis,
            changedMillis,
            masterOffset);
    List<ReplicationStatus> statuses = members.stream().map(m -> m.status(record)).toList();
    return new MasterTable(
            record,
            settings,
            departures,
            copies,
            false,
            master.status(record),
            reachability,
            statuses,
            absent)
        .decide();
  }

  private void members(TestNode... nodes) {
    members = List.of(nodes);
  }

  private void markStale(NodeAddress node) {
    record = record.with(node, new Member(runId(node, 0), Role.REPLICA, true));
  }

  private void disablePersistence() {
    record = record.withMasterData(ID, false);
  }

  private void switchOff(String departure) {
    departures = TestNode.allDeparturesExcept(departure);
  }

  /** Asserts a row that neither promotes nor detaches a node. */
  private void assertOnly(Row row) {
    assertThat(decide()).isEqualTo(Decision.of(row));
  }

  private void assertPromotes(Row row, NodeAddress node, NodeAddress... detached) {
    assertThat(decide()).isEqualTo(new Decision(row, Optional.of(node), List.of(detached)));
  }

  private void assertWaits(long millis, Row then) {
    changedMillis = millis - 1;
    assertThat(decide().row()).isEqualTo(Row.UNDECIDED);
    changedMillis = millis;
    assertThat(decide().row()).isEqualTo(then);
  }

  @Test
  void row1AdoptsTheMemberThatTheSameProcessReplicatesFrom() {
    master.replicaOf(REPLICA_2).linked();
    members(replica(REPLICA_1), aofMaster(REPLICA_2).listing(MASTER));
    assertPromotes(Row.PROMOTED_ELSEWHERE, REPLICA_2);
    copies = true;
    assertPromotes(Row.PROMOTED_ELSEWHERE, REPLICA_2);
  }

  @Test
  void row1AdoptsAPromotedReplicaIfTheMasterIsDown() {
    down = true;
    members(replica(REPLICA_1).priority(1), replica(REPLICA_2).promoted());
    assertPromotes(Row.PROMOTED_ELSEWHERE, REPLICA_2);
  }

  @Test
  void row1AdoptsAPromotedReplicaIfTheMasterRestarted() {
    master = aofMaster(MASTER).uptime(3_600);
    members(replica(REPLICA_1), replica(REPLICA_2).promoted());
    assertPromotes(Row.PROMOTED_ELSEWHERE, REPLICA_2);
  }

  @Test
  void row1AdoptsAReplicaOfARunningMasterOnlyIfAllReplicasMoved() {
    members(replica(REPLICA_1), replica(REPLICA_2).promoted().listing(REPLICA_1));
    assertOnly(Row.UNCHANGED);
    master.listing();
    assertPromotes(Row.PROMOTED_ELSEWHERE, REPLICA_2);
    members(replica(REPLICA_1), replica(REPLICA_2).promoted());
    assertOnly(Row.UNCHANGED);
  }

  @Test
  void row1NeedsExactlyOneRecordedReplicaProcess() {
    down = true;
    members(replica(REPLICA_1).promoted(), replica(REPLICA_2).promoted());
    assertThat(decide().row()).isEqualTo(Row.DOWN);
    members(replica(REPLICA_1), aofMaster(REPLICA_2));
    assertPromotes(Row.DOWN, REPLICA_1);
  }

  @Test
  void row1AdoptsNoBlankNodeWhileAnotherMemberHasData() {
    disablePersistence();
    down = true;
    members(replica(REPLICA_1).keys(0).id("other").promoted(), replica(REPLICA_2));
    assertPromotes(Row.DOWN, REPLICA_2);
  }

  @Test
  void row1DoesNotAdoptAPromotedReplicaWithCopies() {
    copies = true;
    down = true;
    members(replica(REPLICA_1), replica(REPLICA_2).promoted());
    assertThat(decide().row()).isEqualTo(Row.DOWN);
  }

  @Test
  void row2KeepsTheAcceptedProcessEvenIfOtherNodesAreAhead() {
    master.keys(0);
    members(
        replica(REPLICA_1).restarted().loaded(7).offset(9_000), snapshotMaster(REPLICA_2, 9_000));
    absent = Absent.UNREACHABLE;
    assertOnly(Row.UNCHANGED);
    copies = true;
    assertOnly(Row.UNCHANGED);
  }

  @Test
  void row2aFailsEveryRestartedMasterWithCopiesAndNeverFallsThrough() {
    copies = true;
    master = snapshotMaster(MASTER, OFFSET).uptime(3_600);
    changedMillis = 100 * FAILOVER_TIMEOUT;
    assertThat(decide().row()).isEqualTo(Row.LOST_WITH_COPIES);
    assertThat(decide().detach()).containsExactly(REPLICA_1, REPLICA_2);
  }

  private void restartAllWithWhenUncertainPromote() {
    copies = true;
    settings = settings.with(MasterOption.PROMOTE_UNCERTAIN, 1);
    master = aofMaster(MASTER);
    members(aofMaster(REPLICA_1).replicaOf(OUTSIDER).restarted().withoutPosition());
  }

  @Test
  void row2aGuessesTheLastMastersAppendOnlyFileAfterARestartOfAllNodes() {
    restartAllWithWhenUncertainPromote();
    assertPromotes(Row.LOST_WITH_COPIES, MASTER);
    members(replica(REPLICA_1).replicaOf(OUTSIDER).restarted().loaded(7));
    assertPromotes(Row.LOST_WITH_COPIES, MASTER);
  }

  @Test
  void row2aGuessesAReplicaThatHasKeptRunningUnlessItIsStale() {
    restartAllWithWhenUncertainPromote();
    members(replica(REPLICA_1));
    assertPromotes(Row.LOST_WITH_COPIES, REPLICA_1, REPLICA_1);
    markStale(REPLICA_1);
    assertPromotes(Row.LOST_WITH_COPIES, MASTER, REPLICA_1);
  }

  @Test
  void row2aGuessesAReplicaIfTheMasterHasNoAppendOnlyFileWithData() {
    restartAllWithWhenUncertainPromote();
    master = emptyMaster(MASTER).aof(0);
    assertPromotes(Row.LOST_WITH_COPIES, REPLICA_1);
    master = snapshotMaster(MASTER, 5);
    assertPromotes(Row.LOST_WITH_COPIES, REPLICA_1);
  }

  @Test
  void row2aGuessesNoRestartedReplicaUntilTheMasterHasLoadedOrIsDown() {
    restartAllWithWhenUncertainPromote();
    master = emptyMaster(MASTER).loading();
    assertOnly(Row.LOST_WITH_COPIES);
    down = true;
    assertPromotes(Row.LOST_WITH_COPIES, REPLICA_1);
  }

  @Test
  void row2aFailsAMasterThatIsAReplica() {
    copies = true;
    master.replicaOf(OUTSIDER);
    assertThat(decide().row()).isEqualTo(Row.LOST_WITH_COPIES);
  }

  @Test
  void row2aAppliesOnlyToAGroupThatHasReplicas() {
    copies = true;
    master = aofMaster(MASTER);
    members();
    assertOnly(Row.RESTARTED);
    absent = Absent.UNREACHABLE;
    assertOnly(Row.LOST_WITH_COPIES);
  }

  @Test
  void row2aLetsAGroupWithoutAnAcceptedProcessStart() {
    copies = true;
    record = GroupRecord.NONE;
    master = emptyMaster(MASTER);
    members(replica(REPLICA_1).emptied());
    assertOnly(Row.RESTARTED);
  }

  @ParameterizedTest(name = "strict: {0}")
  @ValueSource(ints = {0, 1})
  void row6ReplacesAFirstMasterWithAnOlderSnapshotAlsoWithCopies(int strict) {
    copies = true;
    settings = settings.with(MasterOption.STRICT, strict);
    record = GroupRecord.NONE;
    master = snapshotMaster(MASTER, OFFSET - 1);
    members(replica(REPLICA_1));
    assertPromotes(Row.BEHIND, REPLICA_1, REPLICA_1);
  }

  @Test
  void strictWaitsForAnOperatorIfTheFirstMasterIsBlank() {
    copies = true;
    record = GroupRecord.NONE;
    master = emptyMaster(MASTER);
    members(replica(REPLICA_1));
    assertPromotes(Row.BEHIND, REPLICA_1, REPLICA_1);
    settings = settings.with(MasterOption.STRICT, 1);
    assertThat(decide()).isEqualTo(new Decision(Row.GUARDED, Optional.empty(), List.of(REPLICA_1)));
  }

  @Test
  void row4AppliesWhileANewProcessLoadsIfAReplicaIsInSync() {
    master = emptyMaster(MASTER).loading();
    assertOnly(Row.UNDECIDED);
    awaitsLoading = false;
    assertPromotes(Row.EXITED, REPLICA_1);
    members(replica(REPLICA_1).linkDown(60));
    assertOnly(Row.UNDECIDED);
  }

  @Test
  void row3PromotesTheBestEvenIfItIsNotInSync() {
    down = true;
    members(
        replica(REPLICA_1).priority(1).linkDown(600).offset(5), replica(REPLICA_2).linkDown(500));
    assertPromotes(Row.DOWN, REPLICA_2);
  }

  @Test
  void row3PromotesAReplicaThatWasDrainedUnderTheNextId() {
    down = true;
    members(replica(REPLICA_1).keys(0).id("next").former(ID, OFFSET));
    assertPromotes(Row.DOWN, REPLICA_1);
  }

  @Test
  void row3PrefersAReplicaThatLoadedItsDataToABlankOne() {
    down = true;
    members(
        replica(REPLICA_1).priority(1).keys(0).id("other"),
        replica(REPLICA_2).restarted().loaded(7));
    assertPromotes(Row.DOWN, REPLICA_2);
  }

  @Test
  void row3SkipsStaleReplicas() {
    down = true;
    markStale(REPLICA_1);
    assertPromotes(Row.DOWN, REPLICA_2);
    markStale(REPLICA_2);
    assertOnly(Row.DOWN);
  }

  @Test
  void row3SkipsMembersThatMayNotBePromoted() {
    down = true;
    members(replica(REPLICA_1).priority(0), replica(REPLICA_2).rejectingCommands());
    assertOnly(Row.DOWN);
  }

  @Test
  void row4PromotesAtOnceIfTheBestIsInSync() {
    exited = true;
    members(replica(REPLICA_1).priority(1).linkDown(8).offset(5), replica(REPLICA_2));
    assertPromotes(Row.EXITED, REPLICA_2);
  }

  @Test
  void row4WaitsIfOnlyAnotherCandidateIsInSync() {
    exited = true;
    members(replica(REPLICA_1).priority(1).linkDown(8), replica(REPLICA_2));
    assertOnly(Row.UNDECIDED);
  }

  @Test
  void row4WaitsIfTheBestLacksWritesThatTheMasterReported() {
    exited = true;
    masterOffset = OFFSET + 1;
    assertOnly(Row.UNDECIDED);
  }

  @Test
  void row4SkipsStaleReplicas() {
    exited = true;
    markStale(REPLICA_1);
    assertPromotes(Row.EXITED, REPLICA_2);
  }

  @Test
  void row4WaitsForTheRestartGrace() {
    exited = true;
    restarting = true;
    assertOnly(Row.UNDECIDED);
    restarting = false;
    assertPromotes(Row.EXITED, REPLICA_1);
  }

  @Test
  void row5AcceptsAMasterWithKeysThatIsOlderThanTheFailoverTimeout() {
    master = snapshotMaster(MASTER, 5).uptime(11);
    assertOnly(Row.IN_USE);
    master.uptime(10);
    assertThat(decide().row()).isEqualTo(Row.BEHIND);
    master.uptime(11).keys(0);
    assertThat(decide().row()).isEqualTo(Row.BEHIND);
  }

  @Test
  void row6DetachesTheReplicasThatAreAheadAndPromotesTheirBest() {
    master = snapshotMaster(MASTER, 500);
    members(
        replica(REPLICA_1),
        replica(REPLICA_2).offset(2_000),
        replica(OUTSIDER).priority(1).offset(500));
    assertPromotes(Row.BEHIND, REPLICA_2, REPLICA_1, REPLICA_2);
  }

  @Test
  void row6DoesNotWaitForTheRestartGrace() {
    restarting = true;
    master = emptyMaster(MASTER).keys(99);
    assertPromotes(Row.BEHIND, REPLICA_1, REPLICA_1, REPLICA_2);
  }

  @Test
  void row6TakesAStaleReplicaOnlyInADurableGroup() {
    master = emptyMaster(MASTER);
    members(replica(REPLICA_1).linkDown(600));
    markStale(REPLICA_1);
    assertPromotes(Row.BEHIND, REPLICA_1, REPLICA_1);
    disablePersistence();
    assertOnly(Row.RESTARTED);
  }

  @Test
  void row6PromotesAMemberThatRestartedAsMasterWithData() {
    master = emptyMaster(MASTER);
    members(aofMaster(REPLICA_1), aofMaster(REPLICA_2));
    assertPromotes(Row.BEHIND, REPLICA_1);
  }

  @Test
  void row7ReplacesASnapshotWithoutAnIdByTheReplicasInSync() {
    master = emptyMaster(MASTER).keys(7).loaded(-1);
    members(replica(REPLICA_1).priority(1).linkDown(3), replica(REPLICA_2).linkDown(2));
    assertPromotes(Row.UNPROVEN, REPLICA_2, REPLICA_2);
  }

  @Test
  void row7CountsFromTheStartOfTheNewProcessOrTheFirstRefusal() {
    master = emptyMaster(MASTER).keys(7).loaded(-1);
    members(replica(REPLICA_1).linkDown(6));
    assertOnly(Row.RESTARTED);
    master.uptime(4);
    assertPromotes(Row.UNPROVEN, REPLICA_1, REPLICA_1);
    master.uptime(0);
    goneMillis = 4_000;
    assertPromotes(Row.UNPROVEN, REPLICA_1, REPLICA_1);
  }

  @ParameterizedTest
  @CsvSource({"500,BEHIND", "0,UNPROVEN"})
  void rows6And7FallThroughWithoutAQuorum(long savedOffset, Row row) {
    master =
        savedOffset > 0
            ? snapshotMaster(MASTER, savedOffset)
            : emptyMaster(MASTER).keys(7).loaded(-1);
    changedMillis = FAILOVER_TIMEOUT;
    assertThat(decide().row()).isEqualTo(row);
    changedMillis++;
    assertOnly(Row.RESTARTED);
    quorum = true;
    assertThat(decide().row()).isEqualTo(row);
  }

  @Test
  void row8AcceptsAnAofOrACompleteSnapshotWhateverTheKeyCounts() {
    master = aofMaster(MASTER).keys(0);
    assertOnly(Row.RESTARTED);
    master = snapshotMaster(MASTER, OFFSET).keys(1);
    assertOnly(Row.RESTARTED);
  }

  @Test
  void row8StartsACacheEmptyDespiteALeftOverSnapshot() {
    disablePersistence();
    master = emptyMaster(MASTER);
    members(replica(REPLICA_1).restarted().loaded(7));
    assertOnly(Row.RESTARTED);
  }

  @Test
  void row8GivesUnreachableMembersOneSecond() {
    absent = Absent.UNREACHABLE;
    members();
    master = aofMaster(MASTER);
    assertWaits(1_000, Row.RESTARTED);
    master = emptyMaster(MASTER);
    disablePersistence();
    assertWaits(1_000, Row.RESTARTED);
  }

  @Test
  void row8GivesUnreachableMembersDownAfterIfADurableMasterIsBlank() {
    absent = Absent.UNREACHABLE;
    members();
    master = emptyMaster(MASTER);
    assertWaits(DOWN_AFTER, Row.RESTARTED);
  }

  @Test
  void nothingIsDecidedWhileTheMasterLoads() {
    master = emptyMaster(MASTER).loading();
    changedMillis = 100 * FAILOVER_TIMEOUT;
    assertOnly(Row.UNDECIDED);
  }

  @Test
  void aBlankDurableMasterIsNotAcceptedWhileAMemberLoads() {
    master = emptyMaster(MASTER);
    members();
    absent = Absent.LOADING;
    changedMillis = 100 * FAILOVER_TIMEOUT;
    assertOnly(Row.UNDECIDED);
  }

  private static TestNode aofReplicaOf(NodeAddress upstream) {
    return aofMaster(MASTER).replicaOf(upstream).linkDown(-1).withoutPosition();
  }

  @Test
  void row9StartsFromTheMasterIfItLoadedAnAofAndHasNotResynced() {
    master = aofReplicaOf(REPLICA_1);
    members(aofMaster(REPLICA_1).keys(99));
    assertPromotes(Row.DEMOTED, MASTER, MASTER);
  }

  @Test
  void row9StartsFromTheMasterIfItIsTheSameProcess() {
    master.replicaOf(REPLICA_1);
    members(replica(REPLICA_1).priority(1));
    assertPromotes(Row.DEMOTED, MASTER);
  }

  @Test
  void row9StartsFromTheUpstreamIfTheMasterHasResynced() {
    master = aofReplicaOf(REPLICA_2).linked();
    members(aofMaster(REPLICA_1).priority(1), aofMaster(REPLICA_2));
    assertPromotes(Row.DEMOTED, REPLICA_2);
  }

  @Test
  void row9StartsFromTheUpstreamIfTheMasterOnlyLoadedASnapshot() {
    master = replica(MASTER).replicaOf(REPLICA_2).restarted().loaded(7);
    members(aofMaster(REPLICA_1).priority(1), aofMaster(REPLICA_2));
    assertPromotes(Row.DEMOTED, REPLICA_2);
  }

  @Test
  void row9PrefersACandidateThatIsAheadOfItsStartingPoint() {
    master = replica(MASTER).replicaOf(REPLICA_1).restarted().loaded(7);
    members(snapshotMaster(REPLICA_1, 500));
    assertPromotes(Row.DEMOTED, MASTER, MASTER);
    members(snapshotMaster(REPLICA_1, 500), replica(REPLICA_2).offset(2_000));
    assertPromotes(Row.DEMOTED, REPLICA_2, REPLICA_2);
  }

  private static TestNode snapshotReplica(NodeAddress address) {
    return replica(address).replicaOf(REPLICA_1).restarted().loaded(7);
  }

  private static TestNode firstMaster(long savedOffset) {
    return snapshotMaster(REPLICA_1, savedOffset).former("earlier", savedOffset);
  }

  /** The configured master has not replicated since the failover, and all nodes restart. */
  private void restartWithFixedRoles() {
    record = record.with(REPLICA_1, new Member(runId(REPLICA_1, 0), Role.FORMER, false));
    master = snapshotReplica(MASTER);
    members(firstMaster(500), snapshotReplica(REPLICA_2));
  }

  @ParameterizedTest
  @ValueSource(longs = {500, OFFSET, 9_000})
  void row9KeepsTheRecordedSnapshotWhateverTheOffsetOfAnEarlierMaster(long offset) {
    restartWithFixedRoles();
    members(firstMaster(offset), snapshotReplica(REPLICA_2));
    assertPromotes(Row.DEMOTED, MASTER, MASTER);
    members(firstMaster(offset), snapshotReplica(REPLICA_2).id("copied").offset(offset).linked());
    assertPromotes(Row.DEMOTED, MASTER, MASTER);
    record = record.without(List.of(REPLICA_1)); // It has moved.
    assertPromotes(Row.DEMOTED, MASTER, MASTER);
  }

  @Test
  void row9KeepsTheRecordedSnapshotIfTheOlderNodeIsAReplica() {
    restartWithFixedRoles();
    members(snapshotReplica(REPLICA_1).replicaOf(MASTER).id("earlier").offset(9_000));
    assertPromotes(Row.DEMOTED, MASTER);
  }

  @Test
  void row9PrefersANodeWithMoreOfTheRecordedHistoryToTheSnapshot() {
    restartWithFixedRoles();
    members(firstMaster(500), snapshotReplica(REPLICA_2).offset(OFFSET + 1));
    assertPromotes(Row.DEMOTED, REPLICA_2, REPLICA_2, MASTER);
    members(snapshotMaster(REPLICA_1, OFFSET + 1));
    assertPromotes(Row.DEMOTED, REPLICA_1);
  }

  @Test
  void row9JudgesARecordedReplicaWithAnotherIdByItsOffset() {
    master = snapshotReplica(MASTER);
    members(firstMaster(OFFSET - 1));
    assertPromotes(Row.DEMOTED, MASTER, MASTER);
    members(firstMaster(OFFSET + 1)); // It has restarted twice.
    assertPromotes(Row.DEMOTED, REPLICA_1);
  }

  @Test
  void row9PassesOverANodeWithoutAnOffsetOnlyIfItHasNotReplicated() {
    for (TestNode first :
        List.of(aofMaster(REPLICA_1), emptyMaster(REPLICA_1).keys(7).loaded(-1))) {
      restartWithFixedRoles();
      members(first);
      assertPromotes(Row.DEMOTED, MASTER, MASTER);
      record = RECORD;
      assertPromotes(Row.DEMOTED, REPLICA_1);
      record = RECORD.without(List.of(REPLICA_1));
      assertPromotes(Row.DEMOTED, REPLICA_1);
    }
  }

  @Test
  void row9DoesNotKeepAMasterThatIsBlankOrLacksTheRecordedHistory() {
    restartWithFixedRoles();
    master.emptied().loaded(0);
    assertPromotes(Row.DEMOTED, REPLICA_1);
    master = snapshotReplica(MASTER).id("other");
    assertPromotes(Row.DEMOTED, REPLICA_1);
  }

  @Test
  void row9StartsACacheEmptyDespiteALeftOverSnapshot() {
    restartWithFixedRoles();
    disablePersistence();
    members(emptyMaster(REPLICA_1));
    assertPromotes(Row.DEMOTED, REPLICA_1);
  }

  @Test
  void theRecordedSnapshotUndoesNoManualPromotion() {
    restartWithFixedRoles();
    members(firstMaster(500), replica(REPLICA_2).offset(5).promoted());
    assertPromotes(Row.PROMOTED_ELSEWHERE, REPLICA_2);
    master = acceptedMaster().replicaOf(REPLICA_1).linkDown(-1);
    members(firstMaster(500));
    assertPromotes(Row.PROMOTED_ELSEWHERE, REPLICA_1);
  }

  @Test
  void theRecordedSnapshotDoesNotUndoSettleOnAnOlderNode() {
    master = snapshotMaster(MASTER, 500).former("earlier", 500);
    record = record.accept(MASTER, runId(MASTER, 1));
    members(snapshotReplica(REPLICA_2).replicaOf(MASTER));
    assertOnly(Row.UNCHANGED);
    master.replicaOf(CoreAction.Detach.NOBODY).linkDown(-1);
    assertPromotes(Row.DEMOTED, MASTER);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UNREACHABLE", "LOADING"})
  void theRecordedSnapshotShortensNoWait(Absent state) {
    restartWithFixedRoles();
    absent = state;
    members(snapshotReplica(REPLICA_2).id("earlier").offset(500));
    assertOnly(Row.UNDECIDED); // A detached master would wait for only a second.
    assertWaits(DOWN_AFTER + 20_000, Row.DEMOTED);
    assertPromotes(Row.DEMOTED, MASTER);

    members(firstMaster(500));
    changedMillis = 0;
    assertThat(decide().detach()).containsExactly(MASTER);
    assertWaits(1_000, Row.DEMOTED);
  }

  @Test
  void row2aProtectsTheRecordedSnapshotFromAnEarlierMaster() {
    restartWithFixedRoles();
    copies = true;
    members(firstMaster(500));
    assertThat(decide().detach()).containsExactly(MASTER);
    settings = settings.with(MasterOption.PROMOTE_UNCERTAIN, 1);
    assertPromotes(Row.LOST_WITH_COPIES, MASTER, MASTER);
  }

  @Test
  void withoutARecordAnOldDumpDoesNotReplaceAMasterThatIsInUse() {
    record = GroupRecord.NONE;
    TestNode dump = replica(REPLICA_1).id("old").loaded(7).linkDown(-1);
    master = acceptedMaster().loaded(0).uptime(1);
    members(dump);
    assertOnly(Row.RESTARTED);

    master.keys(0);
    assertPromotes(Row.BEHIND, REPLICA_1, REPLICA_1);
    members(dump, replica(REPLICA_2).keys(0).linked());
    assertOnly(Row.RESTARTED);
  }

  private static TestNode newNode(NodeAddress address) {
    return replica(address).replicaOf(CoreAction.Detach.NOBODY).emptied();
  }

  @Test
  void row9KeepsTheChoiceOfAFirstSettleIfEveryMemberAnswersAndIsBlank() {
    record = GroupRecord.NONE;
    master = newNode(MASTER);
    members(newNode(REPLICA_1), newNode(REPLICA_2));
    assertPromotes(Row.DEMOTED, MASTER);

    absent = Absent.UNREACHABLE;
    assertOnly(Row.UNDECIDED);

    absent = Absent.NONE;
    members(newNode(REPLICA_1), newNode(REPLICA_2).keys(7).loaded(7).aof(500));
    assertPromotes(Row.DEMOTED, REPLICA_2);

    members(newNode(REPLICA_1).keys(7)); // It started empty, and was written to as a master.
    assertPromotes(Row.DEMOTED, REPLICA_1);

    master.priority(0);
    members(newNode(REPLICA_1), newNode(REPLICA_2));
    assertPromotes(Row.DEMOTED, REPLICA_1);
  }

  @Test
  void row9DoesNotSplitAReplicaFromAnUnknownMaster() {
    master = replica(MASTER).replicaOf(OUTSIDER).linked();
    members();
    changedMillis = 100 * FAILOVER_TIMEOUT;
    assertOnly(Row.UNDECIDED);

    record = GroupRecord.NONE;
    master = replica(MASTER).replicaOf(OUTSIDER).linkDown(-1);
    assertOnly(Row.UNDECIDED);
  }

  @Test
  void row9DoesNotInterruptAFailoverCommand() {
    master.replicaOf(REPLICA_1).inFailover();
    changedMillis = 100 * FAILOVER_TIMEOUT;
    assertOnly(Row.UNDECIDED);
  }

  @Test
  void row9GivesUnreachableMembersOneSecond() {
    master = aofReplicaOf(REPLICA_2);
    members(replica(REPLICA_1));
    absent = Absent.UNREACHABLE;
    assertWaits(1_000, Row.DEMOTED);
  }

  @Test
  void row9WaitsAsLongAsSentinelWithoutAStartingPoint() {
    master = replica(MASTER).replicaOf(REPLICA_2).restarted().loaded(7);
    members(replica(REPLICA_1));
    absent = Absent.UNREACHABLE;
    assertWaits(DOWN_AFTER + 20_000, Row.DEMOTED);
  }

  /** Lifts the guard by disabling persistence, by a setting, or by disabling a deviation. */
  private void liftGuard(String how) {
    switch (how) {
      case "cache" -> disablePersistence();
      case "promote" -> settings = settings.with(MasterOption.PROMOTE_UNCERTAIN, 1);
      default -> switchOff(how);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"cache", "promote", "emptyMaster"})
  void guardPromotesNoBlankNodeWhileTheMasterIsUnreachable(String lifted) {
    down = true;
    members(replica(REPLICA_1).emptied());
    assertOnly(Row.DOWN);
    liftGuard(lifted);
    assertPromotes(Row.DOWN, REPLICA_1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"cache", "promote", "emptyMaster"})
  void guardAcceptsNoBlankMasterWhileAMemberIsAhead(String lifted) {
    master = emptyMaster(MASTER);
    members(replica(REPLICA_1).priority(0));
    changedMillis = 100 * FAILOVER_TIMEOUT;
    assertThat(decide()).isEqualTo(new Decision(Row.GUARDED, Optional.empty(), List.of(REPLICA_1)));
    liftGuard(lifted);
    assertOnly(Row.RESTARTED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"cache", "promote", "emptyMaster"})
  void guardPromotesNoBlankNodeInRow9WhileAMemberIsAhead(String lifted) {
    master = replica(MASTER).replicaOf(REPLICA_1).emptied();
    members(emptyMaster(REPLICA_1), replica(REPLICA_2).priority(0));
    assertThat(decide()).isEqualTo(new Decision(Row.GUARDED, Optional.empty(), List.of(REPLICA_2)));
    liftGuard(lifted);
    assertPromotes(Row.DEMOTED, REPLICA_1);
  }

  @Test
  void guardAdoptsNoBlankNodeWhileTheMasterIsUnreachable() {
    down = true;
    members(replica(REPLICA_1).keys(0).id("other").promoted());
    assertOnly(Row.DOWN);
    disablePersistence();
    assertPromotes(Row.PROMOTED_ELSEWHERE, REPLICA_1);
  }

  @Test
  void guardStillAppliesAfterTheFailoverTimeout() {
    master = emptyMaster(MASTER);
    changedMillis = FAILOVER_TIMEOUT + 1;
    assertThat(decide().row()).isEqualTo(Row.GUARDED);
    disablePersistence();
    assertOnly(Row.RESTARTED);
  }

  @Test
  void guardLetsAGroupStartIfAllNodesAreBlank() {
    master = emptyMaster(MASTER);
    members(replica(REPLICA_1).emptied(), replica(REPLICA_2).emptied());
    assertOnly(Row.RESTARTED);
  }

  @Test
  void disablingEmptyMasterDisablesRows6And7() {
    switchOff("emptyMaster");
    master = emptyMaster(MASTER);
    assertOnly(Row.RESTARTED);
    master.keys(7).loaded(-1);
    assertOnly(Row.RESTARTED);
  }

  @Test
  void disablingAdoptionDisablesRows1And9() {
    switchOff("adoption");
    master.replicaOf(REPLICA_2).linked();
    members(replica(REPLICA_1), replica(REPLICA_2).promoted());
    assertOnly(Row.UNDECIDED);
    down = true;
    assertPromotes(Row.DOWN, REPLICA_1);
  }

  @Test
  void disablingSyncedOnlyRestoresSentinelsChoiceAndLinkLimit() {
    switchOff("syncedOnly");
    down = true;
    markStale(REPLICA_1);
    members(replica(REPLICA_1).priority(1).offset(5), replica(REPLICA_2));
    assertPromotes(Row.DOWN, REPLICA_1);
    members(replica(REPLICA_1).priority(1).linkDown(31), replica(REPLICA_2));
    assertPromotes(Row.DOWN, REPLICA_2);
  }

  @Test
  void everyPromotionAndAdoptionNeedsAnElectionAndAcceptingNeedsNone() {
    assertThat(Row.values()).filteredOn(Row::accepts).containsExactly(Row.IN_USE, Row.RESTARTED);
    assertThat(Row.values())
        .filteredOn(Row::needsElection)
        .containsExactly(
            Row.PROMOTED_ELSEWHERE,
            Row.LOST_WITH_COPIES,
            Row.DOWN,
            Row.EXITED,
            Row.BEHIND,
            Row.UNPROVEN,
            Row.MOVED,
            Row.DEMOTED);
  }
}
