package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients ignore a Sentinel only while it is provably outdated. */
class OtherManagersSimulationTest {
  private static ForgottenSentinel startIgnored(Scene s, SimClient client) {
    ForgottenSentinel sentinel = new ForgottenSentinel(s.world);
    sentinel.start(s.node(2), 0);
    s.await("the Sentinel is reported", () -> sentinel.isReportedBy(client));
    return sentinel;
  }

  @Test
  void theFormerMasterIsDemotedAlthoughItsSentinelStartsWithIt() {
    Scene.play(
        3,
        s -> {
          s.startLeader();
          s.startClient();
          new ForgottenSentinel(s.world).returnWithFormerMaster(new ElectionFaults(s.world));
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aMasterThatTheSentinelHasAttachedToItsOwnReplicaIsReplaced(int copies) {
    Scene.play(
        3,
        copies,
        s -> {
          ForgottenSentinel sentinel = startIgnored(s, s.startLeader());
          sentinel.convertLate(s.node(0), s.node(2));
          sentinel.stop();
        });
  }

  /** Without {@code strict}, the restarted replica does not prevent the other one's promotion. */
  @ParameterizedTest(name = "strict: {0}")
  @ValueSource(booleans = {false, true})
  void aMasterThatWasAttachedToARestartedReplicaIsReinstatedOrReplaced(boolean strict) {
    Scene.play(
        3,
        1,
        s -> {
          s.world.strict = strict;
          SimClient founder = s.startLeader();
          s.clock.run(2_000);
          founder.crash(true);
          SimClient client = s.startLeader();
          ForgottenSentinel sentinel = startIgnored(s, client);
          s.cut(s.node(0), s.node(2));
          s.crash(s.node(2));
          s.node(2).start(0);
          s.clock.run(1_500);

          sentinel.convertLate(s.node(0), s.node(2));

          assertThat(client.master).isSameAs(s.node(strict ? 0 : 1));
          sentinel.stop();
        });
  }

  @Test
  void aLeaderResignsForASentinelThatNamesItsMaster() {
    Scene.play(
        3,
        s -> {
          SimClient client = s.startLeader();
          ForgottenSentinel sentinel = new ForgottenSentinel(s.world);
          sentinel.start(s.node(0), 0);
          s.clock.run(1_900);
          assertThat(client.status.leads()).as("it awaits the hello message").isTrue();
          s.clock.run(200);
          assertThat(client.status.leads()).isFalse();
          assertThat(client.status.managed()).isTrue();
          sentinel.stop();
        });
  }

  @Test
  void aLeaderResignsForASubscriberThatSendsNoHelloMessage() {
    Scene.play(
        3,
        s -> {
          SimClient client = s.startLeader();
          s.world.hasSentinel = true;
          s.clock.run(4_500);
          long term = s.term();
          assertThat(client.status.managed()).isTrue();
          s.clock.run(10_000);
          assertThat(client.status.leads()).isFalse();
          assertThat(s.term()).isEqualTo(term);
          s.world.hasSentinel = false;
        });
  }

  @Test
  void clientsYieldWhileTheMasterHasNoLinkedReplica() {
    Scene.play(
        3,
        s -> {
          SimClient client = s.startLeader();
          ForgottenSentinel sentinel = startIgnored(s, client);
          s.cut(s.node(0), s.node(1), s.node(2));
          s.node(0).replication.dropReplicas();
          s.await("node election is suspended", () -> client.status.managed());
          assertThat(client.status.leads()).isFalse();

          s.world.nodes.forEach(Host::mend);
          s.await("it is ignored again", () -> sentinel.isReportedBy(client));
          assertThat(client.status.leads()).isTrue();
          sentinel.stop();
        });
  }

  @Test
  void noRoleChangeBeginsBesideAnIgnoredSentinel() {
    Scene.play(
        3,
        s -> {
          SimClient client = s.startLeader();
          ForgottenSentinel sentinel = startIgnored(s, client);
          s.switchOver(client, s.node(1));
          assertThat(client.answers).singleElement().isInstanceOf(OrderResult.Refused.class);

          s.crash(s.node(0));
          s.clock.run(10_000);
          assertThat(client.status.managed()).isTrue();
          assertThat(s.world.records.committed.suspect()).isFalse();
          assertThat(s.world.nodes).noneMatch(SimNode::takesWrites);

          sentinel.stop();
          s.await("the master is replaced", client::hasWritableMaster);
          s.node(0).start(0);
        });
  }
}
