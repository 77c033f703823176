package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.core.SentinelCore;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.sim.SimResolver;
import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that a group without faults gets one leader and a writable master. The group may wait for
 * an operator only within the documented limits. It must then report that, and must work after
 * {@code settle}.
 */
final class Ending {
  private static final int LIMIT_MILLIS = 30_000;

  /** The operator leaves time for a failover that is retried after its timeout. */
  private static final int PATIENCE_MILLIS = 2 * Setup.FAILOVER_TIMEOUT + 1_000;

  private static final int LOOK_MILLIS = 50;
  private static final int RESUME_MILLIS = 2_000;

  /** The client that resumes failovers yields the lead for this long, and may be the only one. */
  private static final int YIELD_MILLIS = 3_000;

  private static final int ROW_9_WAIT_MILLIS = 20_000;

  private static final String SETTLE = "jedis-failover settle";

  private final ElectionWorld world;
  private final Set<SimNode> crashed;

  /**
   * How much longer slow clients may take; 1 for others. A step takes half its limit on average,
   * and the core counts only one tick of it as a node's silence.
   */
  private final int stretch;

  Ending(ElectionWorld world, Set<SimNode> crashed) {
    stretch = 1 + (int) (world.slowMillis / 2 / SentinelCore.TICK_MILLIS);
    this.world = world;
    this.crashed = crashed;
  }

  void awaitHealth() {
    world.check(await(() -> false), "LIVE: %s", problem());
  }

  void awaitHealthOrOperator() {
    if (await(() -> isReported(isServing() ? "is not made a replica" : SETTLE))) {
      awaitAcknowledgements();
      return;
    }
    if (!isServing()) {
      world.check(isReported(SETTLE), "LIVE: %s, and no client says why", problem());
      world.count(limit(), 1);
      settle();
    } else {
      world.check(isReported("is not made a replica"), "LIVE: %s", problem());
      world.check(!crashed.isEmpty(), "LIVE: %s, although no node has crashed", problem());
      world.check(
          !world.startsWithoutRole()
              || world.count(Tally.COPIED_STRANGERS) + world.count(Tally.MISTAKEN_STRANGERS) > 0,
          "LIVE: %s, although the servers start without a role",
          problem());
      world.count(Tally.NODE_LEFT_OUT, 1);
    }
  }

  /** Each client of a healthy group must acknowledge writes, unless it waits for no replica. */
  void awaitAcknowledgements() {
    long end = world.clock.now + (long) stretch * LIMIT_MILLIS;
    for (SimClient client : world.clientsAndJobs()) {
      long before = client.acknowledgedWrites;
      do {
        world.check(world.clock.now < end, "LIVE: %s acknowledges no write", client);
        world.clock.run(LOOK_MILLIS);
      } while (client.acknowledgers().isPresent() && client.acknowledgedWrites == before);
    }
  }

  /** Returns whether the group has become healthy. */
  private boolean await(BooleanSupplier asksForOperator) {
    long asked = 0;
    long patience =
        (long) stretch * PATIENCE_MILLIS + (world.setup.hasNames() ? SimResolver.STALE_MILLIS : 0);
    long limit = (long) stretch * LIMIT_MILLIS;
    long leadersMayStand = 0;
    for (int waited = 0;
        waited < limit + (leadersMayStand > 0 ? YIELD_MILLIS : 0) + waitForLostReplica()
            && asked < patience + waitForLostReplica();
        waited += LOOK_MILLIS) {
      boolean wasPaused = isPaused(); // The command below can take effect before the next look.
      resumeIfPaused(waited);
      world.clock.run(LOOK_MILLIS);
      if (problem().isEmpty()) {
        return true;
      }
      if (wasPaused || isPaused()) {
        leadersMayStand = waited + YIELD_MILLIS;
      }
      // The limit for the recovery already runs, but the operator waits for the last fault's end.
      boolean counts =
          waited >= leadersMayStand
              && world.nodes.stream().noneMatch(SimNode::hasLingeringChild)
              && asksForOperator.getAsBoolean();
      asked = counts ? asked + LOOK_MILLIS : 0;
    }
    return false;
  }

