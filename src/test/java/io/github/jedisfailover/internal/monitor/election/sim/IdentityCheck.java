package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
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

  /** The names that have led to each former address. */
  private final Map<SimNode, Set<NodeAddress>> formerNames = new HashMap<>();

  private final Set<SimNode> strangers = new HashSet<>();

  /** The addresses that the group has recorded under a name. Any other is an unlisted replica's. */
  private final Set<NodeAddress> resolved = new HashSet<>();

  IdentityCheck(ElectionWorld world) {
    this.world = world;
  }

  void left(SimNode node) {
    formerNames.computeIfAbsent(node, any -> new HashSet<>()).add(node.name);
  }

  void addStranger(SimNode node) {
    strangers.add(node);
    world.count(Tally.STRANGERS, 1);
    advance();
  }

  void advance() {
    if (!world.setup.hasNames()) {
      return;
    }
    if (world.records.committed != null) {
      resolved.addAll(world.records.committed.group().nodes().names().values());
    }
    int before = strangers.size();
    strangers.removeIf(node -> world.clients.stream().anyMatch(client -> mistakes(client, node)));
    world.count(Tally.MISTAKABLE_STRANGERS, before - strangers.size());
  }

  /**
   * Unless DNS shows that the name has moved, a foreign server looks like a restart from an AOF.
   */
  private boolean mistakes(SimClient client, SimNode node) {
    return client.seeds.names().containsValue(node.address)
        || !resolved.contains(node.address)
        || !client.listed.containsAll(formerNames.get(node))
        || node == world.master()
            && !client.seeds.names().keySet().containsAll(formerNames.get(node));
  }

  void checkNotForeign(SimNode node, SimClient client, String action) {
    world.check(!strangers.contains(node), "IDENTITY: %s %s the stranger %s", client, action, node);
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
