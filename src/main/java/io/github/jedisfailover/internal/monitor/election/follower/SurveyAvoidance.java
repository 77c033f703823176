package io.github.jedisfailover.internal.monitor.election.follower;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.monitor.core.decision.ReplicaSigns;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which replicas reads avoid while no leader reports that. One survey shows a hidden
 * replica and a wrong clock, and the other verdicts continue from the last heartbeat.
 */
@NullMarked
final class SurveyAvoidance {
  /** A survey cannot follow a replica's progress, so a stall is forgotten without a leader. */
  private static final long STALL_MEMORY_MILLIS = 30_000;

  private SurveyAvoidance() {}

  /**
   * @param before the verdicts that the client has now
   * @param heardAt when the last heartbeat arrived
   */
  static CoreAction.PublishTopology add(
      CoreAction.PublishTopology topology,
      Survey survey,
      Map<NodeAddress, AvoidReason> before,
      long heardAt,
      long now) {
    TopologySnapshot snapshot = topology.snapshot();
    ReplicaSigns master = new ReplicaSigns();
    snapshot
        .master()
        .filter(NodeView::reachable)
        .map(node -> survey.reports.get(node.address()))
        .ifPresent(report -> master.readClock(report.info(), survey.startedAt(), now));
    Map<NodeAddress, AvoidReason> verdicts = new HashMap<>();
    for (NodeView replica : snapshot.replicas()) {
      ReplicaSigns signs = new ReplicaSigns();
      AvoidReason last = before.get(replica.address());
      if (last != null && (last != AvoidReason.STALLED || now - heardAt < STALL_MEMORY_MILLIS)) {
        signs.inherit(last);
      }
      NodeReport report = survey.reports.get(replica.address());
      if (report != null) {
        signs.read(report.info());
        signs.readClock(report.info(), survey.startedAt(), now);
        signs.compareClock(master);
      }
      signs.verdict().ifPresent(reason -> verdicts.put(replica.address(), reason));
    }
    return new CoreAction.PublishTopology(
        topology.masterName(), snapshot, topology.process(), topology.trouble(), verdicts);
  }
}
