package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.internal.base.connection.OwnName;
import io.github.jedisfailover.topology.NodeAddress;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Resolves the host names of nodes on the host where the command runs. Thread-safe. */
@NullMarked
final class HostLookup {
  private final Set<NodeAddress> nodes = new CopyOnWriteArraySet<>();

  /** Where the one server behind a name with several addresses has answered. */
  private final Map<NodeAddress, NodeAddress> answered = new ConcurrentHashMap<>();

  /** An operator may give only the local node, so the discovered ones count as configured. */
  HostLookup add(Collection<NodeAddress> more) {
    nodes.addAll(more);
    return this;
  }

  List<NodeAddress> nodes() {
    return List.copyOf(nodes);
  }

  /**
   * Returns the IP addresses of the one server that has this name, with the preferred one first.
   * Several addresses of one IP version may lead to several servers, so only the one that has
   * answered counts.
   */
  private List<NodeAddress> addresses(NodeAddress node) {
    List<InetAddress> answer = OwnName.SYSTEM.resolver().apply(node.host());
    boolean oneHost = isOneHost(answer);
    return corrected(node, answer).stream()
        .map(ip -> at(node, ip))
        .filter(address -> oneHost || address.equals(answered.get(node)))
        .toList();
  }

  private List<InetAddress> corrected(NodeAddress node, List<InetAddress> answer) {
    List<InetAddress> network = OwnName.SYSTEM.networkAddresses(node.host(), answer, nodes);
    return Stream.concat(network.stream(), answer.stream()).distinct().toList();
  }

  private static boolean isOneHost(List<InetAddress> answer) {
    return answer.stream().map(Object::getClass).distinct().count()
        == answer.stream().distinct().count();
  }

  private static NodeAddress at(NodeAddress node, InetAddress ip) {
    return new NodeAddress(ip.getHostAddress(), node.port());
  }

  /**
   * Finds the address at which a name has answered, if it has several.
   *
   * @param runId asks the server at one address; empty if that does not answer
   */
  void search(NodeAddress name, Function<InetAddress, Optional<String>> runId) {
    List<InetAddress> answer = OwnName.SYSTEM.resolver().apply(name.host());
    List<InetAddress> all = corrected(name, answer);
    if (all.size() > 1 && !answered.containsKey(name)) {
      Map<String, NodeAddress> servers = new LinkedHashMap<>();
      for (InetAddress ip : all) {
        if (servers.isEmpty() || !isOneHost(answer)) {
          runId.apply(ip).ifPresent(id -> servers.putIfAbsent(id, at(name, ip)));
        }
      }
      if (servers.size() == 1) {
        answered.put(name, servers.values().iterator().next());
      }
    }
  }

  /** Returns the address that a monitor would use for this name. */
  Optional<NodeAddress> address(NodeAddress node) {
    List<NodeAddress> all = addresses(node);
    return Optional.ofNullable(answered.get(node))
        .filter(all::contains)
        .or(() -> all.stream().findFirst());
  }

  /** Returns the address with which a monitor begins, before any has answered. */
  Optional<NodeAddress> first(NodeAddress node) {
    List<InetAddress> answer = OwnName.SYSTEM.resolver().apply(node.host());
    return corrected(node, answer).stream()
        .findFirst()
        .filter(any -> isOneHost(answer) || answered.containsKey(node))
        .map(ip -> at(node, ip));
  }

  boolean isSame(NodeAddress one, NodeAddress other) {
    return one.port() == other.port() && !Collections.disjoint(addresses(one), addresses(other));
  }
}
