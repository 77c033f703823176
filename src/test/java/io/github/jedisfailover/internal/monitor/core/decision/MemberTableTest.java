package io.github.jedisfailover.internal.monitor.core.decision;

import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.TestNode.ID;
import static io.github.jedisfailover.internal.monitor.core.TestNode.OUTSIDER;
import static io.github.jedisfailover.internal.monitor.core.TestNode.acceptedMaster;
import static io.github.jedisfailover.internal.monitor.core.TestNode.aofMaster;
import static io.github.jedisfailover.internal.monitor.core.TestNode.emptyMaster;
import static io.github.jedisfailover.internal.monitor.core.TestNode.replica;
import static io.github.jedisfailover.internal.monitor.core.TestNode.runId;
import static io.github.jedisfailover.internal.monitor.core.TestNode.snapshotMaster;
import static io.github.jedisfailover.internal.monitor.core.message.CoreAction.Detach.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.TestNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberTableTest {
  private static final Set<NodeAddress> MEMBERS = Set.of(MASTER, REPLICA_1, REPLICA_2);

  private static MemberTable row(TestNode node) {
    return row(node, acceptedMaster());
  }

  private static MemberTable row(TestNode node, TestNode master) {
    return MemberTable.decide(node.status(), master.status(), MEMBERS::contains);
  }

  /** A master that started empty and was written to, which alone matches row D. */
  private static TestNode written() {
    return emptyMaster(REPLICA_1).keys(3);
  }

  @Test
  void row0TheMasterUnderAnotherAddress() {
    assertThat(row(written().process(runId(MASTER, 0)))).isEqualTo(MemberTable.SAME_SERVER);
  }

  @Test
  void row0DoesNotMatchHiddenRunIds() {
    assertThat(row(written().process(""), acceptedMaster().process("")))
        .isEqualTo(MemberTable.WRITTEN_BY_OTHERS);
  }

  @Test
  void rowAAReplicaOfTheMasterWithAnyData() {
    assertThat(row(replica(REPLICA_1).linked())).isEqualTo(MemberTable.REPLICA);
    assertThat(row(written().replicaOf(MASTER).listing(OUTSIDER))).isEqualTo(MemberTable.REPLICA);
  }

  @Test
  void rowBANodeWithoutKeys() {
    assertThat(row(emptyMaster(REPLICA_1).listing(OUTSIDER))).isEqualTo(MemberTable.KNOWN);
    assertThat(row(aofMaster(REPLICA_1).keys(-1)))
        .as("unknown is not empty")
        .isEqualTo(MemberTable.PRESUMED_OURS);
  }

  @Test
  void rowBARecordedRunId() {
    assertThat(row(replica(REPLICA_1).id("other").replicaOf(OUTSIDER).linked()))
        .isEqualTo(MemberTable.KNOWN);
  }

  @Test
  void rowBTheRecordedReplicationId() {
    TestNode master = acceptedMaster().id("changed");
    assertThat(row(written().id(ID), master)).isEqualTo(MemberTable.KNOWN);
    assertThat(row(snapshotMaster(REPLICA_1, 5).listing(OUTSIDER), master))
        .isEqualTo(MemberTable.KNOWN);
  }

  @ParameterizedTest
  @CsvSource({"current,''", "earlier,''", "own,current", "own,earlier"})
  void rowBAReplicationIdThatTheMasterShows(String id, String former) {
    TestNode master = acceptedMaster().id("current").former("earlier", 5);
    assertThat(row(written().id(id).former(former, 5), master)).isEqualTo(MemberTable.KNOWN);
  }

  @Test
  void rowCAReplicaOfANonMember() {
    assertThat(row(aofMaster(REPLICA_1).replicaOf(OUTSIDER).linked()))
        .isEqualTo(MemberTable.OTHER_GROUP);
  }

  @Test
  void rowCAMasterWhoseReplicasAreAllNonMembers() {
    assertThat(row(aofMaster(REPLICA_1).listing(OUTSIDER))).isEqualTo(MemberTable.OTHER_GROUP);
    assertThat(row(aofMaster(REPLICA_1).listing(OUTSIDER, REPLICA_2)))
        .isEqualTo(MemberTable.PRESUMED_OURS);
  }

  @Test
  void rowDAMasterThatStartedEmptyAndHasKeys() {
    assertThat(row(written())).isEqualTo(MemberTable.WRITTEN_BY_OTHERS);
  }

  @Test
  void rowEAMasterThatLoadedAFileWithoutAKnownId() {
    assertThat(row(aofMaster(REPLICA_1).keys(1_000_000))).isEqualTo(MemberTable.PRESUMED_OURS);
    assertThat(row(written().loaded(3))).isEqualTo(MemberTable.PRESUMED_OURS);
    assertThat(row(written().loaded(-1))).as("Redis 6.2").isEqualTo(MemberTable.PRESUMED_OURS);
  }

  @Test
  void rowEADetachedNodeOrAReplicaOfAnotherMember() {
    assertThat(row(written().replicaOf(NOBODY).linkDown(-1))).isEqualTo(MemberTable.PRESUMED_OURS);
    assertThat(row(written().replicaOf(REPLICA_2).linked())).isEqualTo(MemberTable.PRESUMED_OURS);
  }

  @Test
  void onlyRowsCAndDAreLeftAloneAndReported() {
    assertThat(MemberTable.values())
        .filteredOn(MemberTable::isForeign)
        .containsExactly(MemberTable.OTHER_GROUP, MemberTable.WRITTEN_BY_OTHERS);
  }
}
