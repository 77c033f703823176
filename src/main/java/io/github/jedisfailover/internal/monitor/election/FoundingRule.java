package io.github.jedisfailover.internal.monitor.election;

import io.github.jedisfailover.internal.monitor.core.decision.ReplicationStatus;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.internal.monitor.election.register.Registers;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether nodes without election state may be taken for a new group. They may instead have
 * restarted, while members that the participant does not list still have the state. Only the
 * master's list of replicas leads to those members.
 */
@NullMarked
final class FoundingRule {
  /** A replica retries every second, and Redis can overstate its uptime by almost a second. */
  private static final long RECONNECT_SECONDS = 3;

  private FoundingRule() {}

  /** Why the participant must survey the nodes again shortly; empty if it need not. */
  static String delay(Registers surveyed) {
    if (surveyed.newest().isPresent()) {
      return "";
    }
    return surveyed.where(node -> node.info().master() && hasJustStarted(node.info())).stream()
        .filter(master -> mayExpectReplicas(master, surveyed) && !endangers(master, surveyed))
        .map(
            master ->
                "The first election waits up to %d s for replicas to connect, because the master %s has just started"
                    .formatted(RECONNECT_SECONDS, master.address()))
        .findFirst()
        .orElse("");
  }

  /** A server may hide its uptime, and reports a negative one after its clock was set back. */
  private static boolean hasJustStarted(InfoReport info) {
    long uptime = info.data().startup().uptimeSeconds();
    return info.raw().contains("uptime_in_seconds:") && uptime >= 0 && uptime < RECONNECT_SECONDS;
  }

  /** An empty master whose known replicas have connected is the usual state of a new group. */
  private static boolean mayExpectReplicas(NodeReport master, Registers surveyed) {
    long replicas =
        surveyed.own().stream()
            .map(NodeReport::info)
            .filter(
                info -> !info.master() && !CoreAction.Detach.NOBODY.equals(info.masterAddress()))
            .map(InfoReport::runId)
            .distinct()
            .count();
    InfoReport.Data data = master.info().data();
    return master.info().replicas().size() < replicas || data.some() && data.startup().loaded() > 0;
  }

  /** Only a leader can keep a replica with newer data from copying the master. */
  private static boolean endangers(NodeReport master, Registers surveyed) {
    return surveyed.where(node -> !node.info().master()).stream()
        .anyMatch(node -> node.info().data().loading() || status(node).isAheadOf(status(master)));
  }

  private static ReplicationStatus status(NodeReport node) {
    return new ReplicationStatus(
        node.address(), node.info(), node.info().masterAddress(), true, true, GroupRecord.NONE);
  }

  /** Why a candidate that has seized no election state must not found a group; empty if it may. */
  static String objection(Registers surveyed, Registers seized, NodeAddress master) {
    List<NodeReport> running = seized.where(n -> n.info().master() && n.address().equals(master));
    if (surveyed.newest().isPresent()) {
      return "no node with election state could be taken over";
    } else if (running.isEmpty()) {
      // Participants with different lists may share only the master. If it waits for a role after a
      // restart, it has lost its register and no longer lists the replicas that have one.
      return "the first election needs the master "
          + master
          + ". If it has restarted, promoting it can overwrite newer data on its replicas. Compare the nodes and "
          + Readiness.SETTLE;
    }
    return surveyed.where(node -> node.runId().equals(running.get(0).runId())).isEmpty()
        ? "the master " + master + " has restarted during the election"
        : "";
  }
}
