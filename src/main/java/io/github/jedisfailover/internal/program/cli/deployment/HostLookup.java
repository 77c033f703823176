package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.internal.base.connection.OwnName;
import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.monitor.embedded.AddressSearch;
import io.github.jedisfailover.topology.NodeAddress;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.JedisClientConfig;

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

  /** Lets these names leave their first address on the evidence that a monitor needs. */
  void move(List<NodeAddress> names, JedisClientConfig login) {
    if (!names.stream().allMatch(name -> answered.containsKey(name) || IpText.isIp(name.host()))) {
      answered.putAll(AddressSearch.once(names, login));
    }
  }

  /** Repeats the search for this host's own name, which needs a remote node to be known. */
  void moveOwnName(JedisClientConfig login) {
    if (nodes.stream().anyMatch(node -> !answered.containsKey(node) && isOwn(node))) {
      move(List.copyOf(nodes), login);
    }
  }

  private boolean isOwn(NodeAddress node) {
    return !OwnName.SYSTEM.networkAddresses(node.host(), answer(node), nodes).isEmpty();
  }

  private static List<InetAddress> answer(NodeAddress node) {
    return OwnName.SYSTEM.resolver().apply(node.host());
  }

  /**
   * Returns the IP addresses of the one server that has this name, with the preferred one first.
   * Several addresses of one IP version may lead to several servers, so only the one that has
   * answered counts.
   */
  private List<NodeAddress> addresses(NodeAddress node) {
    List<InetAddress> answer = answer(node);
    Stream<InetAddress> usual = isOneHost(answer) ? answer.stream() : Stream.empty();
    return Stream.concat(Stream.ofNullable(answered.get(node)), usual.map(ip -> at(node, ip)))
        .toList();
  }

  private static boolean isOneHost(List<InetAddress> answer) {
    return answer.stream().map(Object::getClass).distinct().count()
        == answer.stream().distinct().count();
  }

  private static NodeAddress at(NodeAddress node, InetAddress ip) {
    return new NodeAddress(ip.getHostAddress(), node.port());
  }

  /**
   * Lets a name with several addresses stand for the first, if no other server answers at the rest.
   *
   * @param runId asks the server at one address; empty if that does not answer
   */
  void search(NodeAddress name, Function<InetAddress, Optional<String>> runId) {
    List<InetAddress> all = answer(name);
    if (!isOneHost(all) && !answered.containsKey(name)) {
      runId
          .apply(all.get(0))
          .filter(
              id ->
                  all.stream().skip(1).flatMap(ip -> runId.apply(ip).stream()).allMatch(id::equals))
          .ifPresent(id -> answered.put(name, at(name, all.get(0))));
    }
  }

  /** Returns the address that a monitor would use for this name. */
  Optional<NodeAddress> address(NodeAddress node) {
    return addresses(node).stream().findFirst();
  }

  /**
   * Returns the address with which a monitor begins; it awaits only the search for the own name.
   */
  Optional<NodeAddress> first(NodeAddress node) {
    return address(node)
        .flatMap(
            chosen ->
                isOwn(node)
                    ? Optional.of(chosen)
                    : answer(node).stream().findFirst().map(ip -> at(node, ip)));
  }

  boolean isSame(NodeAddress one, NodeAddress other) {
    return one.port() == other.port() && !Collections.disjoint(addresses(one), addresses(other));
  }
}
