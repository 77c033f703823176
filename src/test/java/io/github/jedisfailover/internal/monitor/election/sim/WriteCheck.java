package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.base.replication.Acknowledgers;
import io.github.jedisfailover.internal.monitor.core.sim.AcknowledgedWrites;
import io.github.jedisfailover.internal.monitor.core.sim.Loss;
import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The applications' writes. Checks that the master has each write that a client has acknowledged,
 * unless the faults match a {@link Loss} that the settings accept.
 */
final class WriteCheck {
  private final ElectionWorld world;
  private final AcknowledgedWrites acknowledged = new AcknowledgedWrites();

  /** The writes that {@link Loss#WRITTEN_WITHOUT_LEADER} applies to. */
  private final Set<NodeData.Write> withoutLeader = new HashSet<>();

  /** The last acknowledged write. */
  private NodeData.Write last;

  /** The last acknowledged write that has reached more than {@link AbandonedNodes}. */
  private NodeData.Write lastInstalled;

  private boolean settled;

  WriteCheck(ElectionWorld world) {
    this.world = world;
  }

  void advance() {
    noteInstalled();
    checkLeases();
    for (SimClient client : world.clientsAndJobs()) {
      if (!client.isPaused() && client.master != null) {
        client.acknowledgers().ifPresent(rule -> acknowledge(client, rule));
        client.topologyNodes.forEach(address -> readOffset(client, address));
        write(client, client.master);
      }
    }
  }

  private void acknowledge(SimClient client, Acknowledgers rule) {
    for (NodeData.Write write :
        client.pending.acknowledge(client.masterRoute, rule, world.clock.now)) {
      acknowledged.add(write);
      client.acknowledgedWrites++;
      last = write;
      noteInstalled();
      world.count(Tally.ACKNOWLEDGED_WRITES, 1);
    }
  }

  private void readOffset(SimClient client, NodeAddress address) {
    if (client.pending.isEmpty()) {
      return;
    }
    SimNode node = client.reach(address);
    boolean reached = node != null && client.talksWith(node, world.clock.now);
    if (reached && node.isRunning() && !node.replication.isSyncing()) {
      client.pending.reported(address, node.runId, node.data.info(0));
    } else {
      client.pending.failed(address, reached && !node.alive);
    }
  }

  private void write(SimClient client, SimNode master) {
    long now = world.clock.now;
    if (!client.hasWritableMaster() || client.reachesAt(master) > now) {
      if (world.clock.oneIn(10)) {
        client.feed(new ElectionInput.Hint(master.address));
      }
      return;
    }
    world.identities.checkNotForeign(master, client, "writes to");
    // Until a leader has judged it, a job uses a restarted master that its replicas have copied.
    boolean led = client.status.copies() >= 0 && !master.replication.isUnacceptedMaster();
    if (master == world.master() && (client.mayLead || led)) {
      checkHasAcknowledged(master);
    }
    NodeData.Write write = master.data.write();
    if (client.acknowledgers().isPresent() && master.reachesAt(client) <= now) {
      if (isChosenByRoles(client, master)) {
        withoutLeader.add(write);
      }
      client.pending.add(write, client.masterRoute, master.data.info(0), now);
    }
  }

  /** Whether the client follows the nodes' roles to a process that no leader accepts. */
  private boolean isChosenByRoles(SimClient client, SimNode master) {
    if (world.records.committed == null || !client.choseWithoutLeader) {
      return false;
    }
    boolean lacksRecord = client.acknowledgers().orElseThrow().runIds().isEmpty();
    if (master.replication.isUnacceptedMaster() && !world.startsWithoutRole()) {
      return lacksRecord || !client.mayLead;
    }
    return master != world.master()
        && lacksRecord
        && !client.mayLead
        && world.records.hasMajority(master);
  }

  private void checkHasAcknowledged(SimNode master) {
    NodeData.Write contents = master.data.lastWrite();
    List<NodeData.Write> lost = acknowledged.missingFrom(contents);
    if (lost.isEmpty()) {
      return;
    }
    if (!isExcused()) {
      lost.forEach(write -> checkLoss(master, write));
    }
    acknowledged.retainOnly(contents);
    last = null;
    lastInstalled = null;
  }

