package io.github.jedisfailover.internal.program.cli.deployment;

import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.program.doctor.Facts;
import io.github.jedisfailover.internal.program.doctor.NodeFacts;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/** Who copies a new master. */
@NullMarked
public final class ReplicaCatchUp {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final long LOOK_MILLIS = 100;

  private ReplicaCatchUp() {}

  /**
   * Others tell the nodes to follow; waits for those that answer.
   *
   * @param known before: once nobody follows the old master nobody names it
   * @return those that do not follow, the silent ones too
   */
  public static List<NodeAddress> missing(
      Collector collector, List<NodeAddress> known, NodeAddress master) {
    long start = MonotonicClock.SYSTEM.nanos();
    while (true) {
      Facts facts = collector.look();
      boolean all =
          facts.answering().stream()
              .filter(n -> !n.address().equals(master))
              .allMatch(n -> follows(n, master) && isSeen(facts, n, master));
      boolean over = MonotonicClock.SYSTEM.nanos() - start > PATIENCE.toNanos();
      if (all || over || !DaemonThreads.pause(LOOK_MILLIS)) {
        Set<NodeAddress> left = new TreeSet<>(known);
        facts.nodes().forEach(n -> left.add(n.address()));
        left.remove(master);
        facts.nodes().stream()
            .filter(n -> follows(n, master))
            .forEach(n -> left.remove(n.address()));
        return List.copyOf(left);
      }
    }
  }

  /** By the monitors too, if there are any: else a switchover to it would be refused just now. */
  private static boolean isSeen(Facts facts, NodeFacts replica, NodeAddress master) {
    return facts.watching().stream()
        .allMatch(
            m ->
                m.masterAddress().equals(Optional.of(master))
                    && m.replicas().stream()
                        .filter(r -> replica.info().runId().equals(r.get("runid")))
                        .allMatch(r -> "ok".equals(r.get("master-link-status"))));
  }

  private static boolean follows(NodeFacts node, NodeAddress master) {
    return node.replica()
        && node.info().linkUp()
        && node.info().masterAddress().equals(Optional.of(master));
  }
}
