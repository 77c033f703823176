package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.ArrayList;
import java.util.List;

/**
 * Tells whether a node has lost a write through its own fault, or through a decision.
 *
 * <p>A restarted process cannot prove that its disk had every write. Its data are therefore
 * unproven until it has replicated from an accepted master, or has accepted a client's write.
 */
final class Retention {
  private final List<Replacement> replacements = new ArrayList<>();
  private boolean unproven;

  private record Replacement(DataSet before, DataSet after, boolean decided) {
    boolean removes(NodeData.Write write) {
      return write.isIn(before) && !write.isIn(after);
    }
  }

  void restarted() {
    unproven = true;
  }

  /** The node has applied the next part of this master's replication stream. */
  void continued(Retention master) {
    unproven &= master.unproven;
  }

  /** The process has accepted a write. */
  void used() {
    unproven = false;
  }

  /**
   * A full resynchronization replaces the node's data.
   *
   * @param decided false if the source has restarted as a master, and no monitor has accepted it
   */
  void replacing(DataSet own, DataSet masters, boolean decided) {
    if (!unproven && (!decided || own.in(masters) < own.writes)) {
      replacements.add(new Replacement(own.copy(), masters.copy(), decided));
    }
    unproven = !decided;
  }

  /** Whether the node has the write in proven data. It may be down, but has not started again. */
  boolean keeps(NodeData.Write write, DataSet own) {
    return !unproven && write.isIn(own);
  }

  /** Whether the monitors' choice of a master has removed the write from proven data. */
  boolean hasDiscarded(NodeData.Write write) {
    return replacements.stream().anyMatch(r -> r.decided() && r.removes(write));
  }

  /** Whether a restarted master's data have replaced proven ones before any decision. */
  boolean wasOverwritten(NodeData.Write write) {
    return replacements.stream().anyMatch(r -> !r.decided() && write.isIn(r.before()));
  }
}
