package io.github.jedisfailover.internal.monitor.core.safety;

import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.Script;
import io.github.jedisfailover.internal.monitor.core.TestGroup;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import org.junit.jupiter.api.Test;

/** The monitors notice a failure or a manual failover at slightly different times. */
class AdoptionElectionTest {
  private final TestGroup g = TestGroup.running();

  /** A second leader would detach the node that the first has just promoted. */
  @Test
  void aMonitorLeavesTimeToTheCandidateForWhichItHasJustVoted() {
    g.script.reportMaster.remove(MASTER);
    g.promote(REPLICA_1);
    g.script.info(MASTER);
    g.script.info(REPLICA_1);
    g.script.info(REPLICA_2);
    g.run(800);
    g.script.give(new CoreInput.PeerAsked(7, MASTER, 1, "candidate"));
    assertThat(g.script.events()).contains("+vote-for-leader").doesNotContain("+sdown");

    g.run(400);
    g.stand();
    assertThat(g.script.events()).contains("+odown").doesNotContain("+try-failover");

    g.run(1_000);
    assertThat(g.script.events()).contains("+try-failover");
  }

  @Test
  void aMonitorLeavesTimeToACandidateOfWhichItKnowsOnlyTheEpoch() {
    Script s = Script.with(MasterOption.COPIES, 1);
    s.silent.add(MASTER);
    s.run(5_000);
    s.hello(PEER_1, 1, MASTER, 0);

    s.give(new CoreInput.PeerAnswered(Script.peer(PEER_1), Script.GROUP, true, "*", 0));
    s.run(400);
    assertThat(s.events()).contains("+odown").doesNotContain("+try-failover");

    s.run(1_000);
    assertThat(s.events()).contains("+try-failover");
  }
}
