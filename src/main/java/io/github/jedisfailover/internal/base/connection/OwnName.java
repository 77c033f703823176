package io.github.jedisfailover.internal.base.connection;

import io.github.jedisfailover.internal.base.startup.HostName;
import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.topology.NodeAddress;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Corrects the lookup of this host's own name. Debian resolves that name to 127.0.1.1, but the
 * other hosts know the node by its network address.
 *
 * @param name the name of this host
 * @param resolver returns the addresses of a host, or none
 * @param source returns the address from which this host reaches a server; empty if that is on this
 *     host, or if there is no route
 */
@NullMarked
public record OwnName(
    String name,
    Function<String, List<InetAddress>> resolver,
    Function<InetSocketAddress, Optional<InetAddress>> source) {
  public static final OwnName SYSTEM =
      new OwnName(HostName.own().orElse("localhost"), OwnName::lookUp, OwnName::sourceFor);

  private static final Pattern LOCALHOST = Pattern.compile("(?i)(.*[.-])?localhost[46]?(\\..*)?");

  /**
   * Returns the network addresses that come before the answer for a name. There are none unless the
   * answer is the loopback address of this host's own name, and one of the nodes is remote. The
   * answer remains a candidate, because the server may listen only there.
   */
  public List<InetAddress> networkAddresses(
      String host, List<InetAddress> answer, Collection<NodeAddress> nodes) {
    if (!answer.stream().allMatch(InetAddress::isLoopbackAddress)
        || IpText.isIp(host)
        || LOCALHOST.matcher(host).matches()) {
      return List.of();
    }
    for (NodeAddress node : nodes) {
      List<InetAddress> sources =
          resolver.apply(node.host()).stream()
              .filter(ip -> !ip.isLoopbackAddress())
              .flatMap(ip -> source.apply(new InetSocketAddress(ip, node.port())).stream())
              .distinct()
              .toList();
      if (!sources.isEmpty()) {
        return Collections.disjoint(answer, resolver.apply(name)) ? List.of() : sources;
      }
    }
    return List.of();
  }

  private static List<InetAddress> lookUp(String host) {
    try {
      return List.of(InetAddress.getAllByName(host));
    } catch (UnknownHostException e) {
      return List.of();
    }
  }

  /** Connecting a datagram socket selects a route, and sends no packet. */
  private static Optional<InetAddress> sourceFor(InetSocketAddress server) {
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(server);
      boolean remote = NetworkInterface.getByInetAddress(server.getAddress()) == null;
      return Optional.of(socket.getLocalAddress()).filter(ip -> remote && !ip.isAnyLocalAddress());
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
