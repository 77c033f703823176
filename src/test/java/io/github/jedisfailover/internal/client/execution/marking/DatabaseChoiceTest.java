package io.github.jedisfailover.internal.client.execution.marking;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.client.pool.marker.MarkerDatabase;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class DatabaseChoiceTest {
  private static final long SECOND = 1_000_000_000;
  private static final NodeAddress MASTER = new NodeAddress("master", 1);
  private static final NodeAddress REPLICA = new NodeAddress("replica", 1);
  private static final NodeView UP = NodeView.replica(REPLICA);
  private static final NodeView DOWN = new NodeView(REPLICA, NodeRole.REPLICA, false, false, false);

  private final DatabaseChoice choice = new DatabaseChoice(0);

  private void follow(NodeView replica, long now) {
    choice.follow(List.of(NodeView.master(MASTER), replica), List.of(), now);
  }

  private void answer(OptionalInt highest, long now) {
    choice
        .takeDue(true, now)
        .forEach(
            node -> choice.answered(node, node.equals(MASTER) ? OptionalInt.of(15) : highest, now));
  }

  private static NodeInfo listing(String first, String second) {
    return NodeInfo.parse(
        "slave0:ip=%s,port=1,state=online,offset=1,lag=0\r\nslave1:ip=%s,port=1,state=wait_bgsave,offset=0,lag=0\r\n"
            .formatted(first, second));
  }

  private static MarkerDatabase database(int number) {
    return MarkerDatabase.upTo(number, 0);
  }

  @Test
  void aWriteWaitsOnlyBrieflyForTheFirstAnswer() {
    follow(DOWN, 0);
    choice.takeDue(false, 0);
    choice.answered(MASTER, OptionalInt.of(15), 0);
    assertThat(choice.database(0)).isEmpty();
    assertThat(choice.patienceNanos(0)).isEqualTo(SECOND / 4);
    assertThat(choice.patienceNanos(SECOND)).isZero();
  }

  @Test
  void aNodeThatHasNeverAnsweredIsQueriedAgainOnlyWhileTheClientWrites() {
    follow(UP, 0);
    answer(OptionalInt.empty(), 0);
    assertThat(choice.database(0)).contains(MarkerDatabase.OWN);
    assertThat(choice.takeDue(true, SECOND / 2)).isEmpty();
    assertThat(choice.takeDue(false, SECOND)).isEmpty();
    answer(OptionalInt.of(7), SECOND);
    assertThat(choice.database(SECOND)).contains(database(7));
    assertThat(choice.takeDue(true, 100 * SECOND)).isEmpty();
  }

  @Test
  void aNodeThatIsDownKeepsItsDatabasesForAMinute() {
    follow(UP, 0);
    answer(OptionalInt.of(15), 0);
    follow(DOWN, 100 * SECOND);
    answer(OptionalInt.empty(), 130 * SECOND);
    assertThat(choice.database(159 * SECOND)).contains(database(15));
    assertThat(choice.database(160 * SECOND)).contains(MarkerDatabase.OWN);
  }

  @Test
  void aNodeThatReturnsIsQueriedAtOnce() {
    follow(UP, 0);
    answer(OptionalInt.of(15), 0);
    follow(DOWN, 1);
    follow(UP, 2);
    answer(OptionalInt.of(3), 2);
    assertThat(choice.database(2)).contains(database(3));
  }

  @Test
  void aReplicaThatOnlyTheMasterListsKeepsTheKeysInTheApplicationsDatabase() {
    follow(UP, 0);
    answer(OptionalInt.of(15), 0);
    choice.masterReported(listing("a", "b"));
    assertThat(choice.database(0)).contains(MarkerDatabase.OWN);
    choice.masterReported(listing("a", "a")); // A replica that reconnects can have two links.
    assertThat(choice.database(0)).contains(database(15));
  }
}
