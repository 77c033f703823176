package io.github.jedisfailover.internal.client.execution.route;

import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.client.lag.Progress;
import io.github.jedisfailover.internal.client.pool.NodePool;
import io.github.jedisfailover.internal.client.pool.NodePools;
import io.github.jedisfailover.internal.client.routing.RoutePlanner;
import io.github.jedisfailover.internal.client.routing.RouteTable;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeRole;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The route table in force. Written under the hub's lock, read without any. */
public final class Routes implements RouteSource {
  private final NodePools pools;
  private final SlowReplicas slowReplicas;
  private volatile ReadFrom readFrom;
  private volatile boolean singleServer;
  private volatile Map<NodeAddress, AvoidReason> avoided = Map.of();
  private volatile Lanes lanes = new Lanes(TopologySnapshot.UNKNOWN, Set.of(), Map.of());
  private volatile RouteTable<Lane> table = RouteTable.empty();

  /**
   * All nodes that take part in anything, for tables of other policies.
   *
   * @param snapshot what they were made from
   * @param avoided the replicas that are the last choice of reads
   * @param byNode fit replicas and the master
   */
  record Lanes(
      TopologySnapshot snapshot, Set<NodeAddress> avoided, Map<NodeAddress, Lane> byNode) {}

  public Routes(NodePools pools, ReadFrom readFrom, MonotonicClock clock, String client) {
    this.pools = pools;
    this.readFrom = readFrom;
    slowReplicas = new SlowReplicas(this::replicas, clock, client);
  }

  private List<Lane> replicas() {
    return lanes.byNode().values().stream().filter(Lane::isReplica).toList();
  }

  @Override
  public SlowReplicas slowReplicas() {
    return slowReplicas;
  }

  @Override
  public RouteTable<Lane> table() {
    return table;
  }

  /** {@code null} if there is none. */
  public Lane master() {
    return table.master();
  }

  @Override
  public ReadFrom policy() {
    return readFrom;
  }

  /** Passes a reply to {@code INFO replication} to the master's pool, if the node is the master. */
  public void masterReported(NodeAddress node, long askedNanos, Progress progress) {
    Lane master = master();
    if (master != null && master.pool().address().equals(node)) {
      master.pool().reported(progress, askedNanos);
    }
  }

  /** Lets the master serve the reads of every policy. Call it before the first snapshot. */
  public void useSingleServer() {
    singleServer = true;
  }

  /** Makes these replicas the last choice of reads, from the next {@link #apply} on. */
  public void avoid(Map<NodeAddress, AvoidReason> replicas) {
    avoided = replicas;
  }

  /** Returns the policy by which routes are planned. */
  ReadFrom planned(ReadFrom policy) {
    return singleServer ? ReadFrom.MASTER : policy;
  }

  /** Returns the pools of the nodes that serve calls. */
  public Stream<NodePool> pools() {
    return lanes.byNode().values().stream().map(Lane::pool);
  }

  Lanes lanes() {
    return lanes;
  }

  /** Brings pools and routes in step with the snapshot; never two at once, no I/O. */
  public void apply(TopologySnapshot snapshot) {
    Map<NodeAddress, NodePool> current = pools.apply(snapshot);
    Map<NodeAddress, Lane> next = new HashMap<>();
    for (NodeView node : snapshot.nodes()) {
      NodePool pool = current.get(node.address());
      if (pool != null && (node.role() == NodeRole.MASTER || node.fitForReads())) {
        next.put(node.address(), lane(node, pool));
        pool.longReads().stalled(avoided.get(node.address()) == AvoidReason.STALLED);
      }
    }
    Lane former = table.master();
    lanes = new Lanes(snapshot, avoided.keySet(), next);
    table =
        RoutePlanner.plan(
            snapshot, avoided.keySet(), planned(readFrom), node -> next.get(node.address()));
    if (former != null) {
      former.pool().waiters().wake();
    }
  }

  /** As {@link #apply}, with another policy. */
  public void apply(TopologySnapshot snapshot, ReadFrom policy) {
    readFrom = policy;
    apply(snapshot);
  }

  /** A node that comes back fit starts with a fresh breaker: only fit ones are remembered. */
  private Lane lane(NodeView node, NodePool pool) {
    Lane known = lanes.byNode().get(node.address());
    return known != null && known.pool() == pool ? known : Lane.to(node, pool);
  }
}
