package io.github.jedisfailover.internal.monitor.core.quorum;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_2;
import static io.github.jedisfailover.internal.monitor.core.Script.peer;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.Script;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * One peer has marked the master as down. The other peer still reaches the master but votes for
 * this monitor.
 */
class ElectionTest {
  private final Script s = new Script(true);

  @BeforeEach
  void aMajorityHasVoted() {
    s.silent.add(MASTER);
    s.run(1_500);
    s.give(new CoreInput.PeerAnswered(peer(PEER_1), GROUP, true, "*", 0));
    s.run(200);
    s.give(new CoreInput.PeerAnswered(peer(PEER_2), GROUP, false, "me", 1));
    s.run(100);
  }

  @Test
  void theElectionIsWonOnceAQuorumThatSeesTheMasterDownHasVoted() {
    assertThat(s.events()).contains("+try-failover").doesNotContain("+elected-leader");
    s.give(new CoreInput.PeerAnswered(peer(PEER_1), GROUP, true, "another", 1));
    assertThat(s.events()).contains("+elected-leader");
  }

  /** Clients may hold a lease from these two peers. */
  @Test
  void theElectionIsNotWonIfBothPeersReachTheMasterWhenTheyVote() {
    s.give(new CoreInput.PeerAnswered(peer(PEER_1), GROUP, false, "me", 1));
    s.run(100);
    assertThat(s.events()).contains("+try-failover").doesNotContain("+elected-leader");
  }

  /** The lease replies of such a peer do not reveal this election to clients. */
  @Test
  void aPeerThatCannotStoreItsVoteDoesNotCompleteTheQuorum() {
    s.give(new CoreInput.PeerAnswered(peer(PEER_1), GROUP, true, "*", 1));
    s.run(100);
    assertThat(s.events()).contains("+try-failover").doesNotContain("+elected-leader");
  }
}
