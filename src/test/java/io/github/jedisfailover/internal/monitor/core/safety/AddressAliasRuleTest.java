package io.github.jedisfailover.internal.monitor.core.safety;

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
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.GlobalSettings;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Each server has an address in a second network, which the servers use among themselves. */
class AddressAliasRuleTest {
  private static final NodeAddress INNER_MASTER = inner(MASTER);
  private static final NodeAddress INNER_1 = inner(REPLICA_1);
  private static final NodeAddress INNER_2 = inner(REPLICA_2);
  private static final InfoReport.Data COPY = new InfoReport.Data("history", 7, false);

  private final Script s = new Script(true);

  private static NodeAddress inner(NodeAddress outer) {
    return new NodeAddress(outer.host().replace("10.0.0.", "192.168.0."), outer.port());
  }

  /** The monitor already knows the nodes by their outer addresses. */
  private void replicateOverInnerAddresses() {
    for (NodeAddress a : List.of(MASTER, REPLICA_1, REPLICA_2)) {
      s.aliases.put(inner(a), a);
      s.data.put(a, COPY);
    }
    s.listed = List.of(INNER_1, INNER_2);
    s.followed = INNER_MASTER;
    s.run(11_000);
  }

  private void failMasterAndWinElection() {
    s.silent.add(MASTER);
    s.silent.add(INNER_MASTER);
    s.give(new CoreInput.LinkDown(redis(MASTER), "reset"));
    s.run(1_100);
    s.give(new CoreInput.PeerAnswered(peer(PEER_1), GROUP, true, "*", 0));
    s.run(100);
    s.give(new CoreInput.PeerAnswered(peer(PEER_1), GROUP, true, "me", 1));
    s.run(100);
  }

  private List<NodeAddress> shown() {
    return s.published().nodes().stream().map(NodeView::address).toList();
  }

  @Test
  void aServerWithTwoAddressesIsListedOnce() {
    replicateOverInnerAddresses();
    assertThat(shown()).containsExactlyInAnyOrder(MASTER, REPLICA_1, REPLICA_2);
    assertThat(s.master().replicas())
        .extracting(r -> r.instance().address())
        .containsExactly(REPLICA_1, REPLICA_2);
    assertThat(s.payloads("+slave")).hasSize(2);
    List<CoreAction.Persist> stored = s.all(CoreAction.Persist.class);
    assertThat(stored.get(stored.size() - 1).state().group(GROUP).orElseThrow().replicas())
        .containsExactly(REPLICA_1, REPLICA_2);
  }

  @Test
  void replicasThatReachTheirMasterByAnotherAddressAreLeftAlone() {
    replicateOverInnerAddresses();
    s.run(30_000);
    assertThat(s.events()).doesNotContain("+fix-slave-config");
    assertThat(s.published().nodes()).allMatch(NodeView::linkUp);
  }

  @Test
  void thePromotedReplicaIsNotMadeAReplicaOfItself() {
    replicateOverInnerAddresses();
    failMasterAndWinElection();
    assertThat(s.all(CoreAction.MakeMaster.class)).hasSize(1);
    NodeAddress promoted = s.all(CoreAction.MakeMaster.class).get(0).target().address();
    assertThat(promoted).isIn(REPLICA_1, REPLICA_2);
    s.reportMaster.set(0, promoted);
    s.followed = promoted;
    s.listed = List.of(INNER_1, INNER_2);
    s.run(30_000);
    assertThat(s.published().master().orElseThrow().address()).isEqualTo(promoted);
    assertThat(s.all(CoreAction.MakeReplicaOf.class))
        .isNotEmpty()
        .noneMatch(a -> a.target().address().equals(inner(promoted)))
        .noneMatch(a -> a.target().address().equals(promoted));
  }

  /** With mapped container ports, the address that clients use is unreachable from a container. */
  @Test
  void aReplicaThatCannotReachTheMasterTriesTheAddressThatServersUse() {
    replicateOverInnerAddresses();
    failMasterAndWinElection();
    NodeAddress promoted = s.all(CoreAction.MakeMaster.class).get(0).target().address();
    NodeAddress other = promoted.equals(REPLICA_1) ? REPLICA_2 : REPLICA_1;
    s.reportMaster.set(0, promoted);
    s.strays.put(other, promoted);
    s.run(25_000);
    assertThat(s.all(CoreAction.MakeReplicaOf.class))
        .filteredOn(a -> a.target().address().equals(other))
        .extracting(CoreAction.MakeReplicaOf::master)
        .startsWith(promoted)
        .contains(inner(promoted));
  }

