package io.github.jedisfailover.internal.monitor.core.decision;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.TestNode.OFFSET;
import static io.github.jedisfailover.internal.monitor.core.TestNode.RECORD;
import static io.github.jedisfailover.internal.monitor.core.TestNode.acceptedMaster;
import static io.github.jedisfailover.internal.monitor.core.TestNode.aofMaster;
import static io.github.jedisfailover.internal.monitor.core.TestNode.emptyMaster;
import static io.github.jedisfailover.internal.monitor.core.TestNode.replica;
import static io.github.jedisfailover.internal.monitor.core.TestNode.snapshotMaster;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.TestNode;
import io.github.jedisfailover.internal.monitor.core.decision.MasterTable.Absent;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** By default the first replica has survived, and the other nodes have restarted. */
class RecoveryTableTest {
  private static final long LONG_AGO = 60_000;

  private TestNode master = aofMaster(MASTER);
  private TestNode first = replica(REPLICA_1);
  private TestNode second = replica(REPLICA_2).emptied();
  private boolean firstSurvives = true;
  private boolean replicaRestarted = true;
  private long masterOffset = OFFSET;
  private Absent absent = Absent.NONE;

  private Optional<NodeAddress> choose() {
    MasterTable table =
        new MasterTable(
            RECORD,
            new MasterSettings(GROUP, 2, 3_000, 10_000, 1),
            Departures.ALL,
            true,
            false,
            master.status(),
            new MasterTable.Reachability(
                true, false, false, false, true, false, true, true, 0, 0, LONG_AGO, 0),
            List.of(first.status(), second.status()),
            absent);
    ReplicationStatus survivor = firstSurvives ? first.status() : null;
    return new RecoveryTable(table, survivor, replicaRestarted, masterOffset)
        .choose()
        .map(ReplicationStatus::address);
  }

  @Test
  void theSurvivorYieldsToAnAppendOnlyFileOnlyIfItWasBehind() {
    assertThat(choose()).contains(REPLICA_1);
    masterOffset = OFFSET + 1;
    assertThat(choose()).contains(MASTER);
  }

  /** The master's file may lack the last second, which the survivor has acknowledged. */
  @Test
  void theSurvivorIsChosenHoweverFarItWasBehindIfOnlyTheMasterHasRestarted() {
    masterOffset = 2 * OFFSET;
    replicaRestarted = false;
    assertThat(choose()).contains(REPLICA_1);
  }

  @Test
  void aSurvivorThatWasBehindYieldsOnlyToASnapshotThatIsAhead() {
    masterOffset = 2 * OFFSET;
    master = snapshotMaster(MASTER, OFFSET - 1);
    assertThat(choose()).contains(REPLICA_1);
    master = emptyMaster(MASTER).keys(7).loaded(7);
    assertThat(choose()).contains(REPLICA_1);
    master = snapshotMaster(MASTER, OFFSET + 1);
    assertThat(choose()).contains(MASTER);
  }

  @Test
  void aReplicaWithPriorityZeroIsPreferredToAnEmptyMaster() {
    master = emptyMaster(MASTER);
    firstSurvives = false;
    first.restarted().loaded(7).priority(0);
    assertThat(choose()).contains(REPLICA_1);
    first.rejectingCommands();
    assertThat(choose()).isEmpty();
  }

  @Test
  void anEmptyMasterIsChosenOnlyIfEveryMemberAnswersAndIsEmpty() {
    master = emptyMaster(MASTER);
    firstSurvives = false;
    first.emptied();
    assertThat(choose()).contains(MASTER);
    absent = Absent.UNREACHABLE;
    assertThat(choose()).isEmpty();
  }

  @Test
  void nothingIsChosenWhileTheMasterLoadsOrMayAcceptWrites() {
    master.loading();
    assertThat(choose()).isEmpty();
    master = acceptedMaster();
    assertThat(choose()).isEmpty();
  }
}
