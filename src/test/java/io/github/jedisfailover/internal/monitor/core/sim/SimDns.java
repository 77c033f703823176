package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The addresses that each host name has had. Both simulations share it. */
public final class SimDns {
  private final Map<NodeAddress, NavigableMap<Long, NodeAddress>> history = new HashMap<>();

  /** The first address of a name has always been valid. {@code null} withdraws the name. */
  public void set(NodeAddress name, NodeAddress address, long now) {
    NavigableMap<Long, NodeAddress> addresses =
        history.computeIfAbsent(name, any -> new TreeMap<>());
    addresses.put(addresses.isEmpty() ? Long.MIN_VALUE : now, address);
  }

  public boolean isName(NodeAddress address) {
    return history.containsKey(address);
  }

  /** Returns an IP address unchanged, and {@code null} if a name had no address at that time. */
  public NodeAddress resolve(NodeAddress name, long time) {
    return isName(name) ? history.get(name).floorEntry(time).getValue() : name;
  }
}
