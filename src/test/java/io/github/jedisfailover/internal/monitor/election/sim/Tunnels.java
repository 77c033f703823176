package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;

/**
 * How one client reaches the nodes. A tunnel forwards a port of 127.0.0.1 to each node, and no
 * other client or server can use it unless it has the same tunnel.
 *
 * @param firstPort the port of the first node; 0 without a tunnel
 * @param direct whether the client also reaches the nodes at their own addresses
 * @param onlyFirst whether only the first node is listed by its port, as on that node's own host
 */
record Tunnels(int firstPort, boolean direct, boolean onlyFirst) {
  static final Tunnels NONE = new Tunnels(0, true, false);
  static final Tunnels PUBLISHED_PORTS = new Tunnels(7_000, false, false);

  private static final String HOST = "127.0.0.1";
  private static final int PORTS = 1_000;

  static Tunnels any(SimClock clock) {
    boolean direct = clock.oneIn(2);
    return clock.oneIn(2)
        ? NONE
        : new Tunnels(clock.oneIn(2) ? 7_000 : 8_000, direct, direct && clock.oneIn(2));
  }

  static boolean isRoute(NodeAddress address) {
    return address != null && address.host().equals(HOST) && address.port() > PORTS;
  }

  static SimNode target(ElectionWorld world, NodeAddress route) {
    return world.nodes.get(route.port() % PORTS);
  }

  /** What the client lists instead of these nodes. */
  List<NodeAddress> routes(ElectionWorld world, List<NodeAddress> nodes) {
    return nodes.stream()
        .map(
            node -> {
              int index = world.nodes.indexOf(world.node(node));
              return firstPort == 0 || onlyFirst && index > 0
                  ? node
                  : new NodeAddress(HOST, firstPort + index);
            })
        .toList();
  }

  /** Returns {@code null} if the address leads this client to no server. */
  SimNode reach(ElectionWorld world, NodeAddress address) {
    boolean reachable =
        isRoute(address)
            ? address.port() / PORTS == firstPort / PORTS
                && (!onlyFirst || address.port() == firstPort)
            : direct;
    return reachable ? world.node(address) : null;
  }
}
