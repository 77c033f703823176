package io.github.jedisfailover.internal.monitor.core;

import static io.github.jedisfailover.internal.monitor.core.Script.GROUP;
import static io.github.jedisfailover.internal.monitor.core.Script.MASTER;
import static io.github.jedisfailover.internal.monitor.core.Script.ME;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_1;
import static io.github.jedisfailover.internal.monitor.core.Script.PEER_2;
import static io.github.jedisfailover.internal.monitor.core.Script.REPLICA_1;
import static io.github.jedisfailover.internal.monitor.core.Script.redis;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Data;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport.Startup;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Clients can reconnect before a monitor checks the master, so the usable process is published in
 * advance.
 */
class ProcessRuleTest {
  private final SentinelCore core =
      new SentinelCore(
          "me",
          ME,
          List.of(ME, PEER_1, PEER_2),
          new PersistentState("me", 0, List.of()),
          true,
          Departures.ALL,
          1);

  private MasterProcess published;
  private long now = 10_000;

  private void give(CoreInput input) {
    now += 10;
    for (CoreAction action : core.step(input, now)) {
      if (action instanceof CoreAction.PublishTopology news) {
        published = news.process();
      }
    }
  }

  private void watch(boolean certain) {
    MasterSettings settings = new MasterSettings(GROUP, 2, 1_000, 5_000, 1);
    give(new CoreInput.Watch(settings, MASTER, List.of(REPLICA_1), certain, Map.of()));
    give(new CoreInput.LinkDown(Script.peer(PEER_1), "refused"));
    give(new CoreInput.LinkDown(Script.peer(PEER_2), "refused"));
    give(new CoreInput.LinkUp(redis(REPLICA_1)));
    say(REPLICA_1, 500);
  }

  private void say(NodeAddress node, long uptime) {
    boolean master = node.equals(MASTER);
    Data data = new Data("h", 7, false, 0, "", 0, new Startup(false, 7, uptime));
    InfoReport info =
        new InfoReport(
            "run-" + node.host(),
            master,
            List.of(),
            master ? null : MASTER,
            false,
            false,
            master ? 0 : 1,
            100,
            0,
            true,
            false,
            "",
            data,
            InfoReport.Signs.NONE);
    give(new CoreInput.InfoRead(redis(node), info));
  }

  @Test
  void theMasterIsWithheldAtStartupUntilItsFirstInfoReply() {
    watch(true);
    assertThat(published).isEqualTo(MasterProcess.HELD);
    give(new CoreInput.LinkUp(redis(MASTER)));
    assertThat(published).isEqualTo(MasterProcess.HELD);
    say(MASTER, 500);
    assertThat(published).isEqualTo(MasterProcess.of("run-" + MASTER.host()));
  }

  /** The monitor's user may lack the permission to run INFO. */
  @Test
  void aConnectedMasterBecomesUsableEvenWithoutAnInfoReply() {
    watch(true);
    give(new CoreInput.LinkUp(redis(MASTER)));
    now += 1_000;
    give(new CoreInput.Tick());
    assertThat(published).isEqualTo(MasterProcess.ANY);
  }

  @Test
  void anUncertainInitialMasterIsWithheldWhileWaitingForOtherVoters() {
    watch(false);
    give(new CoreInput.LinkUp(redis(MASTER)));
    say(MASTER, 500);
    assertThat(published).isEqualTo(MasterProcess.HELD);
    now += 2_000;
    give(new CoreInput.Tick());
    assertThat(published)
        .as("nobody knows more")
        .isEqualTo(MasterProcess.of("run-" + MASTER.host()));
  }
}
