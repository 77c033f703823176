package io.github.jedisfailover.internal.monitor.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.text.LoginSource;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.election.message.Author;
import io.github.jedisfailover.internal.monitor.election.message.ElectionAction;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LastingProblemTest {
  private final List<String> warnings = new ArrayList<>();
  private final List<Long> connecting = new ArrayList<>();
  private Participant participant;
  private ElectionAction.Status status;
  private long now;

  @ParameterizedTest(name = "mayLead: {0}")
  @ValueSource(booleans = {true, false})
  void isLoggedAgainOnlyIfItsKindOrItsNodesChange(boolean mayLead) {
    participant =
        new Participant(
            new MasterSettings("group", 1),
            mayLead,
            Departures.ALL,
            () -> 0,
            Author.NONE,
            LoginSource.APPLICATION);
    configure(7001, 7002, 7003);
    for (String reason : List.of("Connect timed out", "No route to host", "Connection refused")) {
      failConnections(reason);
      assertThat(status.readiness().obstacles()).singleElement().asString().contains(reason);
    }
    assertThat(warnings).hasSize(1);

    failConnections("certificate expired");
    assertThat(warnings).hasSize(2).last().asString().contains("certificate expired");

    configure(7004, 7002, 7003);
    failConnections("certificate expired");
    assertThat(warnings).last().asString().contains("127.0.0.1:7004");
  }

  private void configure(int... ports) {
    List<NodeAddress> nodes =
        IntStream.of(ports).mapToObj(port -> new NodeAddress("127.0.0.1", port)).toList();
    step(new ElectionInput.Nodes(new CoreInput.Seeds("group", nodes, Map.of()), Map.of()));
  }

  private void failConnections(String reason) {
    for (long end = now + 10_000; now < end; now += 50) {
      step(new ElectionInput.Tick());
      List<Long> links = List.copyOf(connecting);
      connecting.clear();
      links.forEach(
          link -> step(new ElectionInput.LinkLost(link, reason, CoreInput.LinkDown.Sign.NONE)));
    }
  }

  private void step(ElectionInput input) {
    for (ElectionAction action : participant.step(input, now)) {
      if (action instanceof ElectionAction.Connect connect) {
        connecting.add(connect.link());
      } else if (action instanceof ElectionAction.Status next) {
        status = next;
      } else if (action instanceof ElectionAction.Tell tell
          && tell.action() instanceof CoreAction.Note note
          && note.level() == CoreAction.Level.WARNING) {
        warnings.add(note.toString());
      }
    }
  }
}
