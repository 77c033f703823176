package io.github.jedisfailover.internal.monitor.core.decision;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.TestNode.ID;
import static io.github.jedisfailover.internal.monitor.core.TestNode.OFFSET;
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
import io.github.jedisfailover.internal.monitor.core.decision.MasterTable.Row;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord.Member;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord.Role;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.wire.InfoParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The terms of the decision tables: blank, ahead and in sync. */
class ReplicationStatusTest {
  private static final GroupRecord CACHE = RECORD.withMasterData(ID, false);

  private static boolean isBlank(TestNode node) {
    return node.status().isBlank();
  }

  private static boolean isAhead(TestNode a, TestNode b) {
    return a.status().isAheadOf(b.status());
  }

  @Test
  void withAofOnlyANodeWithoutKeysAndWithAnEmptyFileIsBlank() {
    assertThat(isBlank(emptyMaster(MASTER).aof(0))).isTrue();
    assertThat(isBlank(emptyMaster(MASTER).aof(500))).as("drained queue").isFalse();
    assertThat(isBlank(emptyMaster(MASTER).aof(0).keys(1))).isFalse();
  }

  @Test
  void withoutAofANodeThatLoadedNeitherKeysNorAnIdIsBlank() {
    assertThat(isBlank(emptyMaster(MASTER))).isTrue();
    assertThat(isBlank(emptyMaster(MASTER).keys(5))).as("written after the start").isTrue();
    assertThat(isBlank(emptyMaster(MASTER).loaded(3))).as("keys deleted since").isFalse();
    assertThat(isBlank(emptyMaster(MASTER).former(ID, OFFSET))).as("drained queue").isFalse();
  }

  @Test
  void ifLoadedKeysAreNotReportedThePresenceOfKeysDecides() {
    assertThat(isBlank(emptyMaster(MASTER).loaded(-1))).isTrue();
    assertThat(isBlank(emptyMaster(MASTER).loaded(-1).keys(1))).isFalse();
    assertThat(isBlank(emptyMaster(MASTER).loaded(-1).keys(-1))).as("unknown").isFalse();
  }

  @Test
  void anAcceptedMasterIsNeverBlank() {
    GroupRecord accepted = RECORD.accept(MASTER, runId(MASTER, 1));
    assertThat(emptyMaster(MASTER).status(accepted).isBlank()).isFalse();
  }

  @Test
  void aRestartedReplicaIsBlankUntilItHasSynced() {
    assertThat(isBlank(replica(REPLICA_1).emptied())).isTrue();
    assertThat(isBlank(replica(REPLICA_1).restarted().keys(0))).as("loaded an ID").isFalse();
    assertThat(isBlank(replica(REPLICA_1).restarted().linked())).isFalse();
  }

  @Test
  void aReplicaWithoutKeysIsBlankIfItLostItsPositionOrHasAnotherId() {
    assertThat(isBlank(replica(REPLICA_1).keys(0))).as("drained queue").isFalse();
    assertThat(isBlank(replica(REPLICA_1).keys(0).withoutPosition())).isTrue();
    assertThat(isBlank(replica(REPLICA_1).keys(0).id("other"))).isTrue();
    assertThat(isBlank(replica(REPLICA_1).keys(0).id("other").linkDown(-1)))
        .as("a drained former master that has not synchronized yet")
        .isFalse();
    assertThat(isBlank(replica(REPLICA_1).withoutPosition().id("other"))).as("has keys").isFalse();
  }

  @Test
  void aDrainedReplicaIsNotBlankAfterItsPromotionOrAChangeOfTheId() {
    assertThat(isBlank(replica(REPLICA_1).keys(0).promoted())).isFalse();
    assertThat(isBlank(replica(REPLICA_1).keys(0).id("next").former(ID, OFFSET))).isFalse();
  }

  @Test
  void aNodeThatIsNotBlankIsAheadOfABlankOne() {
    assertThat(isAhead(replica(REPLICA_1), emptyMaster(MASTER))).isTrue();
    assertThat(isAhead(replica(REPLICA_1).keys(0), emptyMaster(MASTER).keys(99))).isTrue();
    assertThat(isAhead(emptyMaster(MASTER), replica(REPLICA_1))).isFalse();
    assertThat(isAhead(replica(REPLICA_1).emptied(), emptyMaster(MASTER))).isFalse();
  }

  @Test
  void underOneIdTheHigherOffsetIsAheadWhateverTheKeyCounts() {
    TestNode drained = replica(REPLICA_1).keys(0).offset(OFFSET + 1);
    assertThat(isAhead(drained, replica(REPLICA_2))).isTrue();
    assertThat(isAhead(replica(REPLICA_2), drained)).isFalse();
    assertThat(isAhead(replica(REPLICA_1).keys(99), replica(REPLICA_2))).isFalse();
  }

  @Test
  void offsetsUnderDifferentOrUnknownIdsAreNotCompared() {
    assertThat(isAhead(replica(REPLICA_1), aofMaster(MASTER))).isFalse();
    assertThat(isAhead(replica(REPLICA_1).id("other").offset(9_000), replica(REPLICA_2))).isFalse();
    assertThat(isAhead(replica(REPLICA_1).id("").offset(9_000), replica(REPLICA_2).id("")))
        .isFalse();
  }

  @Test
  void theRecordedIdIsComparedWithTheIdThatItSucceeds() {
    TestNode earlier = replica(REPLICA_2).id("earlier").offset(500);
    assertThat(isAhead(replica(REPLICA_1).former("earlier", 500), earlier)).isTrue();
    assertThat(isAhead(replica(REPLICA_1).former("earlier", 500).offset(500), earlier)).isFalse();
    assertThat(isAhead(replica(REPLICA_1).id("other").former("earlier", 500), earlier)).isFalse();
  }

