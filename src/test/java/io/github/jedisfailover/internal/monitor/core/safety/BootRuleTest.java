package io.github.jedisfailover.internal.monitor.core.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BootRuleTest {
  private static final NodeAddress A = new NodeAddress("h", 1);
  private static final NodeAddress B = new NodeAddress("h", 2);
  private static final NodeAddress C = new NodeAddress("h", 3);
  private static final NodeAddress D = new NodeAddress("h", 4);

  private static InfoReport master(NodeAddress... replicas) {
    return new InfoReport(
        "",
        true,
        List.of(replicas),
        null,
        false,
        false,
        0,
        100,
        0,
        true,
        false,
        "",
        InfoReport.Data.UNKNOWN,
        InfoReport.Signs.NONE);
  }

  private static InfoReport replicaOf(NodeAddress master) {
    return new InfoReport(
        "",
        false,
        List.of(),
        master,
        true,
        false,
        0,
        100,
        0,
        true,
        false,
        "",
        InfoReport.Data.UNKNOWN,
        InfoReport.Signs.NONE);
  }

  @Test
  void theOnlyMasterIsTheMaster() {
    BootRule.Decision only = BootRule.decide(Map.of(A, replicaOf(B), B, master()));
    assertThat(only.master()).isEqualTo(B);
    assertThat(only.certain()).isTrue();
  }

  @Test
  void ofSeveralTheOneThatMostReplicasFollow() {
    Map<NodeAddress, InfoReport> answers =
        Map.of(A, master(), B, master(), C, replicaOf(B), D, replicaOf(B));
    assertThat(BootRule.decide(answers).master()).isEqualTo(B);
    assertThat(BootRule.decide(answers).certain()).isFalse();
  }

  @Test
  void aReplicaThatTheMasterListsCountsWhateverNameItUses() {
    NodeAddress alias = new NodeAddress("127.0.0.1", 2);
    Map<NodeAddress, InfoReport> answers = Map.of(A, master(), B, master(C), C, replicaOf(alias));
    assertThat(BootRule.decide(answers).master()).isEqualTo(B);
  }

  @Test
  void aTieIsNotGuessed() {
    BootRule.Decision tie = BootRule.decide(Map.of(A, master(), B, master()));
    assertThat(tie.master()).isNull();
    assertThat(tie.reason()).contains("REPLICAOF");
  }

  @Test
  void withoutAMasterTheOneThatMostReplicasName() {
    Map<NodeAddress, InfoReport> answers =
        Map.of(A, replicaOf(D), B, replicaOf(D), C, replicaOf(A));
    assertThat(BootRule.decide(answers).master()).isEqualTo(D);
  }

  @Test
  void aMajorityOfTheVotersBreaksATie() {
    BootRule.Decision tie = BootRule.decide(Map.of(A, master(), B, master()));
    assertThat(BootRule.fromVoters(List.of(B, B), 3, tie).master()).isEqualTo(B);
    assertThat(BootRule.fromVoters(List.of(B, B), 3, tie).certain()).isFalse();
    assertThat(BootRule.fromVoters(List.of(B), 2, tie).master()).isEqualTo(B);
    assertThat(BootRule.fromVoters(List.of(B), 3, tie)).isEqualTo(tie);
    assertThat(BootRule.fromVoters(List.of(A, B), 3, tie)).isEqualTo(tie);
    assertThat(BootRule.fromVoters(List.of(B, B), 5, tie)).isEqualTo(tie);
    assertThat(BootRule.fromVoters(List.of(), 1, tie)).isEqualTo(tie);
  }

  @Test
  void nobodyAnswering() {
    assertThat(BootRule.decide(Map.of()).master()).isNull();
  }

  @Test
  void aReplicaOfItselfNamesNoMaster() {
    assertThat(BootRule.decide(Map.of(A, replicaOf(A))).master()).isNull();
  }
}