  /**
   * If the master has returned as a replica, the recovery gives an unreachable replica the time of
   * row 9, even one that no longer counts. It must then end without an operator.
   */
  private long waitForLostReplica() {
    ElectionRecord record = world.records.committed;
    boolean waits =
        record != null
            && record.copies() > 0
            && !world.master().isMaster()
            && !isNodeMissing()
            && record.group().replicas().stream().anyMatch(node -> !answers(record, node));
    return waits ? world.downAfter + ROW_9_WAIT_MILLIS : 0;
  }

  private boolean isPaused() {
    return world.records.committed != null && world.records.committed.paused();
  }

  private void resumeIfPaused(int waited) {
    if (waited % (stretch * RESUME_MILLIS) == 0 && isPaused()) {
      SimClient client = world.clock.anyOf(world.clients);
      world.log("%s is asked to resume failovers", client);
      client.feed(new ElectionInput.Operator(-world.clock.now - 2, new Order.Pause(false)));
    }
  }

  /** Determines from the injected faults which documented limit the run has exceeded. */
  private Tally limit() {
    if (!world.keepsCommits()) {
      return Tally.OPERATOR_BEYOND_ASSUMPTION;
    } else if (world.leaders().isEmpty()) {
      world.check(
          world.records.current().stream().anyMatch(this::lacksMembers),
          "LIVE: no leader is elected, although enough members are there");
      world.check(
          !new PartialRecovery(world).mustElect(world.installed()),
          "LIVE: no leader is elected, although a majority has saved its state");
      return Tally.OPERATOR_FOR_MEMBERS;
    }
    if (!world.records.committed.confirmed()
        && world.installed().stream().anyMatch(node -> node.isMaster() && node != world.master())) {
      return Tally.OPERATOR_AFTER_RECOVERY;
    }
    world.check(
        crashed.contains(world.master()) || !world.master().isMaster() && !crashed.isEmpty(),
        "LIVE: an operator is needed, although the master has not failed");
    world.check(
        !hasProvenReplicas(), "LIVE: an operator is needed, although the replicas have all data");
    world.check(
        world.strict || isNodeMissing(),
        "LIVE: an operator is needed, although all members answer");
    return world.strict ? Tally.OPERATOR_WITH_STRICT : Tally.OPERATOR_FOR_DATA;
  }

  /** Whether a node that may alone have the newest writes is gone, or cannot be recognized. */
  private boolean isNodeMissing() {
    ElectionRecord record = world.records.committed;
    return Stream.concat(Stream.of(record.master()), record.group().attached().stream())
        .anyMatch(address -> !answers(record, address));
  }

  /** The node may have moved, if the record has its host name. */
  private boolean answers(ElectionRecord record, NodeAddress address) {
    NodeAddress name =
        record.group().nodes().names().entrySet().stream()
            .filter(entry -> entry.getValue().equals(address))
            .map(Map.Entry::getKey)
            .findFirst()
            .orElse(address);
    SimNode node = world.node(name);
    return node != null
        && !node.removed
        && !node.replication.hasCopiedStranger
        && !world.routes.isLost(node);
  }

  private boolean lacksMembers(ElectionRecord record) {
    Set<NodeAddress> valid =
        world.nodes.stream()
            .filter(SimNode::hasValidRegister)
            .map(node -> node.address)
            .filter(address -> !world.routes.membersTwice().contains(address))
            .collect(Collectors.toSet());
    // Another node may have received the address of a member that was removed.
    boolean nameRemoved =
        record.group().nodes().names().entrySet().stream()
            .anyMatch(
                e ->
                    record.members().all().contains(e.getValue())
                        && !world.names().contains(e.getKey()));
    return !RecordCheck.isQuorum(record, valid)
        && (nameRemoved
            || world.routes.hasLostMember()
            || !world.routes.membersTwice().isEmpty()
            || !world.addresses().containsAll(record.members().all()));
  }

