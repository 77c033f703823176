package io.github.jedisfailover.internal.monitor.election.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.text.LoginSource;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.election.identity.NodeMap;
import io.github.jedisfailover.internal.monitor.election.message.Author;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Members;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class RoutesTest {
  private static final NodeAddress ROUTE = NodeAddress.parse("10.0.0.1:6379");
  private static final String RUN_ID = "a".repeat(40);

  private final List<Consumer<Optional<NodeReport>>> probes = new ArrayList<>();
  private final Routes routes =
      new Context(
              new MasterSettings("g", 1),
              Departures.ALL,
              () -> 1,
              Author.NONE,
              LoginSource.APPLICATION,
              (channel, result) -> probes.add(result))
          .routes();

  private static ElectionRecord record() {
    NodeAddress master = NodeAddress.parse("127.0.0.1:7001");
    PersistentState.Group group =
        new PersistentState.Group("g", master, 0, 0, List.of(), List.of());
    Members members = Members.of(Set.of(master));
    return new ElectionRecord(
        "id", 1, 0, members, 0, 1_000, false, true, 0, group, List.of(), List.of(), false, true);
  }

  @Test
  void theResultOfAProbeLastsAsLongAsItsTime() {
    routes.probe(ROUTE, 10_000);
    probes.get(0).accept(NodeReport.ofInfo(ROUTE, "run_id:" + RUN_ID + "\r\nrole:master\r\n"));

    routes.surveyed(null, List.of());

    assertThat(routes.isProbed(ROUTE)).isTrue();
    assertThat(routes.leadsTo(ROUTE, RUN_ID)).isTrue();
  }

  @Test
  void aDiscardedProbeIsRepeatedAtOnce() {
    routes.probe(ROUTE, 10_000);
    probes.get(0).accept(Optional.empty());

    routes.discardProbe(ROUTE);
    assertThat(routes.isProbed(ROUTE)).isFalse();

    routes.probe(ROUTE, 10_000);
    assertThat(probes).hasSize(2);
  }

  @Test
  void onlyAChangedRecordRenewsTheMap() {
    routes.use(record());
    NodeMap map = routes.map();

    routes.use(record());
    assertThat(routes.map()).isSameAs(map);

    routes.use(record().next());
    assertThat(routes.map()).isNotSameAs(map);
  }
}
