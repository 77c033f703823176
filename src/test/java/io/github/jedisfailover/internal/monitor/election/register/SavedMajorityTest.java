package io.github.jedisfailover.internal.monitor.election.register;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.wire.InfoParser;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * An election with saved votes has recorded the new addresses of the moved nodes {@code c} and
 * {@code d}, and has ended before their labels could follow. The master is absent.
 */
class SavedMajorityTest {
  private static final NodeAddress MASTER = address(1);
  private static final NodeAddress SURVIVOR = address(2);
  private static final NodeAddress NEW_C = address(13);
  private static final NodeAddress NEW_D = address(14);
  private static final NodeAddress ABSENT = address(5);
  private static final long EARLIER_TERM = 1;
  private static final long TERM = 2;

  @Test
  void aMovedNodeVotesAgainOnlyIfItHasPromisedTheTerm() {
    ElectionRecord newest = record(TERM, MASTER, SURVIVOR, NEW_C);
    assertThat(elects(newest, restarted(NEW_C, "c", TERM))).isTrue();
    assertThat(elects(newest, restarted(NEW_C, "c", EARLIER_TERM))).isFalse();
  }

  @Test
  void twoCopiesOfAMovedNodesFileDoNotBothVote() {
    ElectionRecord newest = record(TERM, MASTER, SURVIVOR, NEW_C, NEW_D, ABSENT);
    assertThat(elects(newest, restarted(NEW_C, "c", TERM), restarted(NEW_D, "d", TERM))).isTrue();
    assertThat(elects(newest, restarted(NEW_C, "c", TERM), restarted(NEW_D, "c", TERM))).isFalse();
  }

  private static boolean elects(ElectionRecord newest, NodeReport... moved) {
    List<NodeReport> reports = new ArrayList<>(List.of(moved));
    Register valid = new Register(Register.Kind.READABLE, "", runId(SURVIVOR), 1, TERM, newest);
    reports.add(new NodeReport(SURVIVOR, info(SURVIVOR), valid.withLabel("b"), null));
    List<NodeAddress> nodes = List.copyOf(newest.members().all());
    return SavedMajority.of(
            new Registers(reports, "shop", nodes, newest),
            new CoreInput.Seeds("shop", nodes, Map.of()),
            false,
            exited -> true)
        .isPresent();
  }

  private static NodeReport restarted(NodeAddress address, String label, long promised) {
    ElectionRecord saved = record(EARLIER_TERM, MASTER, SURVIVOR, address(3));
    Register register = new Register(Register.Kind.READABLE, "", "exited", 1, promised, saved);
    return new NodeReport(address, info(address), register.withLabel(label), null);
  }

  private static String runId(NodeAddress address) {
    return "%040x".formatted(address.host().hashCode());
  }

  private static InfoReport info(NodeAddress address) {
    return InfoParser.parse(
        "run_id:" + runId(address) + "\r\nuptime_in_seconds:60\r\nrole:slave\r\n");
  }

  private static ElectionRecord record(long term, NodeAddress... members) {
    List<LabelledNode> labels =
        List.of(
            new LabelledNode("b", SURVIVOR, true, List.of()),
            new LabelledNode("c", address(3), true, List.of()),
            new LabelledNode("d", address(4), true, List.of()));
    PersistentState.Group group =
        new PersistentState.Group(
            "shop", MASTER, 1, 1, Stream.of(members).skip(1).toList(), List.of());
    return new ElectionRecord(
        "0123",
        term,
        0,
        Members.of(Set.of(members)),
        0,
        1_000,
        false,
        false,
        1,
        group,
        List.of(),
        labels,
        false,
        true);
  }

  private static NodeAddress address(int host) {
    return new NodeAddress("10.0.0." + host, 6379);
  }
}