  /** Keys that expire during loading raise the offset of the restarted master. */
  @Test
  void aRestartedMasterCountsWithTheOffsetOfItsSnapshot() {
    assertThat(isAhead(replica(REPLICA_1), snapshotMaster(MASTER, OFFSET - 1).offset(9_000)))
        .isTrue();
    assertThat(isAhead(replica(REPLICA_1), snapshotMaster(MASTER, OFFSET))).isFalse();
    assertThat(isAhead(snapshotMaster(MASTER, OFFSET).offset(9_000), replica(REPLICA_1))).isFalse();
    assertThat(isAhead(snapshotMaster(MASTER, OFFSET + 1), replica(REPLICA_1))).isTrue();
  }

  @Test
  void aNodeIsNeverAheadOfTheMasterThatItSyncedFrom() {
    TestNode synced = replica(REPLICA_1).id("new").offset(9_000);
    assertThat(isAhead(synced, emptyMaster(MASTER).id("new").keys(7))).isFalse();
    assertThat(isAhead(replica(REPLICA_1).offset(9_000), acceptedMaster())).isFalse();
  }

  @Test
  void aLoadedSnapshotIsAheadOnlyInADurableGroup() {
    TestNode fromFile = replica(REPLICA_1).restarted().loaded(7);
    ReplicationStatus master = emptyMaster(MASTER).status(CACHE);
    assertThat(isAhead(fromFile, emptyMaster(MASTER))).isTrue();
    assertThat(fromFile.status(CACHE).isAheadOf(master)).isFalse();
    assertThat(aofMaster(REPLICA_1).status(CACHE).isAheadOf(master)).as("has its own AOF").isTrue();
    assertThat(replica(REPLICA_1).status(CACHE).isAheadOf(master)).isTrue();
  }

  @ParameterizedTest(name = "link down {0} s, master gone {1} ms, master offset {2}: {3}")
  @CsvSource({
    "0,0,0,true",
    "2,0,0,true",
    "3,0,0,false",
    "3,999,0,false",
    "3,1000,0,true",
    "-1,5000,0,false",
    "0,0,1000,true",
    "0,0,1001,false"
  })
  void inSyncNeedsARecentLinkAndTheMastersOffset(
      long linkDown, long gone, long offset, boolean expected) {
    assertThat(replica(REPLICA_1).linkDown(linkDown).status().isInSync(gone, offset))
        .isEqualTo(expected);
  }

  @Test
  void inSyncNeedsAReplicaWithTheRecordedIdThatIsNotBlank() {
    assertThat(replica(REPLICA_1).keys(0).status().isInSync(0, 0)).isTrue();
    assertThat(replica(REPLICA_1).keys(0).withoutPosition().status().isInSync(0, 0)).isFalse();
    assertThat(replica(REPLICA_1).id("other").status().isInSync(0, 0)).isFalse();
    assertThat(acceptedMaster().status().isInSync(0, 0)).isFalse();
  }

  /**
   * Each pair of files holds the INFO of a restarted master and of a replica that was in sync and
   * was detached just before. Only the snapshot of {@code rdb-killed} lacks writes.
   */
  @ParameterizedTest(name = "Redis {0}, {1}: {4}")
  @CsvSource({
    "6.2,none,true,true,BEHIND", "7.0,none,true,true,BEHIND",
    "6.2,rdb-clean,false,false,UNPROVEN", "7.0,rdb-clean,false,false,RESTARTED",
    "6.2,rdb-killed,false,false,UNPROVEN", "7.0,rdb-killed,false,true,BEHIND",
    "6.2,rdb-drained,true,true,BEHIND", "7.0,rdb-drained,false,false,RESTARTED",
    "6.2,aof-drained,false,false,RESTARTED", "7.0,aof-drained,false,false,RESTARTED",
    "6.2,aof-lost,true,true,BEHIND", "7.0,aof-lost,true,true,BEHIND"
  })
  void interpretsTheInfoOfRealServers(
      String version, String restart, boolean blank, boolean behind, Row row) throws IOException {
    InfoReport masterInfo = captured(version, restart + "-master");
    InfoReport replicaInfo = captured(version, restart + "-replica");
    GroupRecord record =
        new GroupRecord(
            "previous",
            replicaInfo.data().history(),
            !restart.equals("none"),
            Map.of(REPLICA_1, new Member(replicaInfo.runId(), Role.REPLICA, false)));
    ReplicationStatus master = new ReplicationStatus(MASTER, masterInfo, null, true, true, record);
    ReplicationStatus replica =
        new ReplicationStatus(
            REPLICA_1, replicaInfo, replicaInfo.masterAddress(), true, true, record);
    MasterTable table =
        new MasterTable(
            record,
            new MasterSettings(GROUP, 2),
            Departures.ALL,
            false,
            false,
            master,
            new MasterTable.Reachability(
                true, false, false, false, true, false, true, false, 0, 0, 0, 0),
            List.of(replica),
            Absent.NONE);

    assertThat(master.isBlank()).isEqualTo(blank);
    assertThat(replica.isBlank()).isFalse();
    assertThat(replica.isAheadOf(master)).isEqualTo(behind);
    assertThat(master.isAheadOf(replica)).isFalse();
    assertThat(replica.isInSync(0, replicaInfo.offset())).isTrue();
    assertThat(table.decide().row()).isEqualTo(row);
  }

  private static InfoReport captured(String version, String name) throws IOException {
    String file = "restart-" + version + "/" + name + ".txt";
    try (InputStream in = ReplicationStatusTest.class.getResourceAsStream(file)) {
      return InfoParser.parse(
          new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\n", "\r\n"));
    }
  }
}
