package io.github.jedisfailover.internal.monitor.core;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.Script.peer;
import static io.github.jedisfailover.internal.monitor.core.TestGroup.SYNCED;
import static io.github.jedisfailover.internal.monitor.core.TestNode.ID;
import static io.github.jedisfailover.internal.monitor.core.TestNode.runId;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import io.github.jedisfailover.internal.monitor.core.message.SyncReplicaReport;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * A voter restarts with {@code copies} 2, with which one of two replicas suffices for a failover.
 */
class RaisedCopiesTest {
  private static final long MINUTE = 60_000;
  private static final Set<NodeAddress> REPLICAS = Set.of(REPLICA_1, REPLICA_2);

  private TestGroup group;
  private int peerCopies;

  @Test
  void aGroupThatBeganWithTwoCopiesReliesOnThemAtOnce() {
    startWith(2);
    startWith(2);
    assertThat(promotedIfOnlyTheSecondReplicaSurvives()).containsExactly(REPLICA_2);
  }

  @Test
  void theNewValueAppliesOnceBothReplicasHaveTheEarlierWrites() {
    startWith(1);
    startWith(2);
    run(MINUTE);
    startWith(2);
    assertThat(promotedIfOnlyTheSecondReplicaSurvives()).containsExactly(REPLICA_2);
  }

  @Test
  void aReplicaThatLacksEarlierWritesIsNotPromoted() {
    startWith(1);
    startWith(2);
    Data later = new Data(ID, 8, false, SYNCED.offset() + 50, "", 0, SYNCED.startup());
    group.script.data.putAll(Map.of(MASTER, later, REPLICA_1, later));
    run(MINUTE);
    assertThat(promotedIfOnlyTheSecondReplicaSurvives()).isEmpty();
  }

  @Test
  void theOldValueAppliesWhileAnotherMonitorHasIt() {
    startWith(1);
    startWith(2);
    peerCopies = 1;
    run(MINUTE);
    assertThat(promotedIfOnlyTheSecondReplicaSurvives()).isEmpty();
  }

  @Test
  void aLowerValueInBetweenIsRememberedAcrossRestarts() {
    List.of(2, 1, 2, 2).forEach(this::startWith);
    assertThat(promotedIfOnlyTheSecondReplicaSurvives()).isEmpty();
  }

  @Test
  void aMonitorWithoutStateLearnsTheOldValueFromAnother() {
    startWith(2);
    peerCopies = 1;
    run(500);
    peerCopies = 2;
    assertThat(promotedIfOnlyTheSecondReplicaSurvives()).isEmpty();
  }

  @Test
  void otherMonitorsLearnOfCaughtUpReplicasOnlyOnceTheNewValueApplies() {
    startWith(1);
    startWith(2);
    assertThat(reportedAsCaughtUp()).isEmpty();
    run(MINUTE);
    assertThat(reportedAsCaughtUp()).hasSize(2);
  }

  private Set<String> reportedAsCaughtUp() {
    return group.script.core.view(group.script.now).master(GROUP).orElseThrow().copies().caughtUp();
  }

  private void startWith(int copies) {
    peerCopies = copies;
    group =
        new TestGroup(
            TestGroup.SETTINGS.with(MasterOption.COPIES, copies),
            group == null ? TestGroup.NO_STATE : group.stored(),
            true,
            Departures.ALL);
    group.watch(TestGroup.NODES, Map.of());
    run(3_000);
  }

  private void run(long millis) {
    for (long left = millis; left > 0; left -= 500) {
      group.runConfirmed(500, 0, MASTER);
      reportPeerCopies();
      for (NodeAddress replica : REPLICAS) {
        group.script.give(new CoreInput.AttachAnswered(peer(PEER_1), GROUP, 0, replica, true));
      }
    }
  }

  private void reportPeerCopies() {
    SyncReplicaReport report = new SyncReplicaReport(peerCopies, 0, ID, REPLICAS, Set.of());
    group.script.give(new CoreInput.CopiesTold(peer(PEER_1), GROUP, report));
  }

  private List<NodeAddress> promotedIfOnlyTheSecondReplicaSurvives() {
    group.disconnect(REPLICA_1);
    group.loseMaster();
    group.elect(1);
    reportPeerCopies();
    group.script.give(SyncReplicaScripts.detached(REPLICA_2, runId(REPLICA_2, 0), SYNCED));
    group.run(200);
    return group.promoted();
  }
}
