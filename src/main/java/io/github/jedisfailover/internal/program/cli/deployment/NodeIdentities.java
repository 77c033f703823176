package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.internal.program.doctor.NodeFacts;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Reduces the host names and addresses that were queried to one address for each node. */
@NullMarked
final class NodeIdentities {
  /** A running replica acknowledges every second. */
  private static final long LIVE_LAG_SECONDS = 1;

  private final List<NodeFacts> nodes = new ArrayList<>();
  private final Map<NodeAddress, NodeAddress> aliases = new HashMap<>();
  private final Set<NodeAddress> managed;
  private final HostLookup lookup;

  /**
   * @param managed the addresses that the monitors or the record use, which take precedence
   */
  NodeIdentities(
      List<NodeFacts> queried, Set<NodeAddress> managed, RecordedNodes located, HostLookup lookup) {
    this.lookup = lookup;
    this.managed = managed;
    Map<NodeAddress, NodeAddress> names = located.names();
    aliases.putAll(located.aliases());
    Comparator<NodeFacts> preferred =
        Comparator.comparing((NodeFacts n) -> !n.answered())
            .thenComparing(n -> !managed.contains(n.address()))
            .thenComparing(n -> !n.announced())
            .thenComparing(n -> !located.resolve(n.address()).equals(n.address()));
    for (NodeFacts node : queried.stream().sorted(preferred).toList()) {
      Optional<NodeFacts> same =
          nodes.stream().filter(kept -> isSame(node, kept, names)).findFirst();
      aliases.put(node.address(), same.orElse(node).address());
      if (same.isEmpty()) {
        nodes.add(node);
      }
    }
    aliases.putAll(names); // A name stands for its labelled node, wherever DNS leads.
    nodes.addAll(located.displaced());
  }

  /**
   * With TLS, a node may answer only under its name. The name of a stopped pod does not resolve.
   */
  private boolean isSame(NodeFacts node, NodeFacts kept, Map<NodeAddress, NodeAddress> names) {
    String runId = node.info().runId();
    return runId.isEmpty()
        ? kept.address().equals(names.get(node.address()))
            || lookup.isSame(node.address(), kept.address())
        : runId.equals(kept.info().runId());
  }

  /**
   * Omits the unreachable addresses that only a dead replication link refers to. A master lists a
   * vanished replica until {@code repl-timeout}, even if it is back at another address.
   */
  void omitAbandoned(Collection<NodeAddress> given) {
    Set<NodeAddress> used = new HashSet<>(managed);
    used.addAll(given);
    for (NodeFacts node : nodes) {
      node.info().masterAddress().filter(any -> node.info().linkUp()).ifPresent(used::add);
      node.info().replicas().stream()
          .filter(replica -> replica.lagSeconds() <= LIVE_LAG_SECONDS)
          .forEach(replica -> used.add(replica.address()));
    }
    List<NodeAddress> kept = used.stream().map(node -> aliases.getOrDefault(node, node)).toList();
    nodes.removeIf(n -> !n.answered() && !n.refuses() && !kept.contains(n.address()));
  }

  /** Monitors report no host names, so names that do not resolve are taken for their lost nodes. */
  void omitUnresolved() {
    omitLost(n -> lookup.address(n.address()).isEmpty());
  }

  /** Omits these unreachable addresses, if each can stand for an unreachable managed node. */
  void omitLost(Predicate<NodeFacts> mayBeAlias) {
    List<NodeFacts> lost = nodes.stream().filter(n -> !n.answered()).toList();
    List<NodeFacts> others =
        lost.stream().filter(n -> !managed.contains(n.address())).filter(mayBeAlias).toList();
    if (others.size() <= lost.stream().map(NodeFacts::address).filter(managed::contains).count()) {
      nodes.removeAll(others);
    }
  }

  List<NodeFacts> nodes() {
    return nodes;
  }

  Map<NodeAddress, NodeAddress> aliases() {
    return aliases;
  }
}
