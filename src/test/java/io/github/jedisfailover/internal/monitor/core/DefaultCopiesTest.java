package io.github.jedisfailover.internal.monitor.core;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_2;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.Script.peer;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.message.SyncReplicaReport;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.WritePromise;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A voter applies the default {@code copies} while clients request it. */
class DefaultCopiesTest {
  private static final NodeAddress REPLICA_3 = new NodeAddress("10.0.0.4", 7000);
  private static final NodeAddress REPLICA_4 = new NodeAddress("10.0.0.5", 7000);
  private static final WritePromise ONE = new WritePromise(1, "");

  private TestGroup group = TestGroup.running();
  private List<NodeAddress> peersWithoutCopies = List.of();

  @Test
  void theDefaultEndsAMinuteAfterTheLastRequest() {
    run(3_000, false);
    assertThat(promise()).isEqualTo(WritePromise.NONE);
    run(90_000, true);
    assertThat(promise()).isEqualTo(ONE);
    run(55_000, false);
    assertThat(promise()).isEqualTo(ONE);
    run(10_000, false);
    assertThat(promise()).isEqualTo(WritePromise.NONE);

    group = group.restartMonitor();
    group.watch();
    assertThat(promise()).isEqualTo(WritePromise.NONE);
  }

  @Test
  void theDefaultOutlastsAnOutageOfTheMaster() {
    run(3_000, true);
    group.loseMaster();
    run(90_000, false);
    assertThat(promise()).isEqualTo(ONE);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void anExplicitValueStays(int copies) {
    group =
        TestGroup.running(
            TestGroup.SETTINGS
                .with(MasterOption.COPIES, copies)
                .with(MasterOption.COPIES_CHOSEN, 1),
            Departures.ALL);
    run(3_000, true);
    assertThat(promise().copies()).isEqualTo(copies);
    run(90_000, false);
    assertThat(promise().copies()).isEqualTo(copies);
  }

  @Test
  void twoNodesGetNoneEvenIfAFormerAddressIsStillKnown() {
    loseReplica(REPLICA_2);
    run(15_000, false);
    run(15_000, true);
    assertThat(promise()).isEqualTo(WritePromise.NONE);
  }

  @Test
  void aGroupOfThreeKeepsTheDefaultAndStopsWaitingForAFailedReplica() {
    run(3_000, true);
    assertThat(attached()).containsExactlyInAnyOrder(REPLICA_1, REPLICA_2);
    loseReplica(REPLICA_2);
    run(25_000, true);
    assertThat(promise()).isEqualTo(ONE);
    assertThat(attached()).containsExactly(REPLICA_1);

    group = group.restartMonitor();
    group.watch();
    assertThat(attached()).containsExactly(REPLICA_1);
  }

  @Test
  void theValueFollowsTheReplicas() {
    run(3_000, true);
    group.script.listed = List.of(REPLICA_1, REPLICA_2, REPLICA_3, REPLICA_4);
    group.script.listed.forEach(node -> group.script.data.put(node, TestGroup.SYNCED));
    run(25_000, true);
    assertThat(promise()).isEqualTo(new WritePromise(2, ""));
    loseReplica(REPLICA_3);
    loseReplica(REPLICA_4);
    run(25_000, true);
    assertThat(promise()).isEqualTo(ONE);
  }

  /** A standalone monitor stores the replicas that have caught up, but not the attached ones. */
  @Test
  void aRestartedVoterContinuesWithoutARequest() {
    run(3_000, true);
    PersistentState stored =
        group.stored().withGroups(List.of(group.storedGroup().withAttached(List.of())));
    group = new TestGroup(TestGroup.SETTINGS, stored, true, Departures.ALL);
    group.watch();
    assertThat(promise()).isEqualTo(ONE);
    assertThat(attached()).containsExactlyInAnyOrder(REPLICA_1, REPLICA_2);
  }

  @Test
  void aFirstRequestWhileTheMasterIsDownDoesNotBlockTheFailover() {
    group.loseMaster();
    group.script.order(new Order.RequestCopies(GROUP));
    group.elect(1);
    assertThat(group.promoted()).hasSize(1);
  }

  @Test
  void aVoterThatStartsWhileTheMasterIsDownJoinsTheOthers() {
    group.loseMaster();
    group.script.order(new Order.RequestCopies(GROUP));
    SyncReplicaReport report = new SyncReplicaReport(1, 0, "", Set.of(REPLICA_1), Set.of("run"));
    group.script.give(new CoreInput.CopiesTold(peer(PEER_1), GROUP, report));
    group.run(200);
    assertThat(promise()).isEqualTo(ONE);
  }

  @Test
  void aMajorityThatNeedsAnOlderVoterFailsOverBySentinelsRules() {
    run(3_000, true);
    peersWithoutCopies = List.of(PEER_1);
    run(3_000, true);
    assertThat(promise()).as("two of three voters").isEqualTo(ONE);

    peersWithoutCopies = List.of(PEER_1, PEER_2);
    run(1_000, true);
    assertThat(promise().holds()).isFalse();
    assertThat(group.script.master().readiness().limits()).isEmpty();

    peersWithoutCopies = List.of(PEER_1);
    run(1_000, true);
    group.script.silent.add(PEER_2);
    group.script.give(new CoreInput.LinkDown(peer(PEER_2), "reset"));
    group.loseMaster();
    group.elect(1);
    assertThat(group.promoted()).hasSize(1);
  }

  /** The voter had applied the default while the older voter was restarting. */
  @Test
  void aLeaderThatLearnsOfAnOlderVoterDuringItsFailoverPromotesAReplica() {
    run(1_000, true);
    group.script.silent.add(PEER_2);
    group.script.give(new CoreInput.LinkDown(peer(PEER_2), "reset"));
    group.loseMaster();
    group.elect(1);
    for (NodeAddress replica : List.of(REPLICA_1, REPLICA_2)) {
      group.script.strays.put(replica, CoreAction.Detach.NOBODY);
    }
    group.run(1_000);
    group.script.give(new CoreInput.CopiesTold(peer(PEER_1), GROUP, SyncReplicaReport.NONE));
    group.run(2_000);
    assertThat(group.promoted()).isNotEmpty();
  }

  private void loseReplica(NodeAddress replica) {
    group.disconnect(replica);
    group.script.listed = group.script.listed.stream().filter(a -> !a.equals(replica)).toList();
  }

  private WritePromise promise() {
    return group.script.master().promise();
  }

  private Set<NodeAddress> attached() {
    return group.script.master().copies().attached();
  }

  private void run(long millis, boolean requesting) {
    for (long left = millis; left > 0; left -= 500) {
      if (requesting) {
        group.script.order(new Order.RequestCopies(GROUP));
      }
      group.runConfirmed(500, 0, MASTER);
      for (NodeAddress voter : List.of(PEER_1, PEER_2)) {
        int copies = peersWithoutCopies.contains(voter) ? 0 : promise().copies();
        SyncReplicaReport report = new SyncReplicaReport(copies, 0, "", Set.of(), Set.of());
        group.script.give(new CoreInput.CopiesTold(peer(voter), GROUP, report));
      }
      for (NodeAddress replica : group.script.listed) {
        group.script.give(new CoreInput.AttachAnswered(peer(PEER_2), GROUP, 0, replica, true));
      }
    }
  }
}
