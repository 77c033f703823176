package io.github.jedisfailover.internal.monitor.election.register;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Detects servers that started from another group's {@code redis.conf}. The register in that file
 * names the other group's nodes, so a reader that trusted it would use and manage that group.
 */
@NullMarked
final class CopiedState {
  private CopiedState() {}

  /**
   * Returns the group's record if the seeds have its state only from their files, and most of those
   * that answer do not belong to the group as it runs on other nodes.
   */
  static Optional<ElectionRecord> origin(
      List<NodeReport> reports, Collection<NodeAddress> seeds, String groupId) {
    List<NodeReport> holders = reports.stream().filter(node -> holds(node, groupId)).toList();
    List<NodeReport> running = holders.stream().filter(NodeReport::isValid).toList();
    if (holders.stream().noneMatch(node -> seeds.contains(node.address()))
        || running.stream().anyMatch(node -> seeds.contains(node.address()))) {
      return Optional.empty();
    }
    List<NodeReport> configured =
        reports.stream().filter(node -> seeds.contains(node.address())).toList();
    return running.stream()
        .flatMap(node -> Stream.ofNullable(node.register().record()))
        .max(ElectionRecord.AGE)
        .filter(
            record ->
                2 * configured.stream().filter(node -> belongs(node, record, running)).count()
                    < configured.size());
  }

  private static boolean holds(NodeReport node, String groupId) {
    ElectionRecord record = node.register().record();
    return record != null && record.groupId().equals(groupId);
  }

  private static boolean belongs(NodeReport node, ElectionRecord record, List<NodeReport> running) {
    return record.nodes().contains(node.address())
        || running.stream().anyMatch(member -> replicatesWith(node, member));
  }

  /** A replication ID counts only on a working link, because a copied snapshot contains it too. */
  private static boolean replicatesWith(NodeReport node, NodeReport member) {
    return !node.info().master()
        && (member.address().equals(node.info().masterAddress())
            || node.info().linkUp() && node.info().data().sameHistory(member.info().data()));
  }
}
