package io.github.jedisfailover.internal.monitor.election.register;

import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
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
  private final List<NodeReport> reports;
  private final List<NodeReport> configured;

  /** The nodes that have a record of the group, valid or not. */
  private final List<NodeReport> holders;

  CopiedState(List<NodeReport> reports, Collection<NodeAddress> seeds, List<NodeReport> holders) {
    this.reports = reports;
    this.holders = holders;
    configured = reports.stream().filter(node -> seeds.contains(node.address())).toList();
  }

  /** Returns the group's record if a configured node has led the reader to another group. */
  Optional<ElectionRecord> origin() {
    List<NodeReport> elsewhere = holders.stream().filter(n -> !isAmong(n, configured)).toList();
    if (elsewhere.size() == holders.size()) {
      return Optional.empty(); // Only replication can have led to these nodes.
    }
    return elsewhere.stream()
        .flatMap(node -> Stream.ofNullable(node.register().record()))
        .max(ElectionRecord.AGE)
        .filter(record -> runsOn(elsewhere, record) && areMostSeedsOutside(record));
  }

  /**
   * A single restarted node may have been left behind when the group moved, and a foreign server at
   * a member's address may have received the register.
   */
  private static boolean runsOn(List<NodeReport> nodes, ElectionRecord record) {
    GroupRecord known = record.group().nodes().record();
    return nodes.stream()
            .filter(NodeReport::isValid)
            .map(NodeReport::runId)
            .anyMatch(
                id -> known.runId().isEmpty() || known.accepts(id) || known.member(id).isPresent())
        || record.members().hasMajority(nodes);
  }

  /** Beside a current member, unknown nodes are new ones unless they have a master of their own. */
  private boolean areMostSeedsOutside(ElectionRecord record) {
    List<NodeReport> valid = holders.stream().filter(NodeReport::isValid).toList();
    List<NodeReport> group =
        reports.stream()
            .filter(n -> record.nodes().contains(n.address()) || isAmong(n, valid))
            .toList();
    List<NodeReport> outside =
        configured.stream()
            .filter(n -> !isAmong(n, group) && !record.master().equals(n.info().masterAddress()))
            .filter(n -> group.stream().noneMatch(member -> replicatesFrom(n, member)))
            .toList();
    return 2 * outside.size() > configured.size()
        && (configured.stream().noneMatch(node -> isAmong(node, valid))
            || outside.stream().anyMatch(CopiedState::isLinked));
  }

  /** Compares processes, because a server can have several addresses. */
  private static boolean isAmong(NodeReport node, List<NodeReport> nodes) {
    return nodes.stream().anyMatch(other -> other.runId().equals(node.runId()));
  }

  /** A replication ID counts only on a working link, because a copied snapshot contains it too. */
  private static boolean replicatesFrom(NodeReport node, NodeReport member) {
    return member.address().equals(node.info().masterAddress())
        || isLinked(node)
            && member.info().master()
            && node.info().data().sameHistory(member.info().data());
  }

  private static boolean isLinked(NodeReport node) {
    return !node.info().master() && node.info().linkUp();
  }
}
