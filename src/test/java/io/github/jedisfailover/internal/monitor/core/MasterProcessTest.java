package io.github.jedisfailover.internal.monitor.core;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_2;
import static io.github.jedisfailover.internal.monitor.core.Script.redis;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.GlobalSettings;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which master process the monitor publishes to clients. */
class MasterProcessTest {
  private static final MasterProcess FIRST = MasterProcess.of("run-10.0.0.1-0");

  private Script s = new Script(true);

  private void setKeyCountOnAllNodes(long keys) {
    for (NodeAddress a : List.of(MASTER, REPLICA_1, REPLICA_2)) {
      s.data.put(a, new Data("old", keys, false));
      s.info(a);
    }
  }

  private void restart() {
    s.give(new CoreInput.LinkDown(redis(MASTER), "reset"));
    s.restarts.merge(MASTER, 1, Integer::sum);
  }

  @Test
  void aNewProcessIsPublishedOnlyAfterItsInfoWasChecked() {
    setKeyCountOnAllNodes(7);
    assertThat(s.process()).isEqualTo(FIRST);
    restart();
    s.silent.add(MASTER);
    s.give(new CoreInput.LinkUp(redis(MASTER)));
    assertThat(s.published().master()).get().extracting(NodeView::reachable).isEqualTo(true);
    assertThat(s.process()).as("the one that is gone").isEqualTo(FIRST);
    s.silent.clear();
    s.info(MASTER);
    s.run(100);
    assertThat(s.process()).isEqualTo(MasterProcess.of("run-10.0.0.1-1"));
  }

  @Test
  void aWithheldMasterIsPublishedAsUnreachableAtTheSameAddress() {
    setKeyCountOnAllNodes(7);
    restart();
    s.data.put(MASTER, new Data("new", 0, false));
    s.give(new CoreInput.LinkUp(redis(MASTER)));
    s.run(50);
    assertThat(s.process()).isEqualTo(MasterProcess.HELD);
    assertThat(s.published().master())
        .hasValueSatisfying(
            m -> {
              assertThat(m.address()).isEqualTo(MASTER);
              assertThat(m.reachable()).isFalse();
            });
    assertThat(s.published().replicas()).as("reads go on").allMatch(NodeView::fitForReads);
    assertThat(s.master().withheld()).as("clients of Sentinels wait too").isTrue();
    assertThat(s.master().instance().flags()).startsWith("s_down,");
  }

  @Test
  void anyProcessIsUsableWithoutDeviationsFromSentinel() {
    s = Script.discovering(Departures.NONE, GlobalSettings.DEFAULT, GROUP);
    restart();
    s.give(new CoreInput.LinkUp(redis(MASTER)));
    s.run(100);
    assertThat(s.process()).isEqualTo(MasterProcess.ANY);
  }
}
