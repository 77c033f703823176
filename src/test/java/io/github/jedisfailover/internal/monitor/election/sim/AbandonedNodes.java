package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The processes that still run although their name has moved. Each successor starts from a snapshot
 * of the volume, so it lacks what the original saves later, like a restored disk.
 */
final class AbandonedNodes {
  private final List<Original> originals = new ArrayList<>();
  private boolean ended;

  private record Original(SimNode process, NodeAddress name, SimConfigFile file) {}

  void add(SimNode process, SimNode successor) {
    originals.add(new Original(process, successor.name, process.file));
  }

  void end(Consumer<SimNode> kill) {
    originals.forEach(original -> kill.accept(original.process()));
    ended = true;
  }

  /** The records in the files of this node's originals, once no client can ask those any more. */
  List<ElectionRecord> savedByOriginalsOf(SimNode node) {
    return originals.stream()
        .filter(original -> ended && original.name().equals(node.name))
        .map(original -> Register.parse(original.file().setting).record())
        .filter(Objects::nonNull)
        .toList();
  }
}
