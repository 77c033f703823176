package io.github.jedisfailover.internal.monitor.core.quorum;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.ME;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_2;
import static io.github.jedisfailover.internal.monitor.core.Script.peer;
import static io.github.jedisfailover.internal.monitor.core.Script.redis;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.Script;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Hello;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Several voters have the same ID, as happens when a state directory is copied. */
class DuplicateIdRuleTest {
  private Script s = new Script(true);

  private void hello(NodeAddress from, String id) {
    s.give(new CoreInput.HelloHeard(new Hello(from, id, 0, GROUP, MASTER, 0), true));
  }

  private List<String> warnings() {
    return s.all(CoreAction.Note.class).stream()
        .filter(n -> n.level() == CoreAction.Level.WARNING)
        .map(CoreAction.Note::text)
        .toList();
  }

  private void failMaster() {
    s.silent.add(MASTER);
    s.give(new CoreInput.LinkDown(redis(MASTER), "reset"));
    s.run(1_100);
    s.give(new CoreInput.PeerAnswered(peer(PEER_2), GROUP, true, "*", 0));
    s.run(200);
  }

  @Test
  void warnsOnceForEachPairWithTheSameId() {
    hello(ME, "me");
    hello(PEER_1, "me");
    hello(PEER_1, "me");
    assertThat(warnings()).singleElement().asString().contains(ME.toString(), PEER_1.toString());
    hello(PEER_2, "other");
    assertThat(warnings()).hasSize(1);
    hello(PEER_1, "other");
    assertThat(warnings()).hasSize(2).last().asString().contains(PEER_1.toString());
    assertThat(s.master().peers()).extracting(p -> p.instance().runId()).contains("other");
  }

  /** The first voter can be elected safely, because the others with its ID do not request votes. */
  @Test
  void theFirstVoterWithADuplicateIdStartsAnElection() {
    hello(PEER_1, "me");
    failMaster();
    assertThat(s.events()).contains("+try-failover");
  }

  @Test
  void aLaterVoterWithADuplicateIdStartsAnElectionOnlyIfTheFirstIsDisconnected() {
    s = new Script(List.of(PEER_1, ME, PEER_2));
    hello(PEER_1, "me");
    failMaster();
    assertThat(s.events()).contains("+odown").doesNotContain("+try-failover");
    s.give(new CoreInput.LinkDown(peer(PEER_1), "reset"));
    s.give(new CoreInput.PeerAnswered(peer(PEER_2), GROUP, true, "*", 0));
    s.run(200);
    assertThat(s.events()).contains("+try-failover");
  }

  /** The peer IDs in a copied state may be correct only for the voter that wrote it. */
  @Test
  void anElectionIsDelayedAfterStartupBecauseAnEarlierVoterMayHaveTheSameId() {
    s = new Script(List.of(PEER_1, ME, PEER_2));
    failMaster();
    assertThat(s.events()).contains("+odown").doesNotContain("+try-failover");
    s.run(300);
    s.give(new CoreInput.PeerAnswered(peer(PEER_2), GROUP, true, "*", 0));
    s.run(300);
    assertThat(s.events()).contains("+try-failover");
  }
}
