package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client takes the lead for a switchover, and closes the previous leader's connections. */
class TakeoverSimulationTest {
  @ParameterizedTest(name = "latency {0} ms, copies {1}")
  @CsvSource({"1, 0", "1, 1", "5, 0", "20, 0", "20, 1", "60, 0"})
  void noClientSeesTheMasterAsUnreachable(int latency, int copies) {
    for (int seed = 1; seed <= 5; seed++) {
      Scene.play(
          new Setup(3, copies, Scene.DOWN_AFTER, latency, 0, true, true, ""),
          seed,
          s -> {
            List<SimClient> clients = List.of(s.startLeader(), s.startClient(), s.startClient());
            s.awaitHealth();
            clients.forEach(client -> client.topologiesWithoutMaster = 0);

            for (int index : new int[] {1, 2, 0}) {
              SimClient caller = clients.get(index);
              s.switchOver(caller, s.node(index));
              s.await("the command is answered", () -> !caller.answers.isEmpty());
              assertThat(caller.answers.remove()).isInstanceOf(OrderResult.Done.class);
              s.clock.run(5_000);
            }

            assertThat(clients).extracting(c -> c.topologiesWithoutMaster).containsOnly(0);
          });
    }
  }

  @Test
  void theLeaderStillReportsACrashAtOnce() {
    Scene.play(
        3,
        s -> {
          SimClient leader = s.startLeader();
          leader.topologiesWithoutMaster = 0;
          s.crash(s.node(0));
          s.clock.run(10);
          assertThat(leader.topologiesWithoutMaster).isPositive();
          s.await("a replica is promoted", () -> s.world.master() != s.node(0));
          s.node(0).start(0);
        });
  }

  @Test
  void aClientThatNeverLeadsWarnsOnlyOfALastingVacancy() {
    Scene.play(
        3,
        s -> {
          SimClient leader = s.startLeader();
          s.world.mayLead = false;
          s.startClient();
          s.awaitHealth();
          s.clock.run(1_000);

          s.stop(leader);
          s.clock.run(4_000);
          assertThat(s.story())
              .doesNotContain("job 2: No failover is possible, because no client leads");
          s.clock.run(3_000);
          assertThat(s.story())
              .containsOnlyOnce("job 2: No failover is possible, because no client leads");
        });
  }

  @Test
  void aLeaderThatLosesTheLeadInASwitchoverLogsWhy() {
    Scene.play(
        3,
        s -> {
          SimClient leader = s.startLeader();
          s.startClient();
          s.awaitHealth();

          s.switchOver(leader, s.node(1));
          s.stop(leader);
          s.clock.run(6_000);
          leader.mend();
          s.await("the command is answered", () -> !leader.answers.isEmpty());

          assertThat(leader.answers.remove()).asString().contains(OrderResult.LOST_LEAD);
          assertThat(s.story())
              .containsOnlyOnce(
                  "The switchover was aborted. This client has lost the lead, because ");
        });
  }
}
