package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Registers;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Where the nodes of an election record are now. A record has a node's former address until a
 * leader has found the node at its new one.
 *
 * @param addresses the current address of each node
 * @param names the current address of each node that has a host name
 * @param moved the new addresses by the former ones
 */
@NullMarked
record RecordedNodes(
    List<NodeAddress> addresses,
    Map<NodeAddress, NodeAddress> names,
    Map<NodeAddress, NodeAddress> moved) {
  static final RecordedNodes NONE = new RecordedNodes(List.of(), Map.of(), Map.of());

  /**
   * @param read returns the registers of those of the given nodes that answer
   */
  static RecordedNodes locate(
      ElectionRecord record, Function<Set<NodeAddress>, List<NodeReport>> read) {
    Map<NodeAddress, NodeAddress> names = new TreeMap<>(record.group().nodes().names());
    Map<NodeAddress, NodeAddress> moved = new TreeMap<>();
    names.forEach(
        (name, before) ->
            HostLookup.address(name)
                .filter(any -> !HostLookup.isSame(name, before))
                .ifPresent(now -> moved.put(before, now)));
    Set<NodeAddress> nodes = withoutVacated(record);
    Set<NodeAddress> candidates = new TreeSet<>(nodes);
    candidates.addAll(moved.values());
    List<NodeReport> own =
        read.apply(candidates).stream()
            .filter(n -> Registers.whyForeign(n, record.group().name(), record.groupId()).isEmpty())
            .toList();
    moved.values().retainAll(own.stream().map(NodeReport::address).toList());
    // If a member still runs at its recorded address, this host resolves the names differently.
    if (own.stream()
        .filter(NodeReport::isValid)
        .map(NodeReport::address)
        .anyMatch(node -> moved.containsKey(node) && !moved.containsValue(node))) {
      moved.clear();
    }
    names.replaceAll((name, before) -> moved.getOrDefault(before, before));
    return new RecordedNodes(current(nodes, moved), names, moved);
  }

  /** After a move, a record keeps the former address while writes may depend on it. */
  private static Set<NodeAddress> withoutVacated(ElectionRecord record) {
    Set<NodeAddress> nodes = record.nodes();
    Collection<NodeAddress> named = record.group().nodes().names().values();
    if (!named.isEmpty()) {
      nodes.removeAll(record.group().nodes().former());
      nodes.addAll(named);
      nodes.add(record.master());
    }
    return nodes;
  }

  private static List<NodeAddress> current(
      Set<NodeAddress> nodes, Map<NodeAddress, NodeAddress> moved) {
    return nodes.stream().map(node -> moved.getOrDefault(node, node)).distinct().sorted().toList();
  }

  List<NodeAddress> current(Set<NodeAddress> nodes) {
    return current(nodes, moved);
  }

  /** Whether this is the name or the new address of a node that has moved. */
  boolean hasMoved(NodeAddress node) {
    return moved.values().stream().anyMatch(now -> HostLookup.isSame(node, now));
  }

  /** Whether a node has left this address, and no other node of the group has taken it. */
  boolean isFormer(NodeAddress address) {
    return moved.containsKey(address) && !addresses.contains(address);
  }

  boolean usesNames() {
    return !names.isEmpty() || addresses.stream().anyMatch(node -> !IpText.isIp(node.host()));
  }
}