  private void checkLoss(SimNode master, NodeData.Write write) {
    List<SimNode> keepers =
        world.installed().stream()
            .filter(node -> node.data.keeps(write) || node.data.hasDiscarded(write))
            .filter(node -> node.alive || isAwaited(node) || !wasOverwritten(write))
            .toList();
    boolean earlierDisk =
        world.abandoned.hasOnlySnapshotBefore(master, write)
            && world.installed().stream().anyMatch(n -> n != master && n.data.hasRestarted());
    world.check(
        world.acceptsLosses && (keepers.isEmpty() || withoutLeader.contains(write) || earlierDisk),
        "WRITES: master %s (%s) lacks the acknowledged %s, which %s had without a restart",
        master,
        master.data,
        write,
        keepers);
    Tally kept = earlierDisk ? Tally.LOSSES_BY_EARLIER_DISK : Tally.LOSSES_WITHOUT_LEADER;
    Tally loss = keepers.isEmpty() ? lossWithoutKeepers(write) : kept;
    if (world.count(loss) == 0) {
      world.log("%s lacks the acknowledged %s: %s", master, write, loss);
      world.count(loss, 1);
    }
  }

  private Tally lossWithoutKeepers(NodeData.Write write) {
    return wasOverwritten(write) ? Tally.LOSSES_BY_FIXED_ROLES : Tally.LOSSES_AFTER_RESTARTS;
  }

  private boolean wasOverwritten(NodeData.Write write) {
    return world.installed().stream().anyMatch(node -> node.data.wasOverwritten(write));
  }

  /** No recovery waits for another stopped node, because attached ones had all its writes. */
  private boolean isAwaited(SimNode stopped) {
    return world.records.committed.group().attached().stream()
        .anyMatch(address -> world.node(address) == stopped);
  }

  /**
   * The guarantee outlasts the loss of the registers, but not that of the disks that hold a write.
   */
  private boolean isExcused() {
    if (world.count(Tally.OUTDATED_FILES) > 0) {
      return true;
    }
    boolean excused =
        settled
            || world.count(Tally.MISTAKEN_STRANGERS) > 0
            || !world.guaranteed && !world.setup.hasFiles();
    world.count(
        Tally.EXCUSED_LOSSES,
        excused && !settled && world.count(Tally.EXCUSED_LOSSES) == 0 ? 1 : 0);
    return excused;
  }

  /**
   * The operator must find every acknowledged write on some node, unless a fault has deleted it or
   * it has never reached an installed node.
   */
  void operatorChooses() {
    world.check(
        isOnInstalledNode(lastInstalled)
            || settled
            || world.setup.diskKind() != NodeData.AOF
            || world.count(Tally.LOST_DISKS) > 0
            || isExcused(),
        "WRITES: no node has the acknowledged %s",
        lastInstalled);
    world.count(Tally.WRITES_ON_NO_DISK, isOnInstalledNode(last) ? 0 : 1);
    settled = true;
  }

  private void noteInstalled() {
    if (isOnInstalledNode(last)) {
      lastInstalled = last;
    }
  }

  private boolean isOnInstalledNode(NodeData.Write write) {
    return write == null || world.installed().stream().anyMatch(node -> node.data.has(write));
  }

  /** A lease is harmless if its server process has exited or is no longer a master. */
  void checkLeases() {
    for (SimClient client : world.clientsAndJobs()) {
      SimNode leased = client.master;
      if (client.leaseUntil > world.clock.now
          && leased != null
          && leased != world.master()
          && world.guaranteed) {
        boolean mayWrite =
            Math.max(leased.stoppedUntil, leased.writesPausedUntil) < client.leaseUntil;
        world.check(
            !(leased.alive && leased.isMaster() && client.process.admits(leased.runId) && mayWrite),
            "LEASE: %s has a lease until %d for %s, which %s has replaced",
            client,
            client.leaseUntil,
            leased,
            world.master());
      }
    }
  }
}
