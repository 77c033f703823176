package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.sim.NodeData;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import java.util.ArrayList;
import java.util.List;

/**
 * The applications' writes. Checks that no lease outlives its master, and that the master has each
 * write for which {@code WAIT} has counted enough replicas.
 */
final class WriteCheck {
  private static final long WAIT_MILLIS = 1_000;

  private final ElectionWorld world;
  private final List<Waiting> waiting = new ArrayList<>();

  /** The last acknowledged write. Each one is checked to include its predecessor. */
  private NodeData.Write acknowledged;

  /** The last acknowledged write that has reached more than {@link AbandonedNodes}. */
  private NodeData.Write lastInstalled;

  private boolean settled;

  private record Waiting(
      SimNode master, String runId, NodeData.Write write, int copies, long until) {}

  WriteCheck(ElectionWorld world) {
    this.world = world;
  }

  void advance() {
    waiting.removeIf(this::hasEnded);
    noteInstalled();
    checkLeases();
    for (SimClient client : world.clientsAndJobs()) {
      if (!client.isPaused() && client.master != null) {
        write(client, client.master);
      }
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
    // Without a leader, a job uses a restarted master that its replicas have already copied.
    if (master == world.master() && (client.mayLead || client.status.copies() >= 0)) {
      checkHasAcknowledged(master);
    }
    NodeData.Write write = master.data.write();
    if (client.copies > 0 && client.status.copies() >= client.copies) {
      waiting.add(
          new Waiting(master, master.runId, write, client.status.copies(), now + WAIT_MILLIS));
    }
  }

  private boolean hasEnded(Waiting wait) {
    SimNode master = wait.master();
    long now = world.clock.now;
    if (now > wait.until() || !master.runId.equals(wait.runId()) || !master.isMaster()) {
      return true;
    }
    int copies = 0;
    for (SimNode replica : world.nodes) {
      boolean linked = replica.replication.up && replica.replication.isConnectedTo(master);
      copies +=
          linked && replica.reachesAt(master) <= now && replica.data.has(wait.write()) ? 1 : 0;
    }
    if (!master.isRunning() || copies < wait.copies()) {
      return false;
    }
    checkHasAcknowledged(master);
    acknowledged = wait.write();
    noteInstalled();
    world.count(Tally.ACKNOWLEDGED_WRITES, 1);
    return true;
  }

  private void checkHasAcknowledged(SimNode master) {
    world.check(
        acknowledged == null || master.data.has(acknowledged) || isExcused(),
        "WRITES: master %s (%s) lacks the acknowledged %s",
        master,
        master.data,
        acknowledged);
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
    world.count(Tally.WRITES_ON_NO_DISK, isOnInstalledNode(acknowledged) ? 0 : 1);
    settled = true;
  }

  private void noteInstalled() {
    if (isOnInstalledNode(acknowledged)) {
      lastInstalled = acknowledged;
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
