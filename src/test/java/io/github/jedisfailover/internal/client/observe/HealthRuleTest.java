package io.github.jedisfailover.internal.client.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.health.HealthStatus;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.discovery.Opinions;
import io.github.jedisfailover.internal.discovery.Opinions.Outlook;
import io.github.jedisfailover.metrics.PoolFigures;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HealthRuleTest {
  private static final NodeAddress A = new NodeAddress("a", 1);
  private static final NodeAddress B = new NodeAddress("b", 2);
  private static final NodeView MASTER = NodeView.master(A);
  private static final NodeView LOST_MASTER = new NodeView(A, NodeRole.MASTER, false, true, false);
  private static final NodeView REPLICA = NodeView.replica(B);
  private static final NodeView CUT_OFF = new NodeView(B, NodeRole.REPLICA, true, false, false);
  private static final Opinions NOBODY =
      new Opinions("test", 0, List.of(), List.of(), Outlook.GOOD);

  private static HealthReport judge(Opinions opinions, boolean answersCalls, NodeView... nodes) {
    return judge(opinions, answersCalls, "", nodes);
  }

  private static HealthReport judge(
      Opinions opinions, boolean answersCalls, String readsMiss, NodeView... nodes) {
    TopologySnapshot snapshot =
        new TopologySnapshot(new TopologySnapshot.Version(7, 1), Arrays.asList(nodes));
    PoolFigures pool = new PoolFigures("c-master", A, NodeRole.MASTER, 2, 1, 8, 8, 0, 3);
    return HealthRule.judge(
        new HealthRule.Seen(
            "c",
            "m",
            Instant.EPOCH,
            false,
            snapshot,
            Map.of(),
            opinions,
            List.of(pool),
            Map.of(),
            Map.of(),
            answersCalls,
            false,
            "",
            readsMiss,
            Duration.ZERO),
        MasterCheck.Result.UNKNOWN,
        List.of(),
        "");
  }

  private static HealthReport judge(Opinions opinions, Duration outvoted) {
    TopologySnapshot snapshot =
        new TopologySnapshot(new TopologySnapshot.Version(7, 1), List.of(MASTER, REPLICA));
    return HealthRule.judge(
        new HealthRule.Seen(
            "c",
            "m",
            Instant.EPOCH,
            false,
            snapshot,
            Map.of(),
            opinions,
            List.of(),
            Map.of(),
            Map.of(),
            true,
            false,
            "",
            "",
            outvoted),
        MasterCheck.Result.UNKNOWN,
        List.of(),
        "");
  }

  @Test
  void aMasterThatHasJustBecomeUnavailableIsNotDownYet() {
    TopologySnapshot snapshot =
        new TopologySnapshot(new TopologySnapshot.Version(7, 1), List.of(LOST_MASTER, REPLICA));
    HealthReport report =
        HealthRule.judge(
            new HealthRule.Seen(
                "c",
                "m",
                Instant.EPOCH,
                false,
                snapshot,
                Map.of(),
                NOBODY,
                List.of(),
                Map.of(),
                Map.of(),
                false,
                true,
                "is being checked",
                "",
                Duration.ZERO),
            MasterCheck.Result.UNKNOWN,
            List.of(),
            "");
    assertThat(report.status()).isEqualTo(HealthStatus.DEGRADED);
    assertThat(report.reasons())
        .singleElement()
        .asString()
        .contains("Master a:1 is being checked", "may be transient");
  }

  @Test
  void aRestartedMasterWithCopiesMayNeedAnOperator() {
    HealthReport report =
        HealthRule.judge(
            new HealthRule.Seen(
                "c",
                "m",
                Instant.EPOCH,
                false,
                new TopologySnapshot(
                    new TopologySnapshot.Version(7, 1), List.of(LOST_MASTER, REPLICA)),
                Map.of(),
                voters(2, true, true, true),
                List.of(),
                Map.of(),
                Map.of(),
                false,
                false,
                "has restarted and may lack acknowledged writes",
                "",
                Duration.ZERO),
            MasterCheck.Result.UNKNOWN,
            List.of(),
            "");
    assertThat(report.reasons().get(0)).contains("settle").doesNotContain("after downAfter");
  }

  /** Of three voters so many name {@code B}, since this epoch. */
  private static Opinions naming(int others, long epoch) {
    return new Opinions(
        "test",
        2,
        IntStream.range(0, 3)
            .mapToObj(
                i ->
                    new Opinions.Voter(
                        new NodeAddress("v", i + 1),
                        i == 0,
                        true,
                        true,
                        "",
                        i < others ? new Opinions.Claim(B, epoch) : new Opinions.Claim(A, 7)))
            .toList(),
        List.of(),
        Outlook.GOOD);
  }

  @Test
  void aClientThatStaysBehindASwitchIsDown() {
    HealthReport soon = judge(naming(2, 8), Duration.ofSeconds(1));
    assertThat(soon.status()).isEqualTo(HealthStatus.DEGRADED);
    assertThat(soon.reasons()).singleElement().asString().contains("The client is about to switch");
    HealthReport late = judge(naming(2, 8), Duration.ofSeconds(11));
    assertThat(late.status()).isEqualTo(HealthStatus.DOWN);
    assertThat(late.reasons())
        .singleElement()
        .asString()
        .startsWith("2 of 3 monitors report b:2 as the master since epoch 8")
        .contains("still uses a:1");
  }

  /** Voters may know the same master by an address of their own network. */
  @Test
  void aFewVotersOrAnotherNameOfTheSameMasterAreNoReason() {
    assertThat(judge(naming(1, 8), Duration.ofHours(1)).status()).isEqualTo(HealthStatus.UP);
    assertThat(judge(naming(3, 7), Duration.ofHours(1)).status()).isEqualTo(HealthStatus.UP);
  }

  /** The first one is this client's own. */
  private static Opinions voters(int quorum, boolean... answers) {
    return new Opinions(
        "test",
        quorum,
        IntStream.range(0, answers.length)
            .mapToObj(
                i ->
                    new Opinions.Voter(
                        new NodeAddress("v", i + 1), i == 0, answers[i], answers[i], "says " + i))
            .toList(),
        List.of(),
        Outlook.GOOD);
  }

  @Test
  void readsThatMayMissSomethingAreToldOf() {
    HealthReport report = judge(voters(2, true, true, true), true, "News.", REPLICA, MASTER);
    assertThat(report.status()).isEqualTo(HealthStatus.DEGRADED);
    assertThat(report.reasons()).containsExactly("News.");
  }

  @Test
  void allIsWell() {
    HealthReport report = judge(voters(2, true, true, true), false, REPLICA, MASTER);
    assertThat(report.status()).isEqualTo(HealthStatus.UP);
    assertThat(report.reasons()).isEmpty();
    assertThat(report.epoch()).isEqualTo(7);
    assertThat(report.nodes()).extracting("address").containsExactly(A, B);
    assertThat(report.nodes().get(0).detail())
        .isEqualTo("answers; 2 connections in use, 1 idle, at most 8, 3 callers waiting");
    assertThat(report.voters()).hasSize(3).allMatch(v -> v.status() == HealthStatus.UP);
  }

  @Test
  void withoutAMasterItIsDown() {
    HealthReport report = judge(voters(2, true, true, true), false, REPLICA);
    assertThat(report.status()).isEqualTo(HealthStatus.DOWN);
    assertThat(report.isServing()).isFalse();
    assertThat(report.reasons()).singleElement().asString().contains("No master is known");
  }

  @Test
  void aSilentMasterIsDownUnlessCallsReachIt() {
    Opinions opinions = voters(2, true, true, true);
    HealthReport report = judge(opinions, false, LOST_MASTER, REPLICA);
    assertThat(report.status()).isEqualTo(HealthStatus.DOWN);
    assertThat(report.nodes().get(0).status()).isEqualTo(HealthStatus.DOWN);
    assertThat(report.reasons().get(0))
        .contains("a:1", "The monitors start a failover after downAfter");

    HealthReport writing = judge(opinions, true, LOST_MASTER, REPLICA);
    assertThat(writing.status()).isEqualTo(HealthStatus.DEGRADED);
    assertThat(writing.reasons().get(0)).contains("still serves commands");
  }

  @Test
  void aSilentMasterTellsWhatCanBeDone() {
    assertThat(judge(NOBODY, false, LOST_MASTER, REPLICA).reasons().get(0))
        .contains("promote a replica manually");
    assertThat(judge(voters(2, true, false, false), false, LOST_MASTER, REPLICA).reasons().get(0))
        .contains("Too few monitors");
  }

  @Test
  void withoutAFitReplicaItIsDegraded() {
    HealthReport report = judge(NOBODY, false, MASTER, CUT_OFF);
    assertThat(report.status()).isEqualTo(HealthStatus.DEGRADED);
    assertThat(report.reasons())
        .singleElement()
        .asString()
        .contains("No replica is healthy", "b:2 has no replication link to the master");
    assertThat(report.nodes().get(1).status()).isEqualTo(HealthStatus.DEGRADED);
    assertThat(judge(NOBODY, false, MASTER).reasons().get(0)).contains("No replica is known");
  }

  @Test
  void aLostVoterPutsTheQuorumAtRisk() {
    HealthReport three = judge(voters(2, true, true, false), false, MASTER, REPLICA);
    assertThat(three.status()).isEqualTo(HealthStatus.DEGRADED);
    assertThat(three.reasons())
        .hasSize(2)
        .anySatisfy(
            r ->
                assertThat(r)
                    .contains("Monitor v:3 is unreachable (says 2)", "Start the application"))
        .anySatisfy(r -> assertThat(r).contains("2 of 3 monitors", "quorum is at risk"));

    assertThat(judge(voters(2, true, true, true, true, false), false, MASTER, REPLICA).reasons())
        .as("four of five are enough for one more loss")
        .hasSize(1);
    assertThat(judge(voters(2, true, false, false), false, MASTER, REPLICA).reasons())
        .anySatisfy(r -> assertThat(r).contains("1 of 3", "No failover is possible"));
    assertThat(judge(voters(3, true, true, false), false, MASTER, REPLICA).reasons())
        .as("a quorum above the majority")
        .anySatisfy(
            r -> assertThat(r).contains("2 of 3", "a failover needs 3", "No failover is possible"));
  }

  @Test
  void aVoterThatGivesNoVoteDoesNotCount() {
    Opinions opinions =
        new Opinions(
            "test",
            1,
            List.of(new Opinions.Voter(A, true, true, false, "no memory yet")),
            List.of(),
            Outlook.GOOD);
    HealthReport report = judge(opinions, false, MASTER, REPLICA);
    assertThat(report.voters().get(0).status()).isEqualTo(HealthStatus.DEGRADED);
    assertThat(report.reasons())
        .anySatisfy(r -> assertThat(r).contains("(this JVM) cannot vote: no memory yet"));
  }

  @Test
  void whatTheVotersFoundOutIsAReasonBeforeAnythingDies() {
    Opinions three = voters(2, true, true, true);
    Outlook outlook = new Outlook(List.of("No SLAVEOF. Allow it"), List.of("No CONFIG. Rename it"));
    Opinions opinions = new Opinions("test", 2, three.voters(), List.of(), outlook);
    HealthReport report = judge(opinions, false, MASTER, REPLICA);
    assertThat(report.status()).isEqualTo(HealthStatus.DEGRADED);
    assertThat(report.reasons()).containsExactly("No SLAVEOF. Allow it.", "No CONFIG. Rename it.");

    assertThat(judge(opinions, false, LOST_MASTER, REPLICA).reasons())
        .hasSize(3)
        .first()
        .asString()
        .contains("unless a problem below prevents it");
  }

  @Test
  void aReplicaThatHasNotSynchronizedIsDegradedBesideAHealthyOne() {
    NodeView syncing = new NodeView(new NodeAddress("c", 3), NodeRole.REPLICA, true, false, true);
    assertThat(judge(NOBODY, false, MASTER, REPLICA, syncing).reasons())
        .singleElement()
        .asString()
        .contains("c:3 is in a full resynchronization");
  }

  @ParameterizedTest
  @ValueSource(strings = {"connected_slaves:0", "slave0:ip=b,port=2,state=wait_bgsave"})
  void aReplicaThatServesReadsButIsNotLinkedIsDegraded(String field) {
    TopologySnapshot snapshot =
        new TopologySnapshot(new TopologySnapshot.Version(7, 1), List.of(MASTER, REPLICA));
    HealthReport report =
        HealthRule.judge(
            new HealthRule.Seen(
                "c",
                "m",
                Instant.EPOCH,
                false,
                snapshot,
                Map.of(),
                NOBODY,
                List.of(),
                Map.of(),
                Map.of(),
                false,
                false,
                "",
                "",
                Duration.ZERO),
            new MasterCheck.Result(
                "", true, Set.of(), NodeInfo.parse("role:master\n" + field), false),
            List.of(),
            "");
    assertThat(report.status()).isEqualTo(HealthStatus.DEGRADED);
  }

  @Test
  void settleNeedsAMonitorAndAReplica() {
    assertThat(judge(voters(2, true, false, false), false, LOST_MASTER, REPLICA).reasons().get(0))
        .contains("settle");
    assertThat(judge(voters(2, true, false, false), false, LOST_MASTER).reasons().get(0))
        .doesNotContain("settle");
    assertThat(judge(voters(2, false, false, false), false, LOST_MASTER, REPLICA).reasons().get(0))
        .doesNotContain("settle");
  }
}
