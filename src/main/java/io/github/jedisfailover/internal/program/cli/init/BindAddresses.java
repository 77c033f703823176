package io.github.jedisfailover.internal.program.cli.init;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Assigns the addresses of {@code --bind} and {@code --http-bind} to the nodes. Only the installer
 * can tell whether a host has an address: several names can mean one host, and hosts behind NAT can
 * have the same address.
 *
 * @param servers empty to derive the addresses from each node's host
 */
@NullMarked
record BindAddresses(List<NodeAddress> nodes, List<String> servers, List<String> monitors) {

  BindAddresses {
    servers = checked(servers, "--bind must have IP addresses");
    monitors = checked(monitors, "--http-bind must have IP addresses without a port");
    GroupPlan.require(
        monitors.size() == 1 || monitors.size() == nodes.size(),
        "--http-bind must have one address, or one for each node in the order of --nodes",
        String.join(",", monitors));
    int count = specific(servers).size();
    boolean sharesAPort = nodes.stream().map(NodeAddress::port).distinct().count() < nodes.size();
    GroupPlan.require(
        count <= 1 || count == nodes.size() || !sharesAPort || isOneHost(nodes),
        "--bind must have one address for each node in the order of --nodes, apart from wildcard"
            + " and loopback addresses",
        String.join(",", servers));
  }

  private static List<String> checked(List<String> addresses, String rule) {
    addresses.forEach(address -> GroupPlan.require(Hosts.isAddress(address), rule, address));
    return addresses.stream().map(Hosts::canonical).toList();
  }

  private static List<String> specific(List<String> addresses) {
    return addresses.stream().filter(BindAddresses::isSpecific).toList();
  }

  private static boolean isSpecific(String address) {
    return !Hosts.isWildcard(address) && !Hosts.isLoopback(address);
  }

  private static boolean isOneHost(List<NodeAddress> nodes) {
    List<String> hosts = nodes.stream().map(NodeAddress::host).distinct().toList();
    return hosts.size() == 1 || hosts.stream().allMatch(Hosts::isLoopback);
  }

  private boolean hasOneForEachServer() {
    return specific(servers).size() == nodes.size() && !isOneHost(nodes);
  }

  /** Whether nodes with different hosts got the same address, which is usually a mistake. */
  boolean sharesAnAddress() {
    return !isOneHost(nodes)
        && (!specific(servers).isEmpty() && !hasOneForEachServer()
            || monitors.size() == 1 && isSpecific(monitors.get(0)));
  }

  /** Returns the value of the node's {@code bind} setting. */
  String server(NodeAddress node) {
    if (servers.isEmpty()) {
      return defaultBind(node.host());
    }
    if (!hasOneForEachServer()) {
      return String.join(" ", servers);
    }
    String own = specific(servers).get(nodes.indexOf(node));
    return String.join(
        " ", servers.stream().filter(a -> !isSpecific(a) || a.equals(own)).distinct().toList());
  }

  String monitor(NodeAddress node) {
    return monitors.get(monitors.size() == 1 ? 0 : nodes.indexOf(node));
  }

  /** A name is not bound, because Debian resolves a host's own name to 127.0.1.1. */
  private static String defaultBind(String host) {
    if ("localhost".equals(host)) {
      return "127.0.0.1 -::1";
    }
    return Hosts.isAddress(host) ? host : "* -::*";
  }
}
