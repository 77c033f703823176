package io.github.jedisfailover.internal.monitor.election.identity;

import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.LabelledNode;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Decides which of the processes that a client has seen belong to the group, and as which node. */
@NullMarked
final class Identities {
  private final ElectionRecord record;
  private final Lookup lookup;

  /** The report of the process that keeps each label, by node ID. */
  private final Map<String, NodeReport> keepers = new TreeMap<>();

  /**
   * @param seen the reports by route
   */
  Identities(ElectionRecord record, Collection<NodeReport> seen, Lookup lookup) {
    this.record = record;
    this.lookup = lookup;
    Map<String, List<NodeReport>> claims = new TreeMap<>();
    for (NodeReport node : seen) {
      String claim = claim(node);
      if (!claim.isEmpty()) {
        claims.computeIfAbsent(claim, any -> new ArrayList<>()).add(node);
      }
    }
    claims.forEach((id, nodes) -> keeper(id, nodes).ifPresent(node -> keepers.put(id, node)));
  }

  /** The record can name a process before that has received its label. */
  private String claim(NodeReport node) {
    String label = hasOwnRegister(node) ? node.register().label() : "";
    return label.isEmpty()
        ? record.labelled(LabelledNode.idFor(node.runId())).map(LabelledNode::id).orElse("")
        : label;
  }

  /** A cloned volume repeats a label. Unless one process is recorded, none of them keeps it. */
  private Optional<NodeReport> keeper(String id, List<NodeReport> claims) {
    if (claims.size() == 1) {
      return Optional.of(claims.get(0));
    }
    Optional<NodeAddress> labelled = record.labelled(id).map(LabelledNode::address);
    boolean alone = claims.stream().map(NodeReport::runId).distinct().count() == 1;
    return claims.stream()
        .filter(node -> alone || isRecorded(node))
        .min(
            Comparator.comparing((NodeReport n) -> !record.addressOf(n.runId()).equals(labelled))
                .thenComparing(node -> !lookup.contains(node.address())));
  }

  boolean isRecorded(NodeReport node) {
    return record.addressOf(node.runId()).isPresent();
  }

  private boolean hasOwnRegister(NodeReport node) {
    ElectionRecord stored = node.register().record();
    return stored != null && stored.groupId().equals(record.groupId());
  }

  /** The node ID that this process keeps; empty if it counts as unlabelled. */
  String label(NodeReport node) {
    String claim = claim(node);
    NodeReport keeper = keepers.get(claim);
    return keeper != null && keeper.runId().equals(node.runId()) ? claim : "";
  }

  Optional<LabelledNode> entry(NodeReport node) {
    return record.labelled(label(node));
  }

  Optional<NodeReport> keeperOf(LabelledNode entry) {
    return Optional.ofNullable(keepers.get(entry.id()));
  }

  /** Why the process must be neither counted nor commanded; empty if it may be. */
  String whyRejected(NodeReport node) {
    if (isRecorded(node)) {
      return "";
    } else if (!hasOwnRegister(node) && !node.register().label().isEmpty()) {
      return "it has the label of another group";
    } else if (isStranger(node)) {
      return "it has data but no election state, and no configured node leads to its address";
    }
    return entry(node)
        .filter(entry -> isMisdirected(node.address(), entry.address()))
        .map(entry -> "its host name leads to the node " + entry.address() + ". Check DNS")
        .orElse("");
  }

  /** Only the record leads to this server, and the member would have been found in another way. */
  private boolean isStranger(NodeReport node) {
    NodeAddress address = node.address();
    InfoReport.Data data = node.info().data();
    String replicationId = record.group().nodes().record().replicationId();
    boolean replicated =
        !replicationId.isEmpty()
            && (replicationId.equals(data.history()) || replicationId.equals(data.former()));
    return !hasOwnRegister(node)
        && !replicated
        && (data.some() || data.loading())
        && IpText.isIp(address.host())
        && !lookup.leadsTo(address)
        && (record.group().nodes().names().containsValue(address)
            || record.labels().stream()
                .filter(n -> n.saved() || !n.names().isEmpty())
                .anyMatch(n -> n.address().equals(address)));
  }

  /** With TLS a route is a name, so it would lead to another node as soon as DNS is current. */
  private boolean isMisdirected(NodeAddress route, NodeAddress labelled) {
    return !route.equals(labelled)
        && !IpText.isIp(route.host())
        && record.members().all().contains(route)
        && lookup.contains(labelled);
  }
}
