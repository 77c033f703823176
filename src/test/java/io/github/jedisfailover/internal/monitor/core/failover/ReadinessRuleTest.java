package io.github.jedisfailover.internal.monitor.core.failover;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.ME;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_2;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.Script.peer;
import static io.github.jedisfailover.internal.monitor.core.Script.redis;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.Script;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.core.message.RecordReply;
import io.github.jedisfailover.internal.monitor.core.message.RequiredCommand;
import io.github.jedisfailover.internal.monitor.core.message.RequiredCommand.Refusal;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.GlobalSettings;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks that obstacles to a failover are reported in advance and avoided where possible. */
class ReadinessRuleTest {
  private final Script s = new Script(true);

  private void refuses(NodeAddress node, RequiredCommand need, Refusal why) {
    s.give(new CoreInput.OrdersTried(redis(node), Map.of(need, why)));
  }

  private List<NodeAddress> asked() {
    return s.all(CoreAction.TryOrders.class).stream().map(a -> a.target().address()).toList();
  }

  private List<NodeAddress> promoted() {
    return s.all(CoreAction.MakeMaster.class).stream().map(a -> a.target().address()).toList();
  }

  private static String obstacles(Script script) {
    return String.join("\n", script.master().readiness().obstacles());
  }

  private static String limits(Script script) {
    return String.join("\n", script.master().readiness().limits());
  }

  private static List<String> logged(Script script, String text) {
    return script.all(CoreAction.Note.class).stream()
        .map(note -> note.line("monitor"))
        .filter(line -> line.contains(text))
        .toList();
  }

  private void failMasterAndWinElection() {
    s.silent.add(MASTER);
    s.run(1_700);
    s.give(new CoreInput.PeerAnswered(peer(PEER_1), GROUP, true, "*", 0));
    s.run(200);
    s.give(new CoreInput.PeerAnswered(peer(PEER_1), GROUP, true, "me", 1));
    s.run(400);
  }

  @Test
  void probesEachNodeOnceAndAgainAfterAReconnect() {
    assertThat(asked()).containsExactlyInAnyOrder(MASTER, REPLICA_1, REPLICA_2);
    asked().forEach(a -> s.give(new CoreInput.OrdersTried(redis(a), Map.of())));
    s.run(300_000);
    assertThat(asked()).hasSize(3);
    s.give(new CoreInput.LinkDown(redis(REPLICA_1), "reset"));
    s.give(new CoreInput.LinkUp(redis(REPLICA_1)));
    s.run(100);
    assertThat(asked()).hasSize(4).last().isEqualTo(REPLICA_1);
    assertThat(s.master().readiness()).isEqualTo(Readiness.FULL);
  }

  @Test
  void reportsUnavailableCommandsAndHowToFixThem() {
    refuses(REPLICA_1, RequiredCommand.ROLE, Refusal.FORBIDDEN);
    refuses(REPLICA_2, RequiredCommand.KEPT, Refusal.UNKNOWN);
    assertThat(obstacles(s)).as("the other replica can be promoted").isEmpty();
    assertThat(limits(s))
        .contains("10.0.0.2:7000 denies SLAVEOF", "ACL SETUSER <user> +slaveof")
        .contains("10.0.0.3:7000 does not know CONFIG REWRITE", "renameCommand");
    refuses(REPLICA_2, RequiredCommand.KEPT, Refusal.UNKNOWN);
    s.run(20_000);
    assertThat(logged(s, "")).as("logged once").hasSize(2);

    refuses(REPLICA_2, RequiredCommand.ROLE, Refusal.FORBIDDEN);
    assertThat(obstacles(s)).contains("No replica may be promoted", "deny SLAVEOF");
  }

  @Test
  void aDeniedClientPauseAffectsOnlySwitchoverReadiness() {
    refuses(MASTER, RequiredCommand.PAUSE, Refusal.FORBIDDEN);
    Readiness readiness = s.master().readiness();
    assertThat(readiness.obstacles()).isEmpty();
    assertThat(readiness.limits()).isEmpty();
    assertThat(readiness.besides())
        .singleElement()
        .asString()
        .contains("a switchover is rejected", "+client|pause +client|unpause");
  }

  @Test
  void aReplicaThatRejectsRoleChangesIsNotPromoted() {
    s.offsets.put(REPLICA_1, 2_000L);
    refuses(REPLICA_1, RequiredCommand.ROLE, Refusal.UNKNOWN);
    failMasterAndWinElection();
    assertThat(promoted()).containsExactly(REPLICA_2);
  }

  @Test
  void aReplicaThatRejectsItsPromotionIsReplacedImmediately() {
    s.offsets.put(REPLICA_1, 2_000L);
    failMasterAndWinElection();
    assertThat(promoted()).containsExactly(REPLICA_1);
    refuses(REPLICA_1, RequiredCommand.ROLE, Refusal.FORBIDDEN);
    assertThat(promoted()).containsExactly(REPLICA_1, REPLICA_2);
  }

