package io.github.jedisfailover.internal.monitor.election.register;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What the record knows about the node that carries one label. Earlier releases drop these entries,
 * and the next leader rebuilds them from the nodes' labels.
 *
 * @param id the node ID in the label
 * @param address where the node's last recorded process was known
 * @param saved whether the node's configuration file has the label and the {@link DecisiveState}
 * @param names the host names that stand for the node
 */
@NullMarked
public record LabelledNode(String id, NodeAddress address, boolean saved, List<NodeAddress> names) {
  private static final int ID_DIGITS = 8;

  public LabelledNode {
    names = names.stream().distinct().sorted().toList();
  }

  /** The ID for a node whose running process gets a new label. */
  public static String idFor(String runId) {
    return runId.substring(0, Math.min(runId.length(), ID_DIGITS));
  }
}