  /**
   * Whether the record names enough running replicas that are known to have caught up. A replica
   * that has since copied a restarted master has lost its data, although it has not crashed.
   */
  private boolean hasProvenReplicas() {
    PersistentState.Group group = world.records.committed.group();
    if (world.setup.copies() == 0) {
      return group.nodes().record().members().keySet().stream()
          .map(world::node)
          .anyMatch(
              node ->
                  !crashed.contains(node)
                      && node.replication.knowsOffset
                      && !node.info().data().empty());
    }
    long proven =
        group.attached().stream()
            .map(world::node)
            .filter(node -> !node.replication.hasCopiedStranger && !node.foreign)
            .filter(node -> node.alive && group.nodes().level().contains(node.runId))
            .filter(node -> !node.replication.hasCopiedRestartedMaster())
            .filter(node -> !mayBeAhead(node, group.nodes().levelId()))
            .count();
    long attached = group.attached().size() + world.routes.attachedTwice();
    int copies = world.hasDefaultCopies ? group.nodes().levelCopies() : world.setup.copies();
    return proven > 0 && attached - proven < copies;
  }

  /** Such a replica has writes from before the last failover that the promoted node lacked. */
  private boolean mayBeAhead(SimNode replica, String replicationId) {
    InfoReport.Data own = replica.info().data();
    return world.installed().stream()
        .filter(node -> node.alive)
        .map(node -> node.info().data())
        .filter(data -> data.history().equals(replicationId))
        .max(Comparator.comparingLong(InfoReport.Data::offset))
        .filter(best -> best.former().equals(own.history()) && own.offset() > best.offset())
        .isPresent();
  }

  private void settle() {
    world.writes.operatorChooses();
    world.guaranteed = false;
    SimNode chosen =
        Collections.max(world.installed(), Comparator.comparing(n -> n.info().data().keys()));
    for (int ticket = 1_000; ticket < 1_005 && !isServing(); ticket++) {
      world.log("the operator settles on %s", chosen);
      SimClient client = world.clients.get(0);
      NodeAddress route = client.tunnels.routes(world, List.of(chosen.address)).get(0);
      client.feed(new ElectionInput.Operator(ticket, new Order.Settle(Setup.GROUP, route)));
      for (int i = 0; i < stretch * 100 && !isServing(); i++) {
        resumeIfPaused(LOOK_MILLIS * (i + 1));
        world.clock.run(LOOK_MILLIS);
      }
    }
    world.check(isServing(), "LIVE: after settle, %s", problem());
  }

  private boolean isReported(String text) {
    return world.clients.stream()
        .map(client -> client.status.readiness())
        .flatMap(r -> Stream.concat(r.obstacles().stream(), r.limits().stream()))
        .anyMatch(remark -> remark.contains(text));
  }

  private boolean isServing() {
    return clientProblem().isEmpty();
  }

  private String clientProblem() {
    if (world.leaders().size() != 1 || world.records.committed == null) {
      return "the leaders are " + world.leaders();
    }
    if (world.records.committed.paused()) {
      return "failovers are paused";
    }
    // A job recognizes its group only by a majority of the nodes, which may have been left out.
    boolean serveJobs = !world.jobs.isEmpty() && world.records.hasMajority(world.master());
    for (SimClient client : serveJobs ? world.clientsAndJobs() : world.clients) {
      if (client.master != world.master() || !client.hasWritableMaster()) {
        return client + " cannot write to the master";
      } else if (!world.appliesCopies(client)) {
        return client + " rejects replicated writes";
      }
    }
    return world.records.committed.suspect() ? "the master is suspected" : "";
  }

  /** A leader drops a member that its {@code nodes} lack, and then sends it no commands. */
  private boolean isDropped(SimNode node) {
    return !world.leaders().get(0).listed.contains(node.name)
        && world.records.committed.members().all().stream()
            .noneMatch(member -> world.node(member) == node);
  }

  /** Empty if the group is healthy. */
  private String problem() {
    String problem = clientProblem();
    for (SimNode node : world.installed()) {
      boolean linked = node.replication.up && node.replication.isConnectedTo(world.master());
      if (problem.isEmpty() && node != world.master() && !linked && !isDropped(node)) {
        problem = node + " does not replicate from the master";
      }
    }
    if (!problem.isEmpty()) {
      return problem;
    }
    return world.setup.hasNames() ? world.identities.problem() : world.routes.problem();
  }
}
