package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * What the record of node election proves about the processes that answer.
 *
 * @param lastMaster the node that has the recorded master's run ID or label
 * @param survivors the recorded processes, which have not restarted
 * @param unidentified the nodes with nothing of this group, although its nodes save their labels
 */
@NullMarked
public record NodeOrigins(
    Optional<NodeAddress> lastMaster, Set<NodeAddress> survivors, Set<NodeAddress> unidentified) {
  static final NodeOrigins UNKNOWN = new NodeOrigins(Optional.empty(), Set.of(), Set.of());
}
