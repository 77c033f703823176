package io.github.jedisfailover.internal.monitor.election.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.election.identity.NodeMap;
import io.github.jedisfailover.internal.monitor.election.message.Author;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Members;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RoutesTest {
  private static ElectionRecord record() {
    NodeAddress master = NodeAddress.parse("127.0.0.1:7001");
    PersistentState.Group group =
        new PersistentState.Group("g", master, 0, 0, List.of(), List.of());
    Members members = Members.of(Set.of(master));
    return new ElectionRecord(
        "id", 1, 0, members, 0, 1_000, false, true, 0, group, List.of(), List.of(), false);
  }

  @Test
  void onlyAChangedRecordRenewsTheMap() {
    Routes routes =
        new Context(
                new MasterSettings("g", 1),
                Departures.ALL,
                () -> 1,
                Author.NONE,
                (channel, result) -> {})
            .routes();
    routes.use(record());
    NodeMap map = routes.map();

    routes.use(record());
    assertThat(routes.map()).isSameAs(map);

    routes.use(record().next());
    assertThat(routes.map()).isNotSameAs(map);
  }
}
