package io.github.jedisfailover.internal.client.execution.durability;

import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.lag.WriteOutcome;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The attempts of one call that a master has proven to be lost. The proof holds only for that
 * master and its successors, because its promotion can be abandoned for a replica that has the
 * write. Pure, and not thread-safe.
 */
@NullMarked
public final class LostAttempts {
  /** An attempt, and the replication ID of the latest master that lacked it. */
  private record Verdict(SentWrite write, String replicationId) {
    boolean holdsAt(NodeAddress node, Progress master) {
      return replicationId.equals(master.position().history())
          || replicationId.equals(master.former())
          || write.outcomeAt(node, master) == WriteOutcome.LOST;
    }
  }

  private List<Verdict> verdicts = List.of();

  public void add(SentWrite write, Progress master) {
    verdicts = new ArrayList<>(verdicts);
    verdicts.add(new Verdict(write, master.position().history()));
  }

  public boolean isEmpty() {
    return verdicts.isEmpty();
  }

  /**
   * Returns whether this master lacks all attempts too. If so, its successors inherit the proof.
   */
  public boolean confirmAt(NodeAddress node, Progress master) {
    if (!verdicts.stream().allMatch(verdict -> verdict.holdsAt(node, master))) {
      return false;
    }
    String latest = master.position().history();
    verdicts = verdicts.stream().map(verdict -> new Verdict(verdict.write(), latest)).toList();
    return true;
  }

  public void clear() {
    verdicts = List.of();
  }
}
