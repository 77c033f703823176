package io.github.jedisfailover.internal.monitor.election.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A leader whose application uses up the CPU, while the nodes answer at once. */
class SlowLeaderSimulationTest {
  @Test
  void itKeepsTheLeadAndReplacesACrashedMaster() {
    Scene.play(
        3,
        s -> {
          SimClient leader = s.startLeader();
          leader.slowMillis = 400;
          s.clock.run(15_000);

          s.node(0).crash(true);
          s.await(
              "it writes to a new master",
              () -> leader.master != s.node(0) && leader.hasWritableMaster());

          assertThat(s.term()).isEqualTo(1);
          s.node(0).start(0);
        });
  }

  /** An overdue replica would abstain, and the leader would first have to store a suspicion. */
  @Test
  void aReplicaWhoseReplyIsUnreadIsNotOverdue() {
    Scene.play(
        3,
        s -> {
          SimClient leader = s.startLeader();
          s.clock.run(2_000);
          long before = s.world.records.committed.sequence();

          s.node(0).crash(true);
          s.await(
              "the replicas have lost it",
              () -> !s.node(1).replication.up && !s.node(2).replication.up);
          s.node(1).stoppedUntil = s.clock.now + 350;
          s.node(2).stoppedUntil = s.clock.now + 350;
          s.clock.run(300);
          leader.starveParticipant(300); // The replies arrive in time, and are read too late.
          s.await("a replica is promoted", () -> s.node(1).isMaster() || s.node(2).isMaster());

          assertThat(s.world.records.committed.sequence()).isEqualTo(before + 1);
          s.node(0).start(0);
        });
  }

  @Test
  void unreadAcknowledgementsDoNotExtendTheStallLimit() {
    Scene.play(
        3,
        s -> {
          SimClient leader = s.startLeader();
          s.clock.run(2_000);
          s.once("CONFIG SET ignore-warnings", connection -> leader.starveParticipant(2_000));

          s.node(0).crash(true);
          s.await("a replica is promoted", () -> s.node(1).isMaster() || s.node(2).isMaster());

          assertThat(s.term()).isEqualTo(2);
          assertThat(s.story()).contains("because this JVM was paused");
          s.node(0).start(0);
        });
  }
}
