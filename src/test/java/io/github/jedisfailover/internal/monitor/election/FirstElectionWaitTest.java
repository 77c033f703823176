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
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first election waits for a master that has just started. Only loading is a problem. */
class FirstElectionWaitTest {
  private static final List<NodeAddress> NODES =
      IntStream.of(7001, 7002, 7003).mapToObj(port -> new NodeAddress("127.0.0.1", port)).toList();

  private final Participant participant =
      new Participant(
          new MasterSettings("group", 1),
          true,
          Departures.ALL,
          () -> 0,
          Author.NONE,
          LoginSource.APPLICATION);
  private final Deque<ElectionInput> inputs = new ArrayDeque<>();
  private final Map<Long, NodeAddress> links = new HashMap<>();
  private final List<CoreAction.Note> notes = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({"0, NOTICE, to connect to the master", "1, WARNING, has loaded its data"})
  void isLoggedOnce(int loading, CoreAction.Level level, String text) {
    inputs.add(new ElectionInput.Nodes(new CoreInput.Seeds("group", NODES, Map.of()), Map.of()));
    for (long now = 0; now < 1_900; now += 50) {
      inputs.add(new ElectionInput.Tick());
      while (!inputs.isEmpty()) {
        participant.step(inputs.remove(), now).forEach(action -> carryOut(action, loading));
      }
    }

    assertThat(notes).map(CoreAction.Note::level).containsExactly(level);
    assertThat(notes.get(0).text()).startsWith("The first election").contains(text);
  }

  private void carryOut(ElectionAction action, int loading) {
    if (action instanceof ElectionAction.Connect connect) {
      links.put(connect.link(), connect.node());
    } else if (action instanceof ElectionAction.Send send) {
      String info = info(links.get(send.link()), loading);
      List<Object> replies = send.commands().stream().map(c -> reply(c, info)).toList();
      inputs.add(new ElectionInput.Replies(send.link(), replies));
    } else if (action instanceof ElectionAction.Tell tell
        && tell.action() instanceof CoreAction.Note note) {
      notes.add(note);
    }
  }

  private static Object reply(List<String> command, String info) {
    if (command.equals(NodeReport.INFO)) {
      return info;
    }
    return command.equals(NodeReport.READ) ? List.of(Register.SETTING, "") : "OK";
  }

  private static String info(NodeAddress node, int loading) {
    String role =
        node.equals(NODES.get(0))
            ? "loading:" + loading + "\r\nrole:master"
            : "role:slave\r\nmaster_host:127.0.0.1\r\nmaster_port:7001";
    return "run_id:%040d\r\nuptime_in_seconds:0\r\n%s\r\n".formatted(node.port(), role);
  }
}
