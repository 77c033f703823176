package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.ArrayList;
import java.util.List;

/** The writes that clients have acknowledged, and that are not known to be lost. */
public final class AcknowledgedWrites {
  private final List<NodeData.Write> all = new ArrayList<>();

  /** The writes that no other one includes. Unless a write is lost, there is only one. */
  private final List<NodeData.Write> newest = new ArrayList<>();

  public void add(NodeData.Write write) {
    all.add(write);
    noteNewest(write);
  }

  private void noteNewest(NodeData.Write write) {
    if (newest.stream().noneMatch(other -> other.includes(write))) {
      newest.removeIf(write::includes);
      newest.add(write);
    }
  }

  /**
   * @param contents the last write of a node
   */
  public boolean areAllIn(NodeData.Write contents) {
    return newest.stream().allMatch(contents::includes);
  }

  /** Returns the writes that a node with this last write lacks. */
  public List<NodeData.Write> missingFrom(NodeData.Write contents) {
    return areAllIn(contents)
        ? List.of()
        : all.stream().filter(write -> !contents.includes(write)).toList();
  }

  /** Gives up the writes that this master lacks. All others must still survive. */
  public void retainOnly(NodeData.Write contents) {
    all.removeIf(write -> !contents.includes(write));
    newest.clear();
    all.forEach(this::noteNewest);
  }
}
