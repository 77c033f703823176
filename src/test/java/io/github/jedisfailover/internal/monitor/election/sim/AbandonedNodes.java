package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The processes that still run although their name has moved. Each successor starts from a snapshot
 * of the volume, so it lacks what the original saves later, like a restored disk.
 */
final class AbandonedNodes {
  private final List<Original> originals = new ArrayList<>();
  private boolean ended;

  private record Original(SimNode process, NodeAddress name, SimConfigFile file, String snapshot) {}

  void add(SimNode process, SimNode successor) {
    originals.add(new Original(process, successor.name, process.file, process.file.setting));
  }

  void end(Consumer<SimNode> kill) {
    originals.forEach(original -> kill.accept(original.process()));
    ended = true;
  }

  /**
   * Whether the node has not replicated since its snapshot, after which its original has written.
   */
  boolean hasOnlySnapshotBefore(SimNode node, NodeData.Write write) {
    return node.data.isCopyOfVolume()
        && originals.stream()
            .anyMatch(o -> o.name().equals(node.name) && o.process().data.has(write));
  }

  /** Whether an original of this node has saved such a record after the snapshot, and has ended. */
  boolean savedAfterSnapshot(SimNode node, Predicate<ElectionRecord> wanted) {
    return ended
        && originals.stream()
            .filter(original -> original.name().equals(node.name))
            .filter(original -> !wanted.test(Register.parse(original.snapshot()).record()))
            .anyMatch(original -> wanted.test(Register.parse(original.file().setting).record()));
  }
}
