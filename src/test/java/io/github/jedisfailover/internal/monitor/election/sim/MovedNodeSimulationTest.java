package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Host names move. {@link WriteCheck} fails if a lease or a replicated write is violated. */
@Tag("slow")
class MovedNodeSimulationTest {
  static Stream<Setup> setups() {
    return IntStream.range(0, 4)
        .mapToObj(
            i ->
                new Setup(
                    3,
                    i / 3,
                    Scene.DOWN_AFTER,
                    1,
                    i == 0 ? 1 : 2,
                    true,
                    true,
                    "",
                    i < 2 ? Setup.Naming.REPLICA_OF_NAME : Setup.Naming.WITHOUT_ROLE));
  }

  @ParameterizedTest
  @MethodSource("setups")
  void anIsolatedMasterIsFencedWhenItsNameMoves(Setup setup) {
    Scene.play(setup, s -> abandonMaster(s, false));
  }

  @ParameterizedTest
  @MethodSource("setups")
  void aMasterThatKeepsAReplicaIsFencedWhenItsNameMoves(Setup setup) {
    Scene.play(setup, s -> abandonMaster(s, true));
  }

  @Test
  void aFailoverWithCopiesContinuesWhenTheNameMovesDuringTheSelection() {
    Scene.play(
        new Setup(3, 1, Scene.DOWN_AFTER, 1, 0, true, true, "", Setup.Naming.WITHOUT_ROLE),
        s -> {
          SimClient leader = s.startLeader();
          s.clock.run(3_000);
          SimNode old = s.node(0);
          s.once(
              "Detach",
              connection -> {
                connection.requests.heldUntil = s.clock.now + 200;
                SimNode next = new Moves(s.world).move(old, s.world.addVacancy());
                next.start(0);
                next.stoppedUntil = s.clock.now + 500;
                leader.configure(s.world.names());
              });

          s.crash(old);

          s.await(
              "a replica is promoted", () -> leader.master != old && leader.hasWritableMaster());
        });
  }

  /** The silent address is no forwarded port, behind which the master could be hidden. */
  @Test
  void aNewClientLeadsWhileTheNextAddressOfACrashedMasterIsSilent() {
    Scene.play(
        new Setup(3, 0, 30_000, 1, 1, true, true, "", Setup.Naming.WITHOUT_ROLE),
        s -> {
          s.world.unreachableAfter = 3_000;
          SimClient former = s.startLeader();
          s.clock.run(3_000);
          former.crash(true);
          SimNode old = s.node(0);
          s.crash(old);
          SimNode next = new Moves(s.world).move(old, s.world.addVacancy());
          next.start(0);
          next.stoppedUntil = s.clock.now + 20_000;

          SimClient client = s.startClient();
          s.clock.run(1_000);

          assertThat(client.status.leads()).isTrue();
          s.clock.run(25_000);
        });
  }

  /** The writer still reaches all registers, so only a commit can end its lease. */
  private static void abandonMaster(Scene s, boolean keepsReplica) {
    SimClient leader = s.startLeader();
    SimClient writer = s.world.addClient(s.world.names(), true);
    SimNode old = s.node(0);
    writer.resolver.pin(old.name, old.address, s.clock.now + 20_000);
    s.clock.run(2_000);
    assertThat(writer.leaseUntil).isGreaterThan(s.clock.now);
    s.cut(old, leader, s.node(1));
    if (!keepsReplica) {
      s.cut(old, s.node(2));
    }
    new Moves(s.world).abandon(old).start(0);
    s.clock.run(15_000);
    assertThat(writer.hasWritableMaster()).isTrue();
    assertThat(keepsReplica || writer.master != old).isTrue();
    s.world.nodes.forEach(Host::mend);
    leader.mend();
    s.clock.run(10_000);
    s.crash(old);
  }

  @ParameterizedTest
  @MethodSource("setups")
  void aSuccessorDoesNotInheritTheVoteOfARunningMaster(Setup setup) {
    Scene.play(
        setup,
        s -> {
          SimClient leader = s.world.addClient(s.world.names(), true);
          s.clock.run(2_000);
          s.node(0).rewrite();
          SimNode next = new Moves(s.world).abandon(s.node(0));
          next.start(0);
          SimClient other = s.startClient();
          Stream.of(leader, s.node(0), s.node(1))
              .forEach(host -> s.cut(host, other, next, s.node(2)));
          s.clock.run(10_000);
          assertThat(s.world.leaders()).containsExactly(leader);
          assertThat(s.world.master()).isSameAs(s.node(0));
          s.world.nodes.forEach(Host::mend);
          s.world.clients.forEach(Host::mend);
          s.clock.run(3_000);
          s.crash(s.node(0));
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCandidateWaitsWhileTwoNamesLeadToOneAddress(boolean masterRestarts) {
    Scene.play(
        new Setup(3, 0, Scene.DOWN_AFTER, 1, 2, true, true, "", Setup.Naming.WITHOUT_ROLE),
        s -> {
          SimClient client = s.startLeader();
          long term = s.term();
          client.resolver.pin(s.node(2).name, s.node(2).address, s.clock.now + 10_000);
          s.crash(s.node(1), s.node(2));
          if (masterRestarts) {
            s.crash(s.node(0));
            s.node(0).start(0);
          }
          Moves moves = new Moves(s.world);
          moves.move(s.node(2), s.world.addVacancy()).start(0);
          moves.move(s.node(1), s.node(2)).start(0);
          s.clock.run(9_000);
          assertThat(client.seeds.seeds()).hasSize(2);
          assertThat(s.term()).isEqualTo(term);
          assertThat(s.members()).hasSize(3);
        });
  }
}
