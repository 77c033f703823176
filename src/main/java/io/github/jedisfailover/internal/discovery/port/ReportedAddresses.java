package io.github.jedisfailover.internal.discovery.port;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.internal.base.connection.Dialer;
import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.topology.NodeAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.HostAndPort;

/** Chooses the address under which a port reports a node. */
@NullMarked
final class ReportedAddresses {
  private ReportedAddresses() {}

  /**
   * Returns the address to which the client itself connects. A loopback address would lead a remote
   * caller to its own host. It gets the configured name instead, because Debian and other systems
   * resolve a host's own name to 127.0.1.1.
   *
   * @param remote whether the caller runs on another host
   * @return empty if no address is known that the caller can use
   */
  static Optional<NodeAddress> of(NodeAddress node, FailoverConfig group, boolean remote) {
    HostAndPort target = Dialer.target(node, group.clientConfig());
    NodeAddress address = new NodeAddress(target.getHost(), target.getPort());
    if (!remote || !isLoopback(address)) {
      return Optional.of(address);
    }
    return group.nodes().stream()
        .filter(name -> name.port() == address.port() && !isLoopback(name))
        .filter(name -> resolvesTo(name.host(), address.host()))
        .findFirst();
  }

  /** Whether the address means another machine on each host. */
  static boolean isLoopback(NodeAddress address) {
    return IpText.isLoopback(address.host());
  }

  private static boolean resolvesTo(String name, String ip) {
    try {
      return Arrays.asList(InetAddress.getAllByName(name)).contains(InetAddress.getByName(ip));
    } catch (UnknownHostException e) {
      return false;
    }
  }
}
