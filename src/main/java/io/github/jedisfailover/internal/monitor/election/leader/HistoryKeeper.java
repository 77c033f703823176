package io.github.jedisfailover.internal.monitor.election.leader;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.election.message.Author;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.HistoryText;
import io.github.jedisfailover.internal.monitor.election.register.MasterHistory;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the {@link MasterHistory} of one term. Its text only accompanies the writes of the record,
 * so it causes no commit and no rewrite.
 */
@NullMarked
final class HistoryKeeper {
  private final Author author;
  private MasterHistory history = MasterHistory.NONE;
  private String text = "";

  HistoryKeeper(Author author) {
    this.author = author;
  }

  /** The text for the next write; empty if there is none. */
  String text() {
    return text;
  }

  /** Adds what a seized node has, because the start scripts of the others may have dropped it. */
  void adopt(Register register, ElectionRecord latest) {
    keep(history.merge(MasterHistory.of(List.of(register), latest)), latest);
  }

  /**
   * Takes the result of one step of the core. The record names a new master after its promotion.
   *
   * @param settles whether an operator's {@code settle} is running
   */
  void note(ElectionRecord before, ElectionRecord next, List<CoreAction> actions, boolean settles) {
    long formerEpoch = before.group().configEpoch();
    long epoch = next.group().configEpoch();
    if (epoch <= formerEpoch) {
      return;
    }
    if (next.master().equals(before.master())) {
      keep(history.withSameMaster(formerEpoch, epoch), next);
      return;
    }
    keep(
        history.with(
            new MasterHistory.Change(
                formerEpoch,
                epoch,
                epoch,
                author.wallSeconds().getAsLong(),
                masterOf(before),
                masterOf(next),
                settles ? "settle" : cause(actions),
                author.name())),
        next);
  }

  private static String cause(List<CoreAction> actions) {
    for (CoreAction action : actions) {
      if (action instanceof CoreAction.PublishTopology topology && !topology.trouble().isEmpty()) {
        return "failover: the master " + topology.trouble();
      }
    }
    return "switchover";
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
