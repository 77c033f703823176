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
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Startup;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.SyncReplicaReport;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both replicas have acknowledged writes, and the second replica has since failed. */
class SyncReplicaRemovalRuleTest {
  private static final long TWO_POLLS = 21_000;
  private final Script s = Script.with(MasterOption.COPIES, 1);

  @BeforeEach
  void failSecondReplica() {
    List.of(MASTER, REPLICA_1, REPLICA_2).forEach(node -> s.data.put(node, at(500)));
    s.run(1_100);
    for (NodeAddress replica : List.of(REPLICA_1, REPLICA_2)) {
      s.give(new CoreInput.AttachAnswered(peer(PEER_1), GROUP, 0, replica, true));
    }
    s.silent.add(REPLICA_2);
    s.listed = List.of(REPLICA_1);
    s.run(2_000);
  }

  @Test
  void aFailedReplicaCountsUntilAnOperatorResetsTheGroup() {
    s.run(TWO_POLLS);
    assertThat(attached()).containsExactlyInAnyOrder(REPLICA_1, REPLICA_2);
    assertThat(warnings()).singleElement().asString().contains("SENTINEL RESET " + GROUP);

    reset();

    assertThat(attached()).containsExactly(REPLICA_1);
    assertThat(warnings()).isEmpty();
    assertThat(stored()).last().isEqualTo(List.of(REPLICA_1));
  }

  @Test
  void aResetRemovesTheReplicaOnlyOnceAnotherHasCaughtUp() {
    s.data.put(MASTER, at(600));
    reset();
    assertThat(attached()).contains(REPLICA_2);

    s.data.put(MASTER, at(900));
    s.data.put(REPLICA_1, at(600));
    s.run(TWO_POLLS);

    assertThat(attached()).containsExactly(REPLICA_1);
  }

  @Test
  void aResetKeepsTheReplicaIfTheMasterDoesNotAnswer() {
    s.silent.add(MASTER);
    reset();
    s.members(PEER_1, REPLICA_1);
    s.run(TWO_POLLS);
    assertThat(attached()).contains(REPLICA_2);
  }

  @Test
  void aResetKeepsTheReplicaIfTheMasterStillListsIt() {
    s.listed = List.of(REPLICA_1, REPLICA_2);
    s.actions.clear();
    reset();
    assertThat(stored()).isNotEmpty().allMatch(nodes -> nodes.contains(REPLICA_2));
  }

  @Test
  void aPeerThatWasNotResetCausesAWarningButDoesNotRestoreTheReplica() {
    reset();
    peerCounts(0, REPLICA_1, REPLICA_2);
    assertThat(attached()).containsExactly(REPLICA_1);
    assertThat(warnings()).hasSize(1);

    s.hello(PEER_1, 1, MASTER, 1);
    peerCounts(1, REPLICA_1, REPLICA_2);
    assertThat(attached()).as("in a later epoch").containsExactly(REPLICA_1);
  }

  @Test
  void aRemovedReplicaCountsAgainOnceItReplicatesFromTheMaster() {
    reset();
    s.silent.clear();
    s.listed = List.of(REPLICA_1, REPLICA_2);
    s.run(TWO_POLLS);
    assertThat(attached()).contains(REPLICA_2);
  }

  @ParameterizedTest(name = "its elector still counts it: {0}")
  @ValueSource(booleans = {false, true})
  void aLeaderWaitsForARemovedReplicaThatItsElectorStillCounts(boolean counted) {
    reset();
    SyncReplicaScripts.electLeader(s, 1);
    peerCounts(0, counted ? REPLICA_2 : REPLICA_1);
    s.give(SyncReplicaScripts.detached(REPLICA_1, process(REPLICA_1), at(500)));
    s.run(200);
    assertThat(s.all(CoreAction.MakeMaster.class)).hasSize(counted ? 0 : 1);
  }

  private void reset() {
    s.order(new Order.Reset(List.of(GROUP)));
    s.give(new CoreInput.LinkUp(redis(MASTER)));
    s.run(TWO_POLLS);
  }

  private void peerCounts(long epoch, NodeAddress... nodes) {
    SyncReplicaReport news = new SyncReplicaReport(1, epoch, "one", Set.of(nodes), Set.of());
    s.give(new CoreInput.CopiesTold(peer(PEER_1), GROUP, news));
  }

  private Set<NodeAddress> attached() {
    return s.master().copies().attached();
  }

  private List<List<NodeAddress>> stored() {
    return s.all(CoreAction.Persist.class).stream()
        .map(persist -> persist.state().group(GROUP).orElseThrow().attached())
        .toList();
  }

  private List<String> warnings() {
    return s.master().readiness().obstacles().stream()
        .filter(remark -> remark.contains("is not replaced automatically"))
        .toList();
  }

  private static Data at(long offset) {
    return new Data("one", 7, false, offset, "", 0, Startup.UNKNOWN);
  }
}
