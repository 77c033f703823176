package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import io.github.jedisfailover.internal.monitor.election.identity.Lookup;
import io.github.jedisfailover.internal.monitor.election.identity.NodeMap;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.LabelledNode;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Another node or server gets a node's address. {@link IdentityCheck} protects the strangers. */
@Tag("slow")
class ReusedAddressSimulationTest {
  private static Setup setup(int copies, boolean hasFiles) {
    return new Setup(
        3,
        copies,
        Scene.DOWN_AFTER,
        1,
        NodeData.AOF,
        true,
        hasFiles,
        "",
        Setup.Naming.WITHOUT_ROLE);
  }

  private static SimClient startSavedGroup(Scene s) {
    SimClient leader = s.startLeader();
    s.clock.run(2_000);
    return leader;
  }

  /** Returns the node at its new address, where it has not started yet. */
  private static SimNode replaceWithStranger(Scene s, SimNode node) {
    s.crash(node);
    SimNode next = new Moves(s.world).move(node, s.world.addVacancy());
    node.startForeign("", true);
    s.world.clients.forEach(client -> client.configure(s.world.names()));
    s.world.identities.addStranger(node, false);
    return next;
  }

  @Test
  void replicasThatHaveCopiedAStrangerAreNotPromoted() {
    Scene.play(
        setup(1, true),
        s -> {
          List.of(s.node(1), s.node(2)).forEach(n -> n.replication.follow(s.node(0).address));
          SimClient leader = startSavedGroup(s);
          NodeData.Write last = s.node(0).data.write();
          s.stop(leader);
          SimNode next = replaceWithStranger(s, s.node(0));
          s.await("both have copied it", () -> s.world.count(Tally.COPIED_STRANGERS) == 2);
          leader.mend();
          s.clock.run(5_000);
          assertThat(leader.hasWritableMaster()).isFalse();
          next.start(0);
          new Ending(s.world, Set.of(s.node(0), next)).awaitHealthOrOperator();
          assertThat(s.world.master().data.has(last)).isTrue();
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theLastMasterStaysIfAReplicaGetsItsAddress(boolean hasFiles) {
    Scene.play(
        setup(0, hasFiles),
        s -> {
          SimClient leader = startSavedGroup(s);
          // Only saved labels can correct outdated DNS answers.
          long outdatedUntil = s.clock.now + (hasFiles ? 5_000 : 0);
          s.world.installed().forEach(n -> leader.resolver.pin(n.name, n.address, outdatedUntil));
          s.crash(s.node(1), s.node(2));
          NodeData.Write last = s.node(0).data.write();
          s.crash(s.node(0));
          Moves moves = new Moves(s.world);
          SimNode master = moves.move(s.node(0), s.node(1));
          List.of(s.node(0), s.node(2), master).forEach(n -> n.start(0));
          s.awaitHealth();
          assertThat(s.world.master()).isSameAs(master);
          assertThat(master.data.has(last)).isTrue();
        });
  }

  @Test
  void aStrangerAtTheMastersAddressGetsNoStepDown() {
    Scene.play(
        setup(0, true),
        s -> {
          SimClient leader = startSavedGroup(s);
          s.once("StepDown", any -> replaceWithStranger(s, s.node(0)).start(0));
          s.switchOver(leader, s.node(1));
          s.clock.run(10_000);
          assertThat(s.node(0).foreign && s.node(0).isMaster()).isTrue();
          assertThat(s.world.master()).isSameAs(s.node(1));
        });
  }

  /** The stranger is the only master, and the survey has begun with its address. */
  @Test
  void theFirstSurveyDropsAnAddressThatItsNameHasLeft() {
    Scene s = new Scene(setup(0, true));
    s.crash(s.node(0), s.node(1), s.node(2));
    SimNode moved = new Moves(s.world).move(s.node(2), s.world.addVacancy());
    List.of(s.node(0), s.node(1), moved).forEach(node -> node.start(0));
    s.node(2).startForeign("", true);
    s.clock.run(5_000);
    SimClient client =
        s.world.addClient(List.of(s.node(0).name, s.node(1).name, s.node(2).address), false);
    s.clock.run(1);
    client.configure(s.world.names());

    for (int millis = 0; millis < 5_000; millis++) {
      s.clock.run(1);
      assertThat(client.master).isNotSameAs(s.node(2));
    }
    assertThat(s.node(2).setting).isEmpty();
  }

  /** The client is paused for most of its first survey, and the stranger then answers first. */
  @Test
  void aPausedClientsSurveyWaitsForTheOtherNodes() {
    Scene s = new Scene(setup(0, true));
    startSavedGroup(s);
    replaceWithStranger(s, s.node(2)).start(0);
    s.clock.run(5_000);
    SimClient client =
        s.world.addClient(List.of(s.node(0).name, s.node(1).name, s.node(2).address), false);
    client.stoppedUntil = s.clock.now + 1_400;
    List.of(s.node(0), s.node(1)).forEach(node -> node.cut(client, s.clock.now + 1_650));

    s.await("the client has a master", () -> client.master != null);

    assertThat(client.master).isSameAs(s.node(0));
    assertThat(s.story()).doesNotContain(client + ": No failover is possible");
  }

  @Test
  void aStrangerGetsNoRegisterAtTheAddressOfAMemberThatHasJustMoved() {
    Scene.play(
        setup(0, false),
        s -> {
          SimClient leader = startSavedGroup(s);
          s.crash(s.node(2));
          SimNode next = new Moves(s.world).move(s.node(2), s.world.addVacancy());
          next.start(0);
          s.await(
              "the name has moved",
              () -> s.world.records.committed.group().nodes().names().containsValue(next.address));
          assertThat(s.members()).contains(s.node(2));
          s.stop(leader);
          s.node(2).startForeign("", true);
          s.startClient();
          s.clock.run(5_000);
          assertThat(s.node(2).setting).isEmpty();
        });
  }

  /** The leader has never seen this process, and its replication ID is two masters old. */
  @Test
  void aReplicaThatStillFollowsTheMastersFormerAddressIsAttached() {
    Scene.play(
        new Setup(
            5, 0, Scene.DOWN_AFTER, 1, NodeData.AOF, true, true, "", Setup.Naming.WITHOUT_ROLE),
        s -> {
          SimClient leader = startSavedGroup(s);
          SimNode replica = s.node(4);
          s.crash(replica);
          s.clock.run(100);
          s.stop(leader);
          replica.start(0);
          replica.replication.follow(s.node(0).address);
          s.await("it has synchronized", () -> replica.replication.up);
          s.crash(s.node(0), s.node(1), s.node(2), s.node(3));
          SimNode next = new Moves(s.world).move(s.node(0), s.world.addVacancy());
          List.of(next, s.node(1), s.node(2), s.node(3)).forEach(node -> node.start(0));
          s.once("MakeReplicaOf", any -> s.cut(leader, replica));
          leader.mend();
          s.clock.run(8_000);
          s.stop(leader);
          SimClient successor = s.startClient();
          s.await("it is attached", () -> successor.status.leads() && replica.replication.up);
        });
  }

  @Test
  void aNameThatResolvesLateIsRecordedByItsAddress() {
    Scene.play(
        setup(0, true),
        s -> {
          SimNode late = s.node(2);
          s.world.dns.set(late.name, null, s.clock.now);
          SimClient client = s.startClient();
          s.world.dns.set(late.name, late.address, s.clock.now);
          s.await("the client leads", () -> client.status.leads());
          s.awaitHealth();
          assertThat(s.world.records.committed.members().all()).contains(late.address);
        });
  }

  /** The name would otherwise return to its running owner whenever the new node is labelled. */
  @Test
  void aNameFollowsDnsToALabelledNodeThatHasNoNameYet() {
    Scene.play(
        setup(0, true),
        s -> {
          startSavedGroup(s);
          SimNode owner = s.node(0);
          SimNode next = s.world.addVacancy();
          next.start(0);
          List<LabelledNode> labels = new ArrayList<>(s.world.records.committed.labels());
          labels.add(new LabelledNode("0000000a", next.address, false, List.of()));
          ElectionRecord record = s.world.records.committed.withLabels(labels);
          Register state = Register.parse(owner.setting);
          List<NodeReport> reports =
              List.of(
                  new NodeReport(owner.address, owner.info(), state, owner.address),
                  new NodeReport(
                      next.address, next.info(), state.withLabel("0000000a"), next.address));
          Map<NodeAddress, NodeAddress> answer = Map.of(owner.name, next.address);
          Lookup lookup =
              new Lookup(new CoreInput.Seeds(Setup.GROUP, List.of(next.address), answer), Map.of());

          NodeMap map = new NodeMap(lookup, record, reports, null, new NodeMap(lookup));

          assertThat(map.seeds().names()).isEqualTo(answer);
        });
  }
}
