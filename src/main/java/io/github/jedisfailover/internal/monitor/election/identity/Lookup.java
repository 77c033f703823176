package io.github.jedisfailover.internal.monitor.election.identity;

import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * One client's configured nodes, as its last DNS lookup has resolved them.
 *
 * @param hosts the last IP address of each host name, also if it does not resolve now
 */
@NullMarked
public record Lookup(CoreInput.Seeds seeds, Map<String, String> hosts) {
  public boolean contains(NodeAddress route) {
    return seeds.seeds().contains(route);
  }

  /** Whether the address is configured, or a configured name resolves to it now. */
  boolean leadsTo(NodeAddress route) {
    return seeds.names().containsValue(route) || contains(route) && unresolvedAt(route).isEmpty();
  }

  /** The host names that last had this address, and do not resolve now. */
  List<NodeAddress> unresolvedAt(NodeAddress route) {
    return hosts.keySet().stream()
        .filter(host -> route.host().equals(hosts.get(host)))
        .filter(host -> seeds.names().keySet().stream().noneMatch(n -> n.host().equals(host)))
        .sorted()
        .map(host -> new NodeAddress(host, route.port()))
        .toList();
  }

  /** A name that has never resolved is listed in place of its address, and is no lasting route. */
  boolean isResolved(NodeAddress route) {
    return IpText.isIp(resolve(route).host());
  }

  /** Replaces a configured host name with its last IP address. */
  NodeAddress resolve(NodeAddress address) {
    String ip = hosts.get(address.host());
    return ip == null ? address : new NodeAddress(ip, address.port());
  }

  public boolean isLoopback(NodeAddress address) {
    return IpText.isLoopback(resolve(address).host());
  }
}
