package io.github.jedisfailover.internal.monitor.election.context;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.election.register.EndangeredReplicas;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Registers;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether nodes without election state may be taken for a new group. They may instead have
 * restarted, while members that the participant does not list still have the state. Only the
 * master's list of replicas leads to those members.
 */
@NullMarked
public final class FoundingRule {
  /** Begins the reason for the short delay that a healthy group has if its master is new. */
  public static final String AWAITS_REPLICAS = "The first election gives the replicas ";

  /** A replica retries every second. */
  private static final long RECONNECT_MILLIS = 2_000;

  /** Redis can overstate its uptime by almost a second. */
  private static final long STARTED_SECONDS = RECONNECT_MILLIS / 1_000 + 1;

  /** By the run ID of a master, the time at which its replicas should have connected. */
  private final Map<String, Long> completeAt = new HashMap<>();

  /**
   * Why the participant must survey the nodes again shortly; empty if it need not.
   *
   * @param startedAt when the survey began. Its lists of replicas may be that old
   */
  public String delay(Registers surveyed, long startedAt, long now) {
    List<NodeReport> masters =
        surveyed.newest().isPresent() ? List.of() : surveyed.where(node -> node.info().master());
    completeAt.keySet().retainAll(masters.stream().map(NodeReport::runId).toList());
    for (NodeReport master : masters) {
      if (master.info().data().loading()) {
        completeAt.put(master.runId(), now + RECONNECT_MILLIS);
      } else if (EndangeredReplicas.anyIsAhead(master, surveyed)) {
        return ""; // The leader must detach that replica before it copies the master.
      } else if (EndangeredReplicas.anyMayLoadNewer(master, surveyed)) {
        return "The first election waits until all replicas have loaded their data, which may be newer than the master's";
      } else if (mayExpectReplicas(master, surveyed)) {
        completeAt.putIfAbsent(master.runId(), now + RECONNECT_MILLIS);
      }
    }
    return masters.stream()
        .filter(master -> startedAt < completeAt.getOrDefault(master.runId(), startedAt))
        .map(FoundingRule::reason)
        .findFirst()
        .orElse("");
  }

  private static String reason(NodeReport master) {
    return master.info().data().loading()
        ? "The first election waits until the master %s has loaded its data and its replicas have had %d ms to connect"
            .formatted(master.address(), RECONNECT_MILLIS)
        : AWAITS_REPLICAS + RECONNECT_MILLIS + " ms to connect to the master " + master.address();
  }

  /** A master that has just finished loading shows that only by its missing replicas. */
  private static boolean mayExpectReplicas(NodeReport master, Registers surveyed) {
    long replicas =
        surveyed.own().stream()
            .map(NodeReport::info)
            .filter(
                info -> !info.master() && !CoreAction.Detach.NOBODY.equals(info.masterAddress()))
            .map(InfoReport::runId)
            .distinct()
            .count();
    return master.info().data().startup().uptimeSeconds() < STARTED_SECONDS
        || master.info().replicas().size() < replicas;
  }

  /** Why a candidate that has seized no election state must not found a group; empty if it may. */
  public static String objection(Registers surveyed, Registers seized, NodeAddress master) {
    List<NodeReport> running = seized.where(n -> n.info().master() && n.address().equals(master));
    if (surveyed.newest().isPresent()) {
      return "no node with election state could be taken over";
    } else if (running.isEmpty()) {
      // Participants with different lists may share only the master. If it waits for a role after a
      // restart, it has lost its register and no longer lists the replicas that have one.
      return "the first election needs the master "
          + master
          + ". If it has restarted, promoting it can overwrite newer data on its replicas. Compare all nodes of the group, also those that this client does not list, and "
          + Readiness.SETTLE;
    }
    return surveyed.where(node -> node.runId().equals(running.get(0).runId())).isEmpty()
        ? "the master " + master + " has restarted during the election"
        : "";
  }
}