  /** A restart is seen at one address first, so the two run IDs differ briefly. */
  @Test
  void aRestartedServerIsStillListedOnce() {
    replicateOverInnerAddresses();
    s.silent.add(REPLICA_1);
    s.restarts.put(REPLICA_1, 1);
    s.info(INNER_1);
    s.run(500);
    assertThat(shown()).doesNotContain(INNER_1);
    s.silent.clear();
    s.run(11_000);
    assertThat(shown()).containsExactlyInAnyOrder(MASTER, REPLICA_1, REPLICA_2);
    assertThat(s.payloads("+reboot")).hasSize(1);
  }

  @Test
  void anAliasThatIsReassignedToAnotherServerBecomesASeparateNode() {
    replicateOverInnerAddresses();
    s.aliases.remove(INNER_1);
    s.run(41_000);
    assertThat(shown()).containsExactlyInAnyOrder(MASTER, REPLICA_1, REPLICA_2, INNER_1);
  }

  @Test
  void aPeerMayReferToTheMasterByAnAlias() {
    s.aliases.put(INNER_MASTER, MASTER);
    s.hello(PEER_1, 0, INNER_MASTER, 0);
    s.hello(PEER_2, 0, INNER_MASTER, 0);
    s.silent.add(MASTER);
    s.run(2_000);
    s.give(new CoreInput.PeerAsked(1, INNER_MASTER, 0, "*"));
    assertThat(s.all(CoreAction.AnswerPeer.class))
        .singleElement()
        .matches(CoreAction.AnswerPeer::down);
    assertThat(s.published().master().orElseThrow().address()).isEqualTo(MASTER);
  }

  @Test
  void tiltEndsEvenIfAPeerRefersToTheMasterByAnAlias() {
    s.aliases.put(INNER_MASTER, MASTER);
    s.hello(PEER_1, 0, INNER_MASTER, 0);
    s.run(2_000);
    s.now += 2_500;
    s.run(2_300);
    s.hello(PEER_1, 0, INNER_MASTER, 0);
    s.run(200);
    assertThat(s.events()).contains("+tilt", "-tilt");
  }

  /** This happens behind a NAT, or if the servers have a private network. */
  @Test
  void unreachableInnerAddressesAreNotListedAsSeparateReplicas() {
    Script far = new Script(true, REPLICA_1, REPLICA_2);
    far.silent.addAll(List.of(INNER_MASTER, INNER_1, INNER_2));
    far.data.putAll(Map.of(MASTER, COPY, REPLICA_1, COPY, REPLICA_2, COPY));
    far.reportMaster.removeAll(List.of(REPLICA_1, REPLICA_2));
    far.listed = List.of(INNER_1, INNER_2);
    far.followed = INNER_MASTER;
    far.run(31_000);
    assertThat(far.published().nodes())
        .extracting(NodeView::address)
        .containsExactlyInAnyOrder(MASTER, REPLICA_1, REPLICA_2);
  }

  @Test
  void aLoopbackAddressRefersToTheHostOfTheReportingNode() {
    NodeAddress here = new NodeAddress("127.0.0.1", 7001);
    s.listed = List.of(REPLICA_1, here);
    s.run(11_000);
    assertThat(s.all(CoreAction.OpenLink.class))
        .extracting(a -> a.target().address())
        .contains(new NodeAddress(MASTER.host(), 7001))
        .doesNotContain(here);
  }

  @Test
  void eachAddressIsASeparateNodeWithoutDeviationsFromSentinel() {
    Script plain = Script.discovering(Departures.NONE, GlobalSettings.DEFAULT, GROUP);
    plain.aliases.put(INNER_1, REPLICA_1);
    plain.listed = List.of(REPLICA_1, INNER_1);
    plain.run(11_000);
    assertThat(plain.master().replicas())
        .extracting(r -> r.instance().address())
        .contains(REPLICA_1, INNER_1);
  }
}
