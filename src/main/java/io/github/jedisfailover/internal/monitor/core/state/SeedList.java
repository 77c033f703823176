package io.github.jedisfailover.internal.monitor.core.state;

import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** The configured nodes of a group, and the addresses that their host names have resolved to. */
@NullMarked
public final class SeedList {
  private List<NodeAddress> current = List.of();
  private Map<NodeAddress, NodeAddress> resolved = Map.of();

  /** For each host name, the address that it resolved to last. */
  private final Map<NodeAddress, NodeAddress> lastResolved = new TreeMap<>();

  private final Set<NodeAddress> former = new HashSet<>();

  public List<NodeAddress> addresses() {
    return current;
  }

  public boolean contains(NodeAddress address) {
    return current.contains(address);
  }

  public Map<NodeAddress, NodeAddress> lastResolved() {
    return Map.copyOf(lastResolved);
  }

  Set<NodeAddress> former() {
    return Set.copyOf(former);
  }

  public void restore(PersistentState.Nodes stored) {
    lastResolved.putAll(stored.names());
    former.addAll(stored.former());
  }

  /**
   * Takes the result of a lookup.
   *
   * @param names the address of each host name that resolves now
   * @return the new address of each node whose name has moved, by its previous address
   */
  public Map<NodeAddress, NodeAddress> update(
      List<NodeAddress> seeds, Map<NodeAddress, NodeAddress> names) {
    Map<NodeAddress, NodeAddress> moved = new TreeMap<>();
    names.forEach(
        (name, address) -> {
          NodeAddress before = lastResolved.put(name, address);
          if (before != null && !before.equals(address)) {
            moved.put(before, address);
          }
        });
    lastResolved
        .entrySet()
        .removeIf(e -> !seeds.contains(e.getKey()) && !seeds.contains(e.getValue()));
    former.addAll(current);
    former.addAll(moved.keySet());
    seeds.forEach(former::remove);
    current = seeds;
    resolved = names;
    return moved;
  }

  public boolean hasFormer() {
    return !former.isEmpty();
  }

  /** Whether the address has left the list, so that another server may have taken it. */
  public boolean isFormer(NodeAddress address) {
    return former.contains(address);
  }

  /** Whether the host name that resolved to this address does not resolve at the moment. */
  boolean isUnresolved(NodeAddress address) {
    return lastResolved.containsValue(address) && !resolved.containsValue(address);
  }

  public void retire(NodeAddress address) {
    former.add(address);
  }

  /** Forgets the former addresses that the group no longer watches. */
  public void retainFormer(Predicate<NodeAddress> watched) {
    former.removeIf(watched.negate());
  }
}
