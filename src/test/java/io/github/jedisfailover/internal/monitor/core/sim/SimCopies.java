package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.base.replication.Acknowledgers;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.WritePromise;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Simulates a client with {@code replicated} writes beside each monitor. Checks that each master
 * that the monitors publish has all acknowledged writes.
 */
final class SimCopies {
  private static final long REQUEST_MILLIS = 1_000;

  private final SimWorld w;
  private final int needed;
  private final Map<Integer, PendingWrites> pendingOfLife = new HashMap<>();
  private final AcknowledgedWrites acknowledged = new AcknowledgedWrites();
  private final Map<SimRedis, DataSet> atPromotion = new HashMap<>();
  private long newestEpoch;
  private long electedAt;

  long confirmations;
  int promotions;

  /** Whether a {@link Loss} is accepted. */
  boolean acceptsLosses;

  final Set<Loss> losses = EnumSet.noneOf(Loss.class);

  SimCopies(SimWorld world, int needed) {
    this.w = world;
    this.needed = needed;
  }

  /** Sometimes pauses a leader between its election and its next action. */
  void elected(SimMonitor m) {
    electedAt = w.now;
    if (w.faults && w.random.nextInt(3) == 0) {
      int millis = 50 + w.random.nextInt(w.random.nextBoolean() ? 1_500 : 5_000);
      w.tell("%s is elected, and stands still for %d ms", m, millis);
      m.stalledUntil = w.now + millis;
    }
  }

  /** The node may crash and lose its disk before the leader publishes it. */
  void promoting(SimRedis node) {
    atPromotion.put(node, node.data.copy());
  }

  /** Called when a leader publishes a master to the clients in its process. */
  void published(SimRedis next, long epoch) {
    promotions++;
    w.tell("%s is published in epoch %d: %s", next, epoch, next.data);
    if (epoch > newestEpoch) {
      newestEpoch = epoch;
      // The promoted node may have restarted as a replica while the leader was paused.
      if (next.master() || next.startedAt <= electedAt) {
        check(
            next,
            next.alive ? next.data : atPromotion.getOrDefault(next, next.data),
            "was published");
      }
    }
  }

  /**
   * Lets each running client request the default {@code copies} from the voters that it reaches.
   */
  void requestDefault() {
    w.at(REQUEST_MILLIS, this::requestDefault);
    for (SimMonitor client : w.monitors) {
      for (SimMonitor voter :
          client.alive && !client.stalled(w.now) ? w.monitors : List.<SimMonitor>of()) {
        int life = voter.life;
        CoreInput request = new CoreInput.Operator(0, new Order.RequestCopies(SimWorld.GROUP));
        w.send(client.address, voter.address, () -> w.input(voter, life, request));
      }
    }
  }

  /** Advances each client after a step of replication and writes. */
  void look() {
    for (SimMonitor m : w.monitors) {
      if (m.alive && !m.stalled(w.now) && m.master() != null) {
        PendingWrites pending = pendingOfLife.computeIfAbsent(m.life, life -> new PendingWrites());
        WritePromise promise =
            m.core
                .view(w.now + m.skew)
                .master(SimWorld.GROUP)
                .map(CoreView.Master::promise)
                .orElse(WritePromise.NONE);
        if (promise.holds()) {
          acknowledge(m, pending, promise.copies());
          readOffsets(m, pending);
          write(m, pending);
        }
      }
    }
  }

  /** Without the lease no process is known, so each replica must have the write or be stopped. */
  private void acknowledge(SimMonitor m, PendingWrites pending, int copies) {
    Set<NodeAddress> replicas = m.replicas();
    Optional<Set<String>> known =
        w.fence.hasLease(m, m.master()) ? Optional.empty() : Optional.of(Set.of());
    Acknowledgers rule = new Acknowledgers(Optional.empty(), copies, replicas, replicas, known);
    for (NodeData.Write write : pending.acknowledge(m.master(), rule, w.now)) {
      confirmations++;
      acknowledged.add(write);
    }
  }

  private void readOffsets(SimMonitor m, PendingWrites pending) {
    for (NodeAddress address : pending.isEmpty() ? List.<NodeAddress>of() : w.nodeOrder) {
      SimRedis node = w.nodes.get(address);
      boolean reached = w.connected(m.address, address);
      if (reached && node.answersSince(w.now) && !node.copying.transfers(w.now)) {
        pending.reported(address, node.runId, node.info(List.of(), w.now).data());
      } else {
        pending.failed(address, reached && !node.alive);
      }
    }
  }

  private void write(SimMonitor m, PendingWrites pending) {
    SimRedis node = w.takingWritesOf(m);
    if (node != null && w.now >= node.pausedUntil && !node.loading(w.now)) {
      if (m.masterEpoch() >= newestEpoch) {
        check(node, node.data, "accepts a write");
      }
      pending.add(
          new NodeData.Write(node.data), node.address, node.info(List.of(), w.now).data(), w.now);
    }
  }

  private void check(SimRedis master, DataSet data, String what) {
    NodeData.Write last = new NodeData.Write(data);
    List<NodeData.Write> lost = acknowledged.missingFrom(last);
    for (NodeData.Write write : lost) {
      List<SimRedis> keepers = keepers(write);
      if (!acceptsLosses || !keepers.isEmpty()) {
        throw new AssertionError(
            "%s (%s) %s, and lacks the acknowledged %s, which %s had without a restart"
                .formatted(master, data, what, write, keepers));
      }
      boolean overwritten =
          w.nodes.values().stream().anyMatch(n -> n.retention.wasOverwritten(write));
      losses.add(overwritten ? Loss.OVERWRITTEN_BY_RESTARTED_MASTER : Loss.ALL_HOLDERS_RESTARTED);
    }
    if (!lost.isEmpty()) {
      w.tell("%s lacks the acknowledged %s: %s", master, lost.get(0), losses);
      acknowledged.retainOnly(last);
    }
  }

  private List<SimRedis> keepers(NodeData.Write write) {
    return w.nodeOrder.stream()
        .map(w.nodes::get)
        .filter(n -> n.retention.keeps(write, n.data) || n.retention.hasDiscarded(write))
        .toList();
  }

  /** Whether each acknowledged write that no node has was lost in more crashes than it survives. */
  boolean areLostOnlyInCrashes() {
    return w.nodes.values().stream()
        .flatMap(n -> acknowledged.missingFrom(new NodeData.Write(n.data)).stream())
        .filter(write -> w.nodes.values().stream().noneMatch(n -> write.isIn(n.data)))
        .allMatch(
            write -> w.nodes.values().stream().filter(n -> lostInCrash(n, write)).count() > needed);
  }

  private static boolean lostInCrash(SimRedis node, NodeData.Write write) {
    return node.reloads.stream().anyMatch(r -> write.isIn(r.before()) && !write.isIn(r.after()));
  }

  /** Whether the master has all acknowledged writes, except for the accepted losses. */
  boolean areAllIn(SimRedis master) {
    return acknowledged.areAllIn(new NodeData.Write(master.data));
  }
}
