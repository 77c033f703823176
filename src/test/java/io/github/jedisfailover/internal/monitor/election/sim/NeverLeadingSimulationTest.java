package io.github.jedisfailover.internal.monitor.election.sim;

import org.junit.jupiter.api.Test;

class NeverLeadingSimulationTest {
  @Test
  void aJobReplacesSubscriptionsThatHaveBecomeHalfOpen() {
    Scene.play(
        3,
        s -> {
          s.startLeader();
          s.world.mayLead = false;
          SimClient job = s.world.addClient(s.world.names(), false);
          s.awaitHealth();

          for (int i = 1; i <= 2; i++) {
            s.node(i).crash(false);
            s.node(i).start(0);
            s.clock.run(1_000);
          }

          s.await("the job misses the leader", () -> job.status.copies() < 0);
        });
  }
}
