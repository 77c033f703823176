package io.github.jedisfailover.internal.monitor.election.sim;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks each kill of a client that does not lead against the replies that it has received from
 * that address. A client cannot tell that two addresses lead to one blocked node.
 */
final class ScriptCheck {
  private final ElectionWorld world;
  private final Map<List<Object>, Long> answeredAt = new HashMap<>();
  private final Map<List<Object>, Long> busyAt = new HashMap<>();

  ScriptCheck(ElectionWorld world) {
    this.world = world;
  }

  void received(SimConnection connection, boolean busy) {
    (busy ? busyAt : answeredAt)
        .put(List.of(connection.client, connection.address), world.clock.now);
  }

  void killSent(SimClient client, NodeAddress node) {
    world.check(client.mayLead, "JOB: %s kills a script", client);
    if (client.status.leads()) {
      return;
    }
    long now = world.clock.now;
    List<Object> pair = List.of(client, node);
    world.count(Tally.LEADERLESS_KILLS, 1);
    world.check(
        busyAt.getOrDefault(pair, -1L) >= client.queuedSince,
        "SCRIPT: %s sends a kill to %s without a fresh BUSY",
        client,
        node);
    world.check(
        now - answeredAt.getOrDefault(pair, 0L) >= world.downAfter,
        "SCRIPT: %s sends a kill to %s, which has answered it within downAfter",
        client,
        node);
  }
}
