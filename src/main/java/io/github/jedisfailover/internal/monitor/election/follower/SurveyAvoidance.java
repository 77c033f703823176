package io.github.jedisfailover.internal.monitor.election.follower;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.base.text.NodeInfo;
import io.github.jedisfailover.internal.monitor.core.decision.ReplicaSigns;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.JudgedErrors;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Continues the verdicts of the last heartbeat with this participant's own surveys, for the time
 * without a leader and for its own term. A survey shows a hidden replica and a wrong clock. Two
 * surveys also show an error that the previous leader had no time to see. If it may be harmless,
 * the next leader judges it, from the counters of the last heartbeat.
 */
@NullMarked
final class SurveyAvoidance {
  /** A survey cannot follow a replica's progress, so a stall is forgotten without a leader. */
  private static final long STALL_MEMORY_MILLIS = 30_000;

  /** A replica acknowledges once a second. */
  private static final long SUSPECT_LAG_SECONDS = 3;

  private final Map<NodeAddress, ReplicaSigns> signs = new HashMap<>();
  private Map<NodeAddress, JudgedErrors> judged = Map.of();
  private long heardAt;

  /** Whether a leader may have a verdict that one survey cannot reach. */
  static boolean mayMissVerdict(Survey survey) {
    return survey.reports.values().stream().anyMatch(node -> isSuspect(node.info()));
  }

  private static boolean isSuspect(InfoReport info) {
    return info.master()
        ? NodeInfo.parse(info.raw()).replicas().stream()
            .anyMatch(r -> "online".equals(r.state()) && r.lagSeconds() >= SUSPECT_LAG_SECONDS)
        : info.signs().errorReplies() > 0;
  }

  /** A leader's verdicts replace all others, except that it may not know of an error. */
  void heard(
      CoreAction.PublishTopology topology, Map<NodeAddress, JudgedErrors> counters, long now) {
    heardAt = now;
    judged = counters;
    counters.forEach((node, errors) -> signs(node).inherit(errors));
    for (ReplicaSigns known : signs.values()) {
      known.forget(AvoidReason.STALLED);
      known.forget(AvoidReason.WRONG_CLOCK);
      known.forget(AvoidReason.HIDDEN);
    }
    topology.avoided().forEach((node, reason) -> signs(node).inherit(reason));
  }

  private ReplicaSigns signs(NodeAddress node) {
    return signs.computeIfAbsent(node, any -> new ReplicaSigns());
  }

  /** Takes a survey that has ended. A clock counts only beside one master. */
  void read(Survey survey, long now) {
    if (now - heardAt >= STALL_MEMORY_MILLIS) {
      signs.values().forEach(known -> known.forget(AvoidReason.STALLED));
    }
    signs
        .entrySet()
        .removeIf(e -> !survey.reports.containsKey(e.getKey()) && e.getValue().verdict().isEmpty());
    survey.reports.forEach(
        (node, report) -> {
          signs(node).read(report.info());
          signs(node).readClock(report.info(), survey.startedAt(), now);
        });
    List<NodeReport> masters =
        survey.reports.values().stream().filter(node -> node.info().master()).toList();
    if (masters.size() == 1) {
      ReplicaSigns master = signs(masters.get(0).address());
      survey.reports.keySet().forEach(node -> signs(node).compareClock(master));
    }
  }

  Map<NodeAddress, AvoidReason> verdicts() {
    Map<NodeAddress, AvoidReason> verdicts = new HashMap<>();
    signs.forEach((node, known) -> known.verdict().ifPresent(why -> verdicts.put(node, why)));
    return verdicts;
  }

  Map<NodeAddress, JudgedErrors> judgedErrors() {
    return judged;
  }

  /** Adds the verdicts about its nodes to a topology that comes from a survey. */
  CoreAction.PublishTopology addTo(CoreAction.PublishTopology topology) {
    Map<NodeAddress, AvoidReason> verdicts = new HashMap<>();
    for (NodeView node : topology.snapshot().nodes()) {
      signs(node.address())
          .verdict(node.role())
          .ifPresent(why -> verdicts.put(node.address(), why));
    }
    return new CoreAction.PublishTopology(
        topology.masterName(),
        topology.snapshot(),
        topology.process(),
        topology.trouble(),
        verdicts);
  }
}
