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

/** Waits until the other nodes replicate from a new master. */
@NullMarked
public final class ReplicaCatchUp {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final long POLL_MILLIS = 100;

  private ReplicaCatchUp() {}

  /**
   * Waits for the reachable nodes. It does not reconfigure them.
   *
   * @param known the nodes before the change, because no server lists the old master once it has no
   *     replicas
   * @return the nodes that do not replicate from the master, including unreachable ones
   */
  public static List<NodeAddress> missing(
      Collector collector, List<NodeAddress> known, NodeAddress chosen) {
    long start = MonotonicClock.SYSTEM.nanos();
    while (true) {
      Facts facts = collector.look(known);
      NodeAddress master = Collector.identify(facts, chosen);
      boolean all =
          facts.answering().stream()
              .filter(n -> !n.address().equals(master) && !facts.isForeign(n.address()))
              .allMatch(
                  n ->
                      replicates(facts, n, master)
                          && isSeenByMonitors(facts, n, master)
                          && isSeenByLeader(facts, n));
      boolean timedOut = MonotonicClock.SYSTEM.nanos() - start > TIMEOUT.toNanos();
      if (all || timedOut || !DaemonThreads.pause(POLL_MILLIS)) {
        Set<NodeAddress> missing = new TreeSet<>();
        facts.nodes().forEach(n -> missing.add(n.address()));
        missing.remove(master);
        missing.removeIf(facts::isForeign);
        facts.nodes().stream()
            .filter(n -> replicates(facts, n, master))
            .forEach(n -> missing.remove(n.address()));
        return List.copyOf(missing);
      }
    }
  }

  /** Whether all monitors see the link too. Until then they reject a switchover to this replica. */
  private static boolean isSeenByMonitors(Facts facts, NodeFacts replica, NodeAddress master) {
    return facts.watching().stream()
        .allMatch(
            m ->
                m.masterAddress().map(facts::identify).equals(Optional.of(master))
                    && m.replicas().stream()
                        .filter(r -> replica.info().runId().equals(r.get("runid")))
                        .allMatch(r -> "ok".equals(r.get("master-link-status"))));
  }

  /** Whether a leader of node election has recorded the replica, so that it may exit. */
  private static boolean isSeenByLeader(Facts facts, NodeFacts replica) {
    return facts
        .activeElection()
        .filter(e -> e.leader().active().orElse(false) && !e.counts(replica))
        .isEmpty();
  }

  /** A link to a host name may still lead to the vanished process that had the name before. */
  private static boolean replicates(Facts facts, NodeFacts node, NodeAddress master) {
    return node.replica()
        && node.info().linkUp()
        && facts.masterOf(node).equals(Optional.of(master))
        && facts.answering().stream()
            .filter(n -> n.address().equals(master))
            .allMatch(n -> n.info().history().equals(node.info().history()));
  }
}
