package io.github.jedisfailover.internal.monitor.port;

import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * What a Sentinel port knows about its group.
 *
 * @param process the processes that the client accepts as the master
 * @param confirmed whether such a process has just answered as a master at the master's address
 * @param inUse the processes that the port may confirm
 */
@NullMarked
public record PortState(
    TopologySnapshot snapshot, MasterProcess process, boolean confirmed, MasterProcess inUse) {
  public static final PortState STARTING =
      new PortState(TopologySnapshot.UNKNOWN, MasterProcess.HELD, false);

  public PortState(TopologySnapshot snapshot, MasterProcess process, boolean confirmed) {
    this(
        snapshot,
        process,
        confirmed,
        snapshot.master().filter(NodeView::reachable).isPresent() ? process : MasterProcess.HELD);
  }

  /**
   * Keeps the process in use until the topology names another one. A client that lacks CPU loses
   * sight of a healthy master, so the port's own check decides.
   */
  public PortState after(PortState previous) {
    boolean stays =
        master().equals(previous.master())
            && previous.inUse.judged()
            && (process.held() || process.equals(previous.inUse));
    return stays ? new PortState(snapshot, process, confirmed, previous.inUse) : this;
  }

  /** Whether the client itself would write to the master. */
  public boolean isUsable() {
    return !process.held() && snapshot.master().filter(NodeView::reachable).isPresent();
  }

  /** The master's address, whether or not it can be used. */
  public Optional<NodeAddress> master() {
    return snapshot.master().map(NodeView::address);
  }

  /** The master that the port names, if an accepted process answers there. */
  public Optional<NodeAddress> candidate() {
    return master().filter(any -> !inUse.held());
  }

  /** Whether a peer's master is neither held here nor replaced by the one that is known here. */
  public boolean admitsFromPeer(NodeAddress address, long epoch) {
    return master()
        .map(
            own -> own.equals(address) ? !process.held() : epoch > snapshot.version().configEpoch())
        .orElse(true);
  }

  /** Whether the same confirmation applies to both states. */
  public boolean hasSameCandidate(PortState other) {
    return candidate().equals(other.candidate()) && inUse.equals(other.inUse);
  }

  public PortState withConfirmed(boolean answered) {
    return new PortState(snapshot, process, answered && candidate().isPresent(), inUse);
  }

  /**
   * Replaces each address, and omits the nodes that get none. If two nodes get the same address,
   * only the master or the first replica keeps it.
   */
  public PortState withAddresses(Function<NodeAddress, Optional<NodeAddress>> shown) {
    List<NodeView> all = new ArrayList<>(snapshot.nodes());
    all.sort(Comparator.comparing(node -> node.role() != NodeRole.MASTER));
    Set<NodeAddress> used = new HashSet<>();
    List<NodeView> nodes = new ArrayList<>();
    for (NodeView n : all) {
      shown
          .apply(n.address())
          .filter(used::add)
          .ifPresent(
              a -> nodes.add(new NodeView(a, n.role(), n.reachable(), n.linkUp(), n.syncing())));
    }
    return new PortState(new TopologySnapshot(snapshot.version(), nodes), process, false, inUse)
        .withConfirmed(confirmed);
  }
}
