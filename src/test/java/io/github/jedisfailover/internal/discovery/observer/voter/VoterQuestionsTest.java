package io.github.jedisfailover.internal.discovery.observer.voter;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class VoterQuestionsTest {
  private static final List<String> ADDRESS = List.of("10.0.0.1", "6379");

  private static VoterAnswer answer(String... more) {
    List<String> master = new ArrayList<>(List.of("ip", "10.0.0.1", "port", "6379"));
    master.addAll(List.of("flags", "master", "config-epoch", "3"));
    master.addAll(List.of(more));
    return VoterQuestions.answer(List.of(ADDRESS, master, List.of(), ADDRESS)).orElseThrow();
  }

  @Test
  void aSentinelLetsClientsUseAnyProcess() {
    VoterAnswer said = answer();
    assertThat(said.process()).isEqualTo(MasterProcess.ANY);
    assertThat(said.configEpoch()).isEqualTo(3);
  }

  @Test
  void parsesTheUsableRunId() {
    assertThat(answer("usable-runid", "abc").process()).isEqualTo(MasterProcess.of("abc"));
  }

  private static VoterAnswer.Replica replica(String... more) {
    List<String> replica = new ArrayList<>(List.of("ip", "10.0.0.2", "port", "6379"));
    replica.addAll(List.of("flags", "slave", "master-host", "10.0.0.9", "master-port", "6379"));
    replica.addAll(List.of("master-link-status", "err"));
    replica.addAll(List.of(more));
    List<String> master = List.of("ip", "10.0.0.1", "port", "6379", "flags", "master");
    return VoterQuestions.answer(List.of(ADDRESS, master, List.of(replica), ADDRESS))
        .orElseThrow()
        .replicas()
        .get(0);
  }

  /** The replica is being moved from the old master to the new master. */
  @Test
  void servesReadsOverridesAReplicasLinkStatus() {
    assertThat(replica("serves-reads", "1").linkUp()).isTrue();
    assertThat(replica("serves-reads", "1").of()).isEqualTo(new NodeAddress("10.0.0.1", 6379));
    assertThat(replica("serves-reads", "0").linkUp()).isFalse();
    assertThat(replica().linkUp()).as("a Sentinel's word").isFalse();
  }

  @Test
  void anEmptyUsableRunIdWithholdsTheMaster() {
    assertThat(answer("usable-runid", "").process()).isEqualTo(MasterProcess.HELD);
  }

  private static List<String> limits(String flags, String role) {
    List<String> master = List.of("ip", "10.0.0.1", "port", "6379", "flags", "master");
    List<String> other =
        List.of("ip", "10.0.0.2", "port", "6379", "flags", flags, "role-reported", role);
    return VoterQuestions.answer(List.of(ADDRESS, master, List.of(other), ADDRESS))
        .orElseThrow()
        .outlook()
        .limits();
  }

  @Test
  void findsASecondMasterAmongASentinelsReplicas() {
    assertThat(limits("slave", "master"))
        .singleElement()
        .asString()
        .contains("10.0.0.2:6379 is a second master", "REPLICAOF 10.0.0.1 6379");
    assertThat(limits("slave", "slave")).isEmpty();
    assertThat(limits("s_down,slave", "master")).as("the failed master").isEmpty();
  }

  private static List<VoterAnswer.Replica> replicasDuringFailover(String oldMasterFlags) {
    List<String> old = List.of("ip", "10.0.0.2", "port", "6379", "flags", oldMasterFlags);
    return VoterQuestions.answer(List.of(ADDRESS, old, List.of(), ADDRESS))
        .orElseThrow()
        .replicas();
  }

  @Test
  void listsTheOldMasterWhileItAnswersDuringAFailover() {
    assertThat(replicasDuringFailover("master,failover_in_progress"))
        .containsExactly(
            new VoterAnswer.Replica(new NodeAddress("10.0.0.2", 6379), true, false, null));
    assertThat(replicasDuringFailover("s_down,master,failover_in_progress")).isEmpty();
  }
}