  @Test
  void aReplicaThatDeniesAnOptionalCommandIsStillPromoted() {
    s.offsets.put(REPLICA_1, 2_000L);
    refuses(REPLICA_1, RequiredCommand.CLIENTS, Refusal.FORBIDDEN);
    failMasterAndWinElection();
    assertThat(promoted()).containsExactly(REPLICA_1);
  }

  @Test
  void probesNoCommandsWithoutDeviationsFromSentinel() {
    Script plain = Script.discovering(Departures.NONE, GlobalSettings.DEFAULT, GROUP);
    plain.run(1_000);
    assertThat(plain.all(CoreAction.TryOrders.class)).isEmpty();
  }

  @Test
  void logsAPersistentProblemOnceAndItsResolutionOnce() {
    s.priorities.putAll(Map.of(REPLICA_1, 0, REPLICA_2, 0));
    s.run(60_000);
    assertThat(logged(s, "")).singleElement().asString().startsWith("mymaster: No replica may be");

    s.priorities.clear();
    s.run(60_000);
    assertThat(logged(s, ""))
        .hasSize(2)
        .endsWith("mymaster: No longer true: No replica may be promoted. A failover is possible");
  }

  @Test
  void reportsASecondMasterAtOnceAndDoesNotLogABriefOne() {
    s.reportMaster.add(REPLICA_2);
    s.info(REPLICA_2);
    assertThat(limits(s)).contains(REPLICA_2 + " is a second master", "REPLICAOF 10.0.0.1 7000");
    assertThat(obstacles(s)).isEmpty();

    s.run(3_000);
    s.reportMaster.remove(REPLICA_2);
    s.info(REPLICA_2);
    s.run(10_000);
    assertThat(s.master().readiness()).isEqualTo(Readiness.FULL);
    assertThat(logged(s, "")).isEmpty();
  }

  @Test
  void reportsThatASecondMasterStaysWithoutAMajority() {
    s.data.put(REPLICA_2, new InfoReport.Data("one", 5, false));
    s.silent.addAll(List.of(PEER_1, PEER_2));
    s.reportMaster.add(REPLICA_2);
    s.run(30_000);
    assertThat(s.all(CoreAction.MakeReplicaOf.class)).isEmpty();
    assertThat(logged(s, REPLICA_2 + " is not made a replica because no majority")).hasSize(1);
  }

  @Test
  void aVoterWithoutStateReportsForWhomItWaits() {
    Script fresh = new Script(false);
    fresh.silent.add(PEER_2);
    fresh.run(3_000);
    fresh.hello(PEER_1, 0, MASTER, 0);
    fresh.members(PEER_1, REPLICA_1, REPLICA_2);
    assertThat(obstacles(fresh))
        .contains("1 of 3 monitors", ME + " cannot vote", PEER_2 + " does not answer");
    assertThat(limits(fresh)).contains("waits for [" + PEER_2 + "]", "wait 20 s");

    fresh.run(25_000);
    assertThat(fresh.master().readiness()).isEqualTo(Readiness.FULL);
    assertThat(logged(fresh, "No longer true: 1 of 3")).hasSize(1);
  }

  @Test
  void votersThatAnswerButCannotVoteDoNotCount() {
    s.peersRecord = new RecordReply(0, GroupRecord.NONE, false);
    s.run(11_000);
    assertThat(obstacles(s)).contains("no failover possible", PEER_1 + " cannot vote");
  }

  @Test
  void reportsThatClientsWaitIfOnlyStaleReplicasAreLeft() {
    s.linkDown.putAll(Map.of(REPLICA_1, 60L, REPLICA_2, 60L));
    s.run(11_000);
    assertThat(obstacles(s))
        .contains(REPLICA_1 + ", which is stale")
        .doesNotContain("Clients wait");

    failMasterAndWinElection();
    s.run(30_000);
    assertThat(promoted()).isEmpty();
    assertThat(logged(s, "Clients wait")).singleElement().asString().contains("settle");
  }

  @Test
  void aMonitorThatIsNotTheLeaderReportsMissingSyncReplicas() {
    Script durable = Script.with(MasterOption.COPIES, 1);
    durable.run(2_000);
    assertThat(obstacles(durable)).isEmpty();

    durable.silent.addAll(List.of(MASTER, REPLICA_2));
    durable.run(5_000);
    assertThat(durable.events()).doesNotContain("+elected-leader");
    assertThat(logged(durable, "Clients wait"))
        .singleElement()
        .asString()
        .contains("may exist only on [" + REPLICA_2 + "]", "settle");
  }
}
