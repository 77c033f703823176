package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.Register;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks that the group does not use or change foreign servers at former addresses, and that it
 * forgets those addresses.
 */
final class IdentityCheck {
  private final ElectionWorld world;

  private final Set<SimNode> strangers = new HashSet<>();

  /** For each stranger without election state, the clients that could take it for a node. */
  private final Map<SimNode, Set<SimClient>> misled = new HashMap<>();

  IdentityCheck(ElectionWorld world) {
    this.world = world;
  }

  /**
   * @param grouped whether it is a node of another group, which no client may mistake
   */
  void addStranger(SimNode node, boolean grouped) {
    strangers.add(node);
    misled.remove(node);
    if (!grouped) {
      misled.put(node, new HashSet<>());
    }
    world.count(Tally.STRANGERS, 1);
    advance();
  }

  void advance() {
    ElectionRecord record = world.records.committed;
    if (world.hasReplicationUser
        && record != null
        && world.master().foreign
        && record.masterRunId().equals(world.master().runId)
        && !strangers.contains(world.master())) {
      // The replicas cannot log in there, and keep their data for an operator.
      throw new LimitReached(Tally.STRANGERS_AS_MASTER);
    }

    misled.forEach(
        (node, clients) ->
            world.clientsAndJobs().stream()
                .filter(client -> mistakes(client, node))
                .forEach(clients::add));
  }

  /**
   * A server without a label looks like a node whose file was reset if DNS leads to it, and like an
   * unlisted replica if the record has neither a name nor a saved label for its address. A
   * candidate uses the newest record that it reads, which may not be committed yet.
   */
  private boolean mistakes(SimClient client, SimNode node) {
    return client.seeds.names().containsValue(node.address)
        || world.records.committed == null
        || world.records.current().stream().anyMatch(record -> hasOnlyAddress(record, node));
  }

  private static boolean hasOnlyAddress(ElectionRecord record, SimNode node) {
    return record.nodes().contains(node.address)
        && !record.group().nodes().names().containsValue(node.address)
        && record.labels().stream().noneMatch(n -> n.saved() && n.address().equals(node.address));
  }

  /** A stranger that a misled client has used is a node of the group from then on. */
  void checkNotForeign(SimNode node, SimClient client, String action) {
    if (strangers.contains(node) && (findsNoGroup(client) || wasFoundedFrom(node))) {
      // Nothing tells a client without a group which of the listed servers are meant.
      throw new LimitReached(Tally.STRANGERS_AT_FOUNDING);
    } else if (strangers.contains(node) && !client.mayLead && world.records.hasMajority(node)) {
      // Most replicas have copied it, and a job cannot read its election state.
      throw new LimitReached(Tally.STRANGERS_AS_MASTER);
    } else if (strangers.contains(node)) {
      advance();
      Set<SimClient> excused = misled.getOrDefault(node, Set.of());
      boolean announced =
          !excused.isEmpty()
              && world.records.committed != null
              && world.records.committed.masterRunId().equals(node.runId);
      world.check(
          excused.contains(client) || announced,
          "IDENTITY: %s %s the stranger %s",
          client,
          action,
          node);
      strangers.remove(node);
      world.count(Tally.MISTAKEN_STRANGERS, 1);
    }
  }

  /** Whether the group has no state yet, or neither this client nor any node has kept it. */
  private boolean findsNoGroup(SimClient client) {
    ElectionRecord committed = world.records.committed;
    return committed == null
        || client.status.copies() < 0
            && world.nodes.stream()
                .filter(node -> node.alive)
                .map(node -> Register.parse(node.setting).record())
                .noneMatch(held -> held != null && held.groupId().equals(committed.groupId()));
  }

  /** Whether the first leader took the state of the stranger's group for its own. */
  private boolean wasFoundedFrom(SimNode stranger) {
    ElectionRecord held = Register.parse(stranger.setting).record();
    return held != null && held.groupId().equals(world.records.committed.groupId());
  }

  /** Empty if the record has each node once, at its current address, or if a list is incomplete. */
  String problem() {
    if (world.clients.stream().anyMatch(client -> !client.listed.containsAll(world.names()))) {
      return "";
    }
    ElectionRecord record = world.records.committed;
    for (SimNode node : world.installed()) {
      NodeAddress recorded = record.group().nodes().names().get(node.name);
      if (!node.address.equals(recorded)
          || !record.members().current().stream().map(world::node).toList().contains(node)) {
        return "%s is no member at %s, and is recorded at %s".formatted(node.name, node, recorded);
      }
    }
    return record.members().all().stream()
        .filter(address -> !world.node(address).alive || strangers.contains(world.node(address)))
        .map(address -> "the former address " + address + " is still a member")
        .findFirst()
        .orElse("");
  }
}
