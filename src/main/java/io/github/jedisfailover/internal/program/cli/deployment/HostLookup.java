package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.topology.NodeAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Resolves the host names of nodes on the host where the command runs. */
@NullMarked
final class HostLookup {
  private HostLookup() {}

  /**
   * Returns the IP addresses of the one server that has this name, with the preferred one first.
   * The list is empty if the name does not resolve, or has several addresses of one IP version.
   */
  static List<NodeAddress> addresses(NodeAddress node) {
    try {
      List<InetAddress> all = Stream.of(InetAddress.getAllByName(node.host())).distinct().toList();
      return all.stream().map(Object::getClass).distinct().count() < all.size()
          ? List.of()
          : all.stream().map(ip -> new NodeAddress(ip.getHostAddress(), node.port())).toList();
    } catch (UnknownHostException e) {
      return List.of();
    }
  }

  /** Returns the address that a monitor would use for this name. */
  static Optional<NodeAddress> address(NodeAddress node) {
    return addresses(node).stream().findFirst();
  }

  static boolean isSame(NodeAddress one, NodeAddress other) {
    return one.port() == other.port() && !Collections.disjoint(addresses(one), addresses(other));
  }
}
