package io.github.jedisfailover.internal.monitor.core.watch;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_2;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.Script.peer;
import static io.github.jedisfailover.internal.monitor.core.Script.redis;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.Script;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The nodes behave like pods, which restart with the same name and a different address. */
class SeedRuleTest {
  private static final NodeAddress MOVED = new NodeAddress("10.0.0.12", 7000);
  private static final Data FULL = new Data("old", 7, false);
  private static final Data EMPTY = new Data("new", 0, false);

  private final Script s = new Script(true, MASTER, REPLICA_1, REPLICA_2);

  @BeforeEach
  void everybodyHoldsTheSame() {
    s.reportMaster.clear();
    s.reportMaster.add(MASTER);
    for (NodeAddress a : List.of(MASTER, REPLICA_1, REPLICA_2)) {
      s.data.put(a, FULL);
      s.info(a);
    }
    s.run(2_000);
  }

  private void dies(NodeAddress node) {
    s.silent.add(node);
    s.listed = List.of(REPLICA_2);
    s.give(new CoreInput.LinkDown(redis(node), "reset"));
  }

  private void seeds(NodeAddress... now) {
    s.give(new CoreInput.Seeds(GROUP, List.of(now), Map.of()));
  }

  private void othersConfirm() {
    s.run(2_500);
    s.hello(PEER_1, 0, MASTER, 0);
    s.hello(PEER_2, 0, MASTER, 0);
    s.run(2_000);
  }

  private List<NodeAddress> demoted() {
    return s.all(CoreAction.MakeReplicaOf.class).stream().map(a -> a.target().address()).toList();
  }

  private List<NodeAddress> shown() {
    return s.published().nodes().stream().map(NodeView::address).toList();
  }

  @Test
  void anEmptyMasterUnderASeedsNameIsMadeAReplicaAndTheOldAddressForgotten() {
    dies(REPLICA_1);
    s.reportMaster.add(MOVED);
    s.data.put(MOVED, EMPTY);
    seeds(MASTER, MOVED, REPLICA_2);
    othersConfirm();
    assertThat(demoted()).containsOnly(MOVED);
    assertThat(shown()).containsExactlyInAnyOrder(MASTER, MOVED, REPLICA_2);
    List<CoreAction.Persist> stored = s.all(CoreAction.Persist.class);
    assertThat(stored.get(stored.size() - 1).state().group(GROUP).orElseThrow().replicas())
        .containsExactlyInAnyOrder(MOVED, REPLICA_2);
  }

  @Test
  void aSeedWithForeignDataIsNeitherDemotedNorPublished() {
    s.reportMaster.add(MOVED);
    s.data.put(MOVED, new Data("somebody else's", 3, false));
    seeds(MASTER, REPLICA_1, REPLICA_2, MOVED);
    othersConfirm();
    assertThat(demoted()).isEmpty();
    assertThat(shown()).doesNotContain(MOVED);
  }

  @Test
  void anAddressThatStillAnswersIsKept() {
    seeds(MASTER, REPLICA_2);
    s.run(5_000);
    assertThat(shown()).contains(REPLICA_1);
  }

  private void allMove(Data master, Data replica) {
    List<NodeAddress> now = new ArrayList<>();
    for (NodeAddress old : List.of(MASTER, REPLICA_1, REPLICA_2)) {
      dies(old);
      now.add(moved(old));
      s.data.put(moved(old), old.equals(MASTER) ? master : replica);
    }
    s.reportMaster.add(moved(MASTER));
    s.followed = moved(MASTER);
    s.listed = now.subList(1, 3);
    seeds(now.toArray(NodeAddress[]::new));
    elect(1);
  }

  private static NodeAddress moved(NodeAddress old) {
    return new NodeAddress(old.host().replace("10.0.0.", "10.0.9."), old.port());
  }

  @Test
  void whenNoKnownNodeAnswersTheGroupIsFoundAtItsSeeds() {
    allMove(EMPTY, EMPTY);
    assertThat(s.published().master().map(NodeView::address)).contains(moved(MASTER));
    assertThat(s.published().version().configEpoch()).isEqualTo(1);
    assertThat(s.all(CoreAction.MakeMaster.class)).as("it is one").isEmpty();
    assertThat(shown())
        .containsExactlyInAnyOrder(moved(MASTER), moved(REPLICA_1), moved(REPLICA_2));
  }

  /**
   * A failed election normally delays the next by two failover timeouts, six minutes by default.
   */
  @Test
  void aMasterAtANewSeedIsAdoptedWithoutBackoffAfterAFailoverWithoutACandidate() {
    for (NodeAddress old : List.of(MASTER, REPLICA_1, REPLICA_2)) {
      dies(old);
    }
    elect(1);
    assertThat(s.events()).contains("-failover-abort-no-good-slave");
    s.reportMaster.add(MOVED);
    s.data.put(MOVED, EMPTY);
    seeds(MOVED);
    elect(2);
    assertThat(s.published().master().map(NodeView::address)).contains(MOVED);
  }

  /** The old master may return with all the data and would become a replica of the empty node. */
  @Test
  void anEmptyMasterIsNotAdoptedWhileASeedThatMayHaveTheDataIsUnreachable() {
    for (NodeAddress old : List.of(MASTER, REPLICA_1, REPLICA_2)) {
      dies(old);
    }
    s.reportMaster.add(MOVED);
    s.data.put(MOVED, EMPTY);
    seeds(MASTER, MOVED);
    s.run(12_000); // This exceeds two failover timeouts.
    elect(1);
    assertThat(s.events()).contains("+odown").doesNotContain("+switch-master");
  }

  private void elect(long epoch) {
    s.run(2_500);
    s.give(new CoreInput.PeerAnswered(peer(PEER_1), GROUP, true, "*", 0));
    s.run(200);
    s.give(new CoreInput.PeerAnswered(peer(PEER_1), GROUP, true, "me", epoch));
    s.run(3_000);
  }

  /** The replicas would resynchronize from the empty master and lose their data. */
  @Test
  void anEmptyMasterIsNotAdoptedIfItsReplicasHaveData() {
    allMove(EMPTY, FULL);
    assertThat(s.events()).contains("+odown").doesNotContain("+switch-master");
  }
}
