package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Set;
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
        || hasServerTwice(record)
        || !world.records.current().stream().allMatch(this::agrees)
        || !world.routes.recordedRoutes().isEmpty()) {
      return false;
    }
    List<SimNode> voters = present.stream().filter(this::mustVote).toList();
    SimNode master = world.master();
    return RecordCheck.isQuorum(
            record, voters.stream().map(n -> n.address).collect(Collectors.toSet()))
        && (voters.contains(master)
            || world.promotesUncertain
            || voters.stream().anyMatch(SimNode::hasValidRegister));
  }

  /** A member's name can move to the address of another member. The group then reports that. */
  private boolean hasServerTwice(ElectionRecord record) {
    Set<NodeAddress> members = record.members().all();
    return members.stream()
        .filter(world.dns::isName)
        .map(world::node)
        .anyMatch(node -> node != null && members.contains(node.address));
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
            // After a failed rewrite, an uncommitted record can already withdraw the node's vote.
            || world.records.current().stream().allMatch(node.file::isMaintained)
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
            .allMatch(c -> c.master == master && c.hasWritableMaster() && world.appliesCopies(c));
  }

  /** Returns how long it took. */
  long awaitWrites(List<SimNode> present) {
    return await(() -> serves(present), "LIVE: %s do not resume writes", present);
  }

  void awaitLeader(List<SimNode> present) {
    await(() -> hasLeader(present) || !mustElect(present), "LIVE: %s elect no leader", present);
  }

  /** Unlike {@link #awaitWrites}, this needs no leader. */
  void awaitAcknowledgedWrites(List<SimNode> present) {
    world.clock.run(1_000);
    long before = world.count(Tally.ACKNOWLEDGED_WRITES);
    await(
        () -> world.count(Tally.ACKNOWLEDGED_WRITES) > before,
        "LIVE: %s acknowledge no write",
        present);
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
