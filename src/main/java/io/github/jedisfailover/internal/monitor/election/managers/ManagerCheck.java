package io.github.jedisfailover.internal.monitor.election.managers;

import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.election.managers.OtherManagers.Stance;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Collects the evidence for {@link ManagerRule} about one recorded master. It is replaced when that
 * master or the monitors' choice changes, so that no earlier reply counts.
 */
@NullMarked
public final class ManagerCheck {
  /** How long the first hello message and each reply are awaited. */
  private static final long WAIT_MILLIS = 3_000;

  private static final long POLL_MILLIS = 500;

  private final ElectionRecord first;
  private final Map<NodeAddress, Long> named;
  private final long startedAt;
  private final Set<NodeAddress> outdated = new HashSet<>();
  private final Map<NodeAddress, NodeAddress> upstreams = new HashMap<>();
  private long pollAt;
  private long unansweredSince = Long.MAX_VALUE;
  private boolean intact;
  private boolean failed;
  private boolean succeeded;

  /** Lasts while the recorded process is a replica, because the leader may promote either node. */
  private boolean cycle;

  /**
   * @param named the nodes that the monitors name as the master, each with its highest epoch
   */
  ManagerCheck(ElectionRecord record, Map<NodeAddress, Long> named, long now) {
    first = record;
    this.named = new HashMap<>(named);
    startedAt = now;
    pollAt = now;
    succeeded = named.containsKey(record.master());
  }

  /**
   * The check for further nodes or epochs. Monitors that have taken over keep the group, however
   * many failovers follow.
   */
  ManagerCheck with(Map<NodeAddress, Long> next, long now) {
    ManagerCheck check = new ManagerCheck(first, next, now);
    check.succeeded |= succeeded;
    check.failed = failed;
    check.unansweredSince = unansweredSince;
    return check;
  }

  boolean isAbout(ElectionRecord record) {
    return first.master().equals(record.master())
        && first.masterRunId().equals(record.masterRunId());
  }

  /** When the nodes must be read next. */
  public long pollAt() {
    return succeeded ? Long.MAX_VALUE : pollAt;
  }

  /** Returns the nodes whose {@code INFO} is needed now. */
  public Set<NodeAddress> poll(long now) {
    pollAt = now + POLL_MILLIS;
    unansweredSince = Math.min(unansweredSince, now);
    Set<NodeAddress> nodes = new TreeSet<>(named.keySet());
    nodes.add(first.master());
    return nodes;
  }

  /**
   * @param upstream the group's address of the node's master; {@code null} if it has none
   * @param record the last committed record when the node was asked
   */
  public void read(
      NodeAddress node, InfoReport info, @Nullable NodeAddress upstream, ElectionRecord record) {
    GroupRecord group = record.group().nodes().record();
    upstreams.compute(node, (any, before) -> upstream);
    if (node.equals(first.master())) {
      unansweredSince = Long.MAX_VALUE;
      intact = ManagerRule.isIntact(group, info);
      failed = !intact;
      if (info.master() || !group.accepts(info.runId())) {
        upstreams.remove(node);
        cycle = false;
      }
    } else if (!cycle && ManagerRule.maySucceed(group, info, named.getOrDefault(node, 0L))) {
      succeeded = true;
    } else {
      outdated.add(node);
    }
    cycle |= ManagerRule.isCycle(first.master(), upstreams);
  }

  /** Returns whether the leader may replace the master nevertheless. */
  boolean masterFailed() {
    failed = true;
    return cycle;
  }

  Stance stance(long now) {
    boolean late = now - startedAt >= WAIT_MILLIS;
    boolean lost = failed && !cycle || unansweredSince <= now - WAIT_MILLIS;
    if (succeeded || lost || late && named.isEmpty()) {
      return Stance.FOLLOW;
    } else if ((intact || cycle)
        && !named.isEmpty()
        && named.keySet().stream().allMatch(n -> outdated.contains(n) || late && isUnpromoted(n))) {
      return Stance.IGNORE;
    }
    return late ? Stance.SUSPEND : Stance.AWAIT;
  }

  /** A Sentinel may start long before the server on its host. */
  private boolean isUnpromoted(NodeAddress silent) {
    return named.getOrDefault(silent, 0L) == 0 && first.nodes().contains(silent);
  }
}
