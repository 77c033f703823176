package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Checks that a group recovers without an operator while a minority of its nodes stays away. */
final class PartialRecovery {
  private static final int LIMIT_MILLIS = 40_000;

  private final ElectionWorld world;

  PartialRecovery(ElectionWorld world) {
    this.world = world;
  }

  /**
   * Whether the documented conditions hold for these running nodes, after arbitrary faults. Nodes
   * that have moved, or have missed a decision, may be able to vote too, but need not.
   */
  boolean mustElect(List<SimNode> present) {
    ElectionRecord record = world.records.committed;
    if (record == null
        || !world.keepsCommits()
        || record.members().isChanging()
        || !world.records.current().stream().allMatch(this::agrees)
        || !world.routes.recordedRoutes().isEmpty()) {
      return false;
    }
    List<SimNode> voters = present.stream().filter(this::mustVote).toList();
    SimNode master = world.master();
    return RecordCheck.isQuorum(
            record, voters.stream().map(n -> n.address).collect(Collectors.toSet()))
        && (world.copies > 0
            ? voters.contains(master) && masterRuns()
            : voters.contains(master)
                || world.promotesUncertain
                || voters.stream().anyMatch(SimNode::hasValidRegister));
  }

  /** Whether the process that the record has accepted is still a master. */
  boolean masterRuns() {
    SimNode master = world.master();
    return master.alive
        && master.isMaster()
        && master.runId.equals(world.records.committed.masterRunId());
  }

  private boolean agrees(ElectionRecord record) {
    return record != null
        && SavedVotes.decisions(record).equals(SavedVotes.decisions(world.records.committed));
  }

  private boolean mustVote(SimNode node) {
    ElectionRecord record = world.records.committed;
    Register register = Register.parse(node.setting);
    return agrees(register.record())
        && (node.hasValidRegister()
            || node.file.isMaintained(record)
                && record
                    .labelled(register.label())
                    .filter(entry -> entry.address().equals(node.address))
                    .isPresent());
  }

  /** Whether a leader has written its record to a majority among these nodes. */
  boolean hasLeader(List<SimNode> present) {
    return world.leaders().size() == 1
        && RecordCheck.isQuorum(
            world.records.committed,
            present.stream()
                .filter(SimNode::hasValidRegister)
                .map(n -> n.address)
                .collect(Collectors.toSet()));
  }

  /** Whether all clients can write to a master from which the other present nodes replicate. */
  boolean serves(List<SimNode> present) {
    SimNode master = world.master();
    return hasLeader(present)
        && present.contains(master)
        && present.stream()
            .allMatch(n -> n == master || n.replication.up && n.replication.isConnectedTo(master))
        && world.clients.stream()
            .allMatch(
                c ->
                    c.master == master
                        && c.hasWritableMaster()
                        && c.status.copies() == world.copies
                        && (!c.usesLease || c.leaseUntil > world.clock.now));
  }

  /** Returns how long it took. */
  long awaitWrites(List<SimNode> present) {
    return await(() -> serves(present), "LIVE: %s do not resume writes", present);
  }

  void awaitLeader(List<SimNode> present) {
    await(() -> hasLeader(present) || !mustElect(present), "LIVE: %s elect no leader", present);
  }

  private long await(BooleanSupplier done, String failure, List<SimNode> present) {
    long start = world.clock.now;
    while (!done.getAsBoolean()) {
      world.check(world.clock.now - start < LIMIT_MILLIS, failure, present);
      world.clock.run(20);
    }
    return world.clock.now - start;
  }
}
