package io.github.jedisfailover.internal.monitor.core.durability;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.Script.peer;
import static io.github.jedisfailover.internal.monitor.core.Script.redis;
import static io.github.jedisfailover.internal.monitor.core.SyncReplicaScripts.process;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.Script;
import io.github.jedisfailover.internal.monitor.core.SyncReplicaScripts;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Startup;
import io.github.jedisfailover.internal.monitor.core.message.SyncReplicaReport;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which replicas count when a leader collects their offsets before a promotion. */
class QuorumPromotionRuleTest {
  private final Script s = Script.with(MasterOption.COPIES, 1);

  @BeforeEach
  void failMasterAndElectThisVoter() {
    SyncReplicaScripts.electLeader(s, 1);
    Set<String> level = Set.of(process(MASTER), process(REPLICA_1), process(REPLICA_2));
    s.give(
        new CoreInput.CopiesTold(
            peer(PEER_1),
            GROUP,
            new SyncReplicaReport(1, 0, "one", Set.of(REPLICA_1, REPLICA_2), level)));
    answers(REPLICA_1, process(REPLICA_1), 500);
  }

  @Test
  void promotesTheHighestOffsetOnceEnoughReplicasHaveAnswered() {
    assertThat(promoted()).isEmpty();
    answers(REPLICA_2, process(REPLICA_2), 900);
    assertThat(promoted()).containsExactly(REPLICA_2);
  }

  @ParameterizedTest(name = "priority {0} and offset {1}")
  @CsvSource({"0, 500, false", "10, 500, true", "200, 500, false", "0, 501, true"})
  void thePriorityBreaksATieAndZeroIsTheWorst(int priority, long offset, boolean wins) {
    Data data = new Data("one", 7, false, offset, "", 0, Startup.UNKNOWN);
    s.give(SyncReplicaScripts.detached(REPLICA_2, process(REPLICA_2), data, priority));
    s.run(100);

    assertThat(promoted()).containsExactly(wins ? REPLICA_2 : REPLICA_1);
  }

  @ParameterizedTest
  @CsvSource({"500, true", "499, false"})
  void anIntactReplicaWinsOnlyATie(long offset, boolean wins) {
    s.signs = node -> new InfoReport.Signs(List.of(), 0, node.equals(REPLICA_1) ? 1 : 0);
    s.info(REPLICA_1);
    s.signs = node -> new InfoReport.Signs(List.of(), 0, node.equals(REPLICA_1) ? 2 : 0);
    s.info(REPLICA_1);
    answers(REPLICA_2, process(REPLICA_2), offset);
    assertThat(promoted()).containsExactly(wins ? REPLICA_2 : REPLICA_1);
  }

  /** A lagging replica adopts a master's new replication ID at its own offset. */
  @Test
  void aHigherOffsetUnderAnEarlierReplicationIdMayHoldAcknowledgedWrites() {
    Data lagging = new Data("one", 7, false, 500, "earlier", 500, Startup.UNKNOWN);
    s.give(SyncReplicaScripts.detached(REPLICA_1, process(REPLICA_1), lagging));
    Data ahead = new Data("earlier", 7, false, 900, "", 0, Startup.UNKNOWN);
    s.give(SyncReplicaScripts.detached(REPLICA_2, process(REPLICA_2), ahead));
    s.run(100);

    assertThat(promoted()).doesNotContain(REPLICA_1);
  }

  /** The new process may have lost writes that the previous process acknowledged. */
  @Test
  void aRestartedReplicaDoesNotCount() {
    answers(REPLICA_2, "started-anew", 100);
    assertThat(promoted()).isEmpty();
  }

  /** Earlier leaders promoted the replica twice, and its INFO shows only the last promotion. */
  @Test
  void aReplicaWithUnknownReplicationIdsThatMayBeAheadDoesNotCount() {
    answers(REPLICA_2, process(REPLICA_2), continuing("two", "three", 900));
    assertThat(promoted()).isEmpty();
  }

  @Test
  void aReplicaThatWasObservedBetweenTwoPromotionsCanBePromoted() {
    s.data.put(REPLICA_2, continuing("one", "two", 900));
    s.info(REPLICA_2);
    answers(REPLICA_2, process(REPLICA_2), continuing("two", "three", 900));
    assertThat(promoted()).containsExactly(REPLICA_2);
  }

  @Test
  void writesAfterAReplicaDivergedFromTheMasterDoNotCount() {
    s.data.put(REPLICA_2, continuing("one", "two", 400));
    s.info(REPLICA_2);
    answers(REPLICA_2, process(REPLICA_2), continuing("two", "three", 900));
    assertThat(promoted()).containsExactly(REPLICA_1);
  }

  @Test
  void aReplicaWithTheMastersPreviousReplicationIdCounts() {
    answers(
        REPLICA_1,
        process(REPLICA_1),
        new Data("one", 7, false, 500, "zero", 400, Startup.UNKNOWN));
    answers(REPLICA_2, process(REPLICA_2), new Data("zero", 7, false, 400, "", 0, Startup.UNKNOWN));
    assertThat(promoted()).containsExactly(REPLICA_1);
  }

  @ParameterizedTest(name = "the master's previous ID: {0}")
  @ValueSource(strings = {"", "zero"})
  void aReplicaThatHasReplicatedFromAnotherServerDoesNotCount(String previous) {
    answers(
        REPLICA_1,
        process(REPLICA_1),
        new Data("one", 7, false, 500, previous, 0, Startup.UNKNOWN));
    answers(
        REPLICA_2, process(REPLICA_2), new Data("foreign", 7, false, 400, "", 0, Startup.UNKNOWN));

    assertThat(promoted()).isEmpty();
  }

  @ParameterizedTest(name = "restarts: {0}, history: {1}")
  @CsvSource({"0, one, true", "1, one, false", "0, another, false"})
  void aDetachedMasterIsPromotedOnlyWithTheSameProcessAndReplicationId(
      int restarts, String history, boolean leads) {
    s.reportMaster.remove(MASTER);
    s.strays.put(MASTER, CoreAction.Detach.NOBODY);
    s.restarts.put(MASTER, restarts);
    s.data.put(MASTER, new Data(history, 7, false, 900, "", 0, Startup.UNKNOWN));
    s.give(new CoreInput.LinkUp(redis(MASTER)));
    s.info(MASTER);
    s.run(500);
    assertThat(promoted().contains(MASTER)).isEqualTo(leads);
  }

  @Test
  void aLeaderDoesNotRedirectTheReplicaThatItHasJustPromoted() {
    answers(REPLICA_2, process(REPLICA_2), 900);
    s.silent.remove(MASTER);
    s.restarts.put(MASTER, 1);
    s.give(new CoreInput.LinkUp(redis(MASTER)));
    assertThat(s.all(CoreAction.Follow.class))
        .extracting(CoreAction.Follow::target)
        .containsExactly(redis(REPLICA_1));
  }

  private static Data continuing(String former, String history, long offset) {
    return new Data(history, 7, false, offset, former, offset, Startup.UNKNOWN);
  }

  private void answers(NodeAddress node, String runId, long offset) {
    answers(node, runId, new Data("one", 7, false, offset, "", 0, Startup.UNKNOWN));
  }

  private void answers(NodeAddress node, String runId, Data data) {
    s.give(SyncReplicaScripts.detached(node, runId, data));
    s.run(100);
  }

  private List<NodeAddress> promoted() {
    return s.all(CoreAction.MakeMaster.class).stream().map(a -> a.target().address()).toList();
  }
}
