package io.github.jedisfailover.internal.monitor.core;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_2;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.Script.peer;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.OrderResult;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks that an earlier vote or an aborted attempt does not delay the next failover. */
class EarlyRetryTest {
  private final Script s = new Script(true);

  /**
   * The second peer agrees that the master is down. It votes for this monitor unless the epoch is
   * 0.
   */
  private void peerAgrees(long epoch) {
    String leader = epoch == 0 ? "*" : "me";
    s.give(new CoreInput.PeerAnswered(peer(PEER_2), GROUP, true, leader, epoch));
  }

  private void votesForTheFirstPeer() {
    s.hello(PEER_1, 0, MASTER, 0);
    s.give(new CoreInput.PeerAsked(1, MASTER, 1, "id-" + PEER_1.host()));
    assertThat(s.payloads("+vote-for-leader")).containsExactly("id-" + PEER_1.host() + " 1");
  }

  private boolean startedElection() {
    return s.events().contains("+try-failover");
  }

  private void failMaster() {
    s.silent.add(MASTER);
    s.run(1_700);
    peerAgrees(0);
    s.run(700);
  }

  @Test
  void aVoteForASwitchoverDoesNotDelayTheNextFailover() {
    votesForTheFirstPeer();
    s.run(3_000);
    failMaster();
    assertThat(startedElection()).isTrue();
  }

  @Test
  void startsAnElectionIfTheLeaderStaysUnreachable() {
    s.silent.add(MASTER);
    s.run(1_700);
    votesForTheFirstPeer();
    s.run(2_000);
    peerAgrees(0);
    s.run(700);
    assertThat(startedElection()).as("the leader is at work").isFalse();

    s.silent.add(PEER_1);
    s.give(new CoreInput.LinkDown(peer(PEER_1), "refused"));
    s.run(500);
    peerAgrees(0);
    assertThat(startedElection()).as("it may be back at once").isFalse();
    s.run(1_300);
    assertThat(startedElection()).isTrue();
  }

  @Test
  void retriesAnAbortedFailoverOnceAReplicaBecomesEligible() {
    s.priorities.put(REPLICA_1, 0);
    s.priorities.put(REPLICA_2, 0);
    s.run(11_000);
    assertThat(s.master().readiness().obstacles())
        .singleElement()
        .asString()
        .contains("No replica may be promoted", "CONFIG SET replica-priority 100");

    failMaster();
    peerAgrees(1);
    s.run(400);
    assertThat(s.events()).contains("-failover-abort-no-good-slave");
    s.run(1_000);
    assertThat(s.payloads("+try-failover")).as("tries nothing in vain").hasSize(1);

    s.priorities.put(REPLICA_2, 100);
    s.run(1_000);
    peerAgrees(0);
    s.run(700);
    peerAgrees(2);
    s.run(400);
    assertThat(s.all(CoreAction.MakeMaster.class))
        .extracting(a -> a.target().address())
        .containsExactly(REPLICA_2);
  }

  @Test
  void aVoterInTiltModeRejectsASwitchover() {
    s.now += 2_500;
    s.run(100);
    assertThat(s.order(new Order.Switchover(GROUP, Optional.empty())))
        .isInstanceOfSatisfying(
            OrderResult.Refused.class, r -> assertThat(r.text()).startsWith("TILT"));
  }
}
