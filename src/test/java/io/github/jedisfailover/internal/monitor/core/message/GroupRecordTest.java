package io.github.jedisfailover.internal.monitor.core.message;

import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.TestNode.ID;
import static io.github.jedisfailover.internal.monitor.core.TestNode.RECORD;
import static io.github.jedisfailover.internal.monitor.core.TestNode.runId;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.github.jedisfailover.internal.monitor.core.message.GroupRecord.Member;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord.Role;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GroupRecordTest {
  private static Member former(NodeAddress node) {
    return new Member(runId(node, 0), Role.FORMER, false);
  }

  @Test
  void anEmptyRecordAcceptsNoProcessAndAssumesPersistence() {
    assertThat(GroupRecord.NONE.accepts("")).isFalse();
    assertThat(GroupRecord.NONE.durable()).isTrue();
  }

  @Test
  void acceptingAProcessMakesTheReplicasFormerMembers() {
    GroupRecord before =
        RECORD
            .with(MASTER, new Member("next", Role.RESTARTED, false))
            .with(REPLICA_2, new Member("lagging", Role.REPLICA, true))
            .withMasterData(ID, false);

    GroupRecord after = before.accept(MASTER, "next");

    assertThat(after)
        .isEqualTo(
            new GroupRecord(
                "next",
                ID,
                false,
                Map.of(
                    REPLICA_1,
                    former(REPLICA_1),
                    REPLICA_2,
                    new Member("lagging", Role.FORMER, true))));
    assertThat(after.accepts(runId(MASTER, 0))).isFalse();
  }

  @Test
  void aReplacedMasterStaysAMember() {
    GroupRecord after = RECORD.replaceMaster(MASTER, REPLICA_1, runId(REPLICA_1, 0));
    assertThat(after.accepts(runId(REPLICA_1, 0))).isTrue();
    assertThat(after.members())
        .containsOnly(entry(MASTER, former(MASTER)), entry(REPLICA_2, former(REPLICA_2)));
  }

  @Test
  void aReplacedMasterKeepsTheProcessThatWasRecordedAfterItsRestart() {
    Member restarted = new Member("next", Role.RESTARTED, false);
    assertThat(RECORD.with(MASTER, restarted).replaceMaster(MASTER, REPLICA_1, "").members())
        .containsEntry(MASTER, restarted);
  }

  @Test
  void aReplacedMasterWithAnUnknownRunIdIsNotRecorded() {
    assertThat(GroupRecord.NONE.replaceMaster(MASTER, REPLICA_1, "x").members()).isEmpty();
  }

  @Test
  void anAddressHasAtMostOneProcess() {
    GroupRecord after = RECORD.with(REPLICA_1, new Member("next", Role.REPLICA, false));
    assertThat(after.member(runId(REPLICA_1, 0))).isEmpty();
    assertThat(after.has("next", Role.REPLICA)).isTrue();
    assertThat(after.has("next", Role.FORMER)).isFalse();
    assertThat(after.without(List.of(REPLICA_1)).members()).containsOnlyKeys(REPLICA_2);
  }

  /** Callers compare by identity to decide whether the record must be stored. */
  @Test
  void aTransitionThatChangesNothingReturnsTheSameRecord() {
    assertThat(RECORD.withMasterData(ID, true)).isSameAs(RECORD);
    assertThat(RECORD.with(REPLICA_1, new Member(runId(REPLICA_1, 0), Role.REPLICA, false)))
        .isSameAs(RECORD);
    assertThat(RECORD.withMasterData("next", true).replicationId()).isEqualTo("next");
    assertThat(RECORD.withMasterData(ID, false).durable()).isFalse();
  }

  @Test
  void adoptingAPeersRecordKeepsTheMembersThatThePeerDoesNotKnow() {
    Member theirs = new Member("theirs", Role.REPLICA, false);
    assertThat(
            RECORD.adopt(MASTER, new GroupRecord("next", "id", false, Map.of(REPLICA_1, theirs))))
        .isEqualTo(
            new GroupRecord(
                "next", "id", false, Map.of(REPLICA_1, theirs, REPLICA_2, former(REPLICA_2))));
  }

  @Test
  void adoptingOnlyARunIdKeepsTheReplicationIdAndDurability() {
    GroupRecord after =
        RECORD.withMasterData(ID, false).adopt(MASTER, new GroupRecord("next", "", true, Map.of()));
    assertThat(after.runId()).isEqualTo("next");
    assertThat(after.replicationId()).isEqualTo(ID);
    assertThat(after.durable()).isFalse();
  }
}
