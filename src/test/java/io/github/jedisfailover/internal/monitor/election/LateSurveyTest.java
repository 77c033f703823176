package io.github.jedisfailover.internal.monitor.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.text.LoginSource;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.settings.Departures;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.election.message.Author;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LateSurveyTest {
  private static final String BLAME = "reaches no node";

  private final Participant participant =
      new Participant(
          new MasterSettings("group", 1),
          true,
          Departures.ALL,
          () -> 0,
          Author.NONE,
          LoginSource.APPLICATION);

  @BeforeEach
  void beginSurvey() {
    List<NodeAddress> nodes =
        Stream.of(1, 2, 3).map(port -> new NodeAddress("127.0.0.1", port)).toList();
    participant.step(
        new ElectionInput.Nodes(new CoreInput.Seeds("group", nodes, Map.of()), Map.of()), 0);
  }

  @Test
  void aPunctualParticipantReportsSilentNodes() {
    assertThat(actionsAt(1_500)).contains(BLAME);
  }

  @Test
  void aLateParticipantWaitsUntilItsConnectionsTimeOut() {
    assertThat(actionsAt(3_000)).doesNotContain(BLAME);
    assertThat(actionsAt(6_000)).doesNotContain(BLAME);
    assertThat(actionsAt(11_000)).contains(BLAME);
  }

  private String actionsAt(long millis) {
    return participant.step(new ElectionInput.Tick(), millis).toString();
  }
}
