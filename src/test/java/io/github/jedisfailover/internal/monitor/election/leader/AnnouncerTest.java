package io.github.jedisfailover.internal.monitor.election.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.text.LoginSource;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.election.context.Context;
import io.github.jedisfailover.internal.monitor.election.message.Author;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Members;
import io.github.jedisfailover.internal.monitor.wire.InfoParser;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AnnouncerTest implements LeaderLinks.Listener {
  private static final Target MASTER = new Target.Redis("g", NodeAddress.parse("127.0.0.1:7001"));
  private static final Target REPLICA = new Target.Redis("g", NodeAddress.parse("127.0.0.1:7002"));

  @Test
  void anOrderWaitsForTheReplicasThatALateReplyOfTheMasterOutdates() {
    Context context =
        new Context(
            new MasterSettings("g", 1),
            Departures.ALL,
            () -> 1,
            Author.NONE,
            LoginSource.APPLICATION,
            (channel, result) -> {});
    PersistentState.Group group =
        new PersistentState.Group("g", MASTER.address(), 0, 0, List.of(), List.of());
    Members members = Members.of(Set.of(MASTER.address(), REPLICA.address()));
    ElectionRecord record =
        new ElectionRecord(
            "id", 1, 0, members, 0, 1_000, false, true, 0, group, List.of(), List.of(), false,
            true);
    Announcer announcer = new Announcer(context, record, heartbeat -> {}, Map::of);
    LeaderLinks links =
        new LeaderLinks(context, "0", record, List.of(), new HistoryKeeper(Author.NONE), this);
    announcer.change(
        new CoreAction.PublishTopology("g", TopologySnapshot.UNKNOWN, MasterProcess.ANY, ""));
    context.beginStep(1_100, Long.MAX_VALUE);
    announcer.announceIfDue(record, false, 0, links, () -> Readiness.FULL);
    assertThat(announcer.hasExaminedNodes()).isTrue();

    announcer.noteStep(reply(MASTER), List.of(new CoreAction.AskInfo(REPLICA)));
    assertThat(announcer.isReadyForOrders()).isFalse();

    announcer.noteStep(reply(REPLICA), List.of());
    assertThat(announcer.isReadyForOrders()).isTrue();
  }

  private static CoreInput reply(Target node) {
    return new CoreInput.InfoRead(node, InfoParser.parse(""));
  }

  @Override
  public void linkDown(NodeAddress node, ElectionInput.LinkLost loss) {}

  @Override
  public void resign(String reason) {}
}
