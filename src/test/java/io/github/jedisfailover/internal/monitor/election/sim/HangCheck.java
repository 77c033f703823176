package io.github.jedisfailover.internal.monitor.election.sim;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that a leader applies {@code hungAfter} only to a silent master without a recent failover.
 */
final class HangCheck {
  /** A verdict waits for a commit, and a leader resigns if that takes longer. */
  private static final int COMMIT_MILLIS = 2_000;

  private final ElectionWorld world;
  private final Map<List<Host>, Long> answeredAt = new HashMap<>();

  /** When a client last received a pong after a silence of {@code hungAfter}. */
  private final Map<List<Host>, Long> wokeAt = new HashMap<>();

  private final Map<SimNode, Long> promotedAt = new HashMap<>();
  private final Map<SimNode, Long> pausedAt = new HashMap<>();

  HangCheck(ElectionWorld world) {
    this.world = world;
  }

  void answered(SimClient client, SimNode node) {
    List<Host> pair = List.of(client, node);
    if (isSilent(client, pair)) {
      wokeAt.put(pair, world.clock.now);
    }
    answeredAt.put(pair, world.clock.now);
  }

  private boolean isSilent(SimClient client, List<Host> pair) {
    return !answeredAt.containsKey(pair)
        || world.clock.now - answeredAt.get(pair) >= client.hungAfter;
  }

  /** Notes that a switchover has begun at this master. */
  void paused(SimNode master) {
    pausedAt.put(master, world.clock.now);
  }

  void promoted(SimNode node, SimNode former) {
    Long paused = pausedAt.remove(former);
    if (paused != null && world.clock.now - paused <= Setup.FAILOVER_TIMEOUT) {
      promotedAt.remove(node);
    } else {
      promotedAt.put(node, world.clock.now);
    }
  }

  void calledHung(SimClient leader, SimNode master) {
    long now = world.clock.now;
    List<Host> pair = List.of(leader, master);
    world.count(Tally.HUNG_MASTERS, 1);
    world.check(leader.hungAfter > 0, "HANG: %s has no hungAfter", leader);
    world.check(
        isSilent(leader, pair) || now - wokeAt.get(pair) <= COMMIT_MILLIS,
        "HANG: %s has answered %s within hungAfter",
        master,
        leader);
    world.check(
        !promotedAt.containsKey(master)
            || now - promotedAt.get(master) >= world.downAfter + leader.hungAfter - COMMIT_MILLIS
            || !world.keepsCommits(),
        "HANG: %s has no patience with the new master %s",
        leader,
        master);
  }
}
