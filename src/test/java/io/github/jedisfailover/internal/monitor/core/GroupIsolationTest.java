package io.github.jedisfailover.internal.monitor.core;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_2;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.Script.peer;
import static io.github.jedisfailover.internal.monitor.core.TestGroup.EMPTY;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A step that concerns one group does no work for another. */
class GroupIsolationTest {
  private static final String OTHER = "other";
  private static final NodeAddress OTHER_MASTER = new NodeAddress("10.0.5.1", 7000);

  /** The other group has a decision due, which any step that worked on it would publish. */
  @Test
  void inputsOfOneGroupProduceNoActionForAnother() {
    TestGroup g = TestGroup.running();
    Script s = g.script;
    s.reportMaster.add(OTHER_MASTER);
    s.silent.addAll(List.of(PEER_1, PEER_2));
    s.give(
        new CoreInput.Watch(new MasterSettings(OTHER, 2), OTHER_MASTER, List.of(), true, Map.of()));
    g.run(950);
    s.now += 75;
    s.silent.clear();
    s.actions.clear();

    s.info(REPLICA_1);
    s.give(new CoreInput.Hint(GROUP, REPLICA_2));
    s.give(new CoreInput.Seeds(GROUP, TestGroup.NODES, Map.of()));
    g.restartMaster(EMPTY);
    s.give(new CoreInput.PeerAnswered(peer(PEER_1), GROUP, true, "*", 0));
    s.give(new CoreInput.PeerAsked(1, MASTER, 1, "candidate"));
    g.promote(REPLICA_1);
    s.hello(PEER_1, 1, REPLICA_1, 1);

    assertThat(s.events()).contains("+odown", "+switch-master");
    assertThat(s.actions)
        .filteredOn(a -> !(a instanceof CoreAction.Persist))
        .noneMatch(a -> a.toString().contains(OTHER));
    assertThat(s.core.view(s.now).master(OTHER).orElseThrow().record().runId()).isEmpty();

    s.actions.clear();
    g.run(25);
    assertThat(s.all(CoreAction.PublishTopology.class))
        .anyMatch(a -> OTHER.equals(a.masterName()) && !a.process().held());
  }
}
