package io.github.jedisfailover.internal.monitor.election.leader;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.election.message.Author;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.HistoryText;
import io.github.jedisfailover.internal.monitor.election.register.MasterHistory;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link MasterHistory} of one term. Its text only accompanies the writes of the record,
 * so it causes no commit and no rewrite.
 */
@NullMarked
final class HistoryKeeper {
  private static final String SWITCHOVER = "switchover";

  private final Author author;
  private MasterHistory history = MasterHistory.NONE;
  private String text = "";
  private boolean switchesOver; // Whether this leader has paused the current master's writes.

  HistoryKeeper(Author author) {
    this.author = author;
  }

  /** The text for the next write; empty if there is none. */
  String text() {
    return text;
  }

  /** See {@link MasterHistory#masterAgeMillis}. */
  long masterAgeMillis(long epoch) {
    return history.masterAgeMillis(epoch, author.wallSeconds().getAsLong());
  }

  /** Whether the master of this epoch is known to have received its role in a switchover. */
  boolean beganWithSwitchover(long epoch) {
    List<MasterHistory.Change> changes = history.changes();
    return !changes.isEmpty()
        && history.knownEpoch(changes.size()) == epoch
        && SWITCHOVER.equals(changes.get(changes.size() - 1).cause());
  }

  /** Adds what a seized node has, because the start scripts of the others may have dropped it. */
  void adopt(Register register, ElectionRecord latest) {
    keep(history.merge(MasterHistory.of(List.of(register), latest)), latest);
  }

  /**
   * Takes the result of one step of the core. The record names a new master after its promotion.
   *
   * @param order the operator's command that is running
   */
  void note(
      ElectionRecord before, ElectionRecord next, List<CoreAction> actions, @Nullable Order order) {
    for (CoreAction action : actions) {
      switchesOver |= action instanceof CoreAction.PauseWrites;
      switchesOver &=
          !(action instanceof CoreAction.Report event
              && event.name().startsWith("-failover-abort"));
    }
    long formerEpoch = before.group().configEpoch();
    long epoch = next.group().configEpoch();
    if (epoch <= formerEpoch) {
      return;
    }
    if (next.master().equals(before.master())) {
      keep(history.withSameMaster(formerEpoch, epoch), next);
      return;
    }
    boolean moved = masterOf(before).equals(masterOf(next));
    keep(
        history.with(
            new MasterHistory.Change(
                formerEpoch,
                epoch,
                epoch,
                author.wallSeconds().getAsLong(),
                moved ? before.master().toString() : masterOf(before),
                moved ? next.master().toString() : masterOf(next),
                order instanceof Order.Settle ? "settle" : cause(actions, order != null),
                author.name())),
        next);
    switchesOver = false;
  }

  private String cause(List<CoreAction> actions, boolean ordered) {
    for (CoreAction action : actions) {
      if (action instanceof CoreAction.PublishTopology topology && !topology.trouble().isEmpty()) {
        return "failover: the master " + topology.trouble();
      }
    }
    return ordered || switchesOver
        ? SWITCHOVER
        : "promoted by another party, and adopted at this time";
  }

  /** A host name still identifies the node after its address has changed. */
  private static String masterOf(ElectionRecord record) {
    for (Map.Entry<NodeAddress, NodeAddress> name : record.group().nodes().names().entrySet()) {
      if (name.getValue().equals(record.master())) {
        return name.getKey().toString();
      }
    }
    return record.master().toString();
  }

  private void keep(MasterHistory next, ElectionRecord record) {
    if (!next.equals(history)) {
      history = next;
      text = HistoryText.encode(next, record.groupId());
    }
  }
}
