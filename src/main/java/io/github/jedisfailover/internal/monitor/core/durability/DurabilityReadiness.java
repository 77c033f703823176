package io.github.jedisfailover.internal.monitor.core.durability;

import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.core.safety.AddressAliasRule;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Names;
import io.github.jedisfailover.internal.monitor.core.state.Times;
import io.github.jedisfailover.internal.monitor.core.state.WatchedNode;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reports what prevents writes from being acknowledged by replicas now, and what would prevent a
 * failover if the master failed now. It applies only with {@code copies}. Pure.
 */
@NullMarked
public final class DurabilityReadiness {
  private DurabilityReadiness() {}

  /**
   * Adds remarks as described in {@link Readiness}. Every monitor can do this, not only a leader.
   */
  public static void addTo(List<String> obstacles, List<String> limits, CoreState s, Group g) {
    int copies = g.defaultCopies.isApplied() && !g.countsCopies() ? 0 : g.settings.copies();
    if (copies > 0) {
      StreamReaderRule.addTo(limits, g);
    }
    if (copies == 0 || g.failover().promoted() != null) {
      return;
    }
    TreeSet<NodeAddress> missing = missingReplicas(s, g);
    List<NodeAddress> unsynchronized =
        missing.stream().filter(node -> hasNoWritesOfItsOwn(s, g, g.replicas.get(node))).toList();
    unsynchronized.forEach(missing::remove);
    boolean waits = g.countsCopies() && !g.settings.promotesUncertain();
    if (g.master().sDown()) {
      boolean overdue =
          g.term().isObjectivelyDown() && s.now - g.term().oDownSince() >= Times.JUDGEMENT;
      if (waits && missing.size() >= g.provenCopies()) {
        obstacles.add(Readiness.CLIENTS_WAIT + whyBlocked(s, g, missing));
      } else if (waits && overdue && obstacles.isEmpty()) {
        obstacles.add(
            "%sno replica is known to have all acknowledged writes. %s"
                .formatted(Readiness.CLIENTS_WAIT, recovery(s, g)));
      }
      return;
    }
    String obstacle = DefaultCopiesRule.obstacle(g);
    if (!obstacle.isEmpty()) {
      String why =
          obstacle.equals(ProtocolText.COPIES_UNREPORTED)
              ? "most monitors have not yet reported their 'copies'"
              : obstacle;
      limits.add(
          "Replicated writes are rejected, because %s. Run all monitors with the same 'copies'"
              .formatted(why));
    }
    // Such a replica prevents a failover from its synchronization until it has caught up.
    if (!unsynchronized.isEmpty()) {
      limits.add(
          "The first synchronization of %s is not complete. Wait before you stop another node"
              .formatted(unsynchronized));
    }
    long linked = g.linkedReplicas().count();
    if (linked < copies) {
      limits.add(
          "Replicated writes block, because only %d of the %d replicas that must acknowledge them replicate from %s. Start a replica"
              .formatted(linked, copies, g.master().address()));
    }
    if (missing.size() >= g.provenCopies()) {
      (waits ? obstacles : limits)
          .add(
              "If the master fails now, it is not replaced automatically, because some acknowledged writes may exist only on %s. %s"
                  .formatted(missing, remedy(s, g, missing)));
    }
  }

  private static String whyBlocked(CoreState s, Group g, Set<NodeAddress> missing) {
    List<NodeAddress> running = missing.stream().filter(a -> answers(s, g, g.node(a))).toList();
    String unproven =
        running.isEmpty()
            ? ""
            : "%s %s running, but not known to have caught up. "
                .formatted(running, running.size() == 1 ? "is" : "are");
    String remedy =
        running.size() == missing.size()
            ? recovery(s, g)
            : "To keep these writes, start the missing nodes, or else " + Readiness.SETTLE;
    return "acknowledged writes may exist only on %s. %s%s".formatted(missing, unproven, remedy);
  }

  /** A node that restarts proves nothing, but the monitors or the operator can choose its data. */
  private static String recovery(CoreState s, Group g) {
    List<NodeAddress> absent = absentMembers(s, g);
    if (!absent.isEmpty()) {
      return "Restore %s, which may have these writes. If clients still wait, %s"
          .formatted(absent, Readiness.SETTLE);
    }
    return g.settings.isStrict()
        ? "To resume writes, " + Readiness.SETTLE
        : "The monitors choose the best data once all nodes have loaded theirs. If clients still wait, "
            + Readiness.SETTLE;
  }

  private static List<NodeAddress> absentMembers(CoreState s, Group g) {
    return g.nodes().stream()
        .filter(n -> n.member() && !answers(s, g, n) && !g.seeds.isFormer(n.address()))
        .map(WatchedNode::address)
        .toList();
  }

  /** Whether {@link RecoveryRule} would let this monitor choose the master. */
  static boolean reachesAllMembers(CoreState s, Group g) {
    return !g.settings.isStrict() && absentMembers(s, g).isEmpty();
  }

  /** A master that has restarted is marked as down although it answers. */
  private static boolean answers(CoreState s, Group g, @Nullable WatchedNode n) {
    return n != null
        && n.link.up()
        && n.isKnownProcess()
        && (!n.sDown()
            || n.link.silence(s.now)
                < Math.min(Times.INFO_PERIOD_IN_TROUBLE, g.settings.downAfterMillis()));
  }

  private static String remedy(CoreState s, Group g, Set<NodeAddress> missing) {
    String reset = "send SENTINEL RESET " + g.name() + " to each monitor";
    if (g.readers.keySet().containsAll(missing)) {
      return "Wait until the replicas have these writes";
    } else if (missing.stream().map(g::node).allMatch(n -> n != null && isOnlyListed(g, n))) {
      return "No Redis server has answered there. If it is a replica, make it reachable. If it is a tool, attach it to a replica instead"
          + (s.elected ? "" : ", and " + reset);
    } else if (missing.stream().map(g::node).allMatch(n -> answers(s, g, n))) {
      return "Wait until these replicas have caught up, or repair their replication";
    }
    return "Start these replicas or repair their replication, or, if they are permanently gone, "
        + (s.elected ? "remove them from 'nodes' in every application" : reset);
  }

  private static boolean isOnlyListed(Group g, WatchedNode n) {
    return n.listedAs() != null
        && AddressAliasRule.isUnreachable(g, n)
        && !g.seeds.isFormer(n.address());
  }

  /** Whether this monitor can use enough replicas to find all acknowledged writes. */
  static boolean reachesEnoughReplicas(CoreState s, Group g) {
    return missingReplicas(s, g).stream()
                .filter(node -> !hasNoWritesOfItsOwn(s, g, g.replicas.get(node)))
                .count()
            < g.provenCopies()
        && usableReplicas(g).anyMatch(WatchedNode::obeys);
  }

  private static TreeSet<NodeAddress> missingReplicas(CoreState s, Group g) {
    TreeSet<NodeAddress> missing = countedByAnyMonitor(s.names, g);
    usableReplicas(g).forEach(r -> missing.remove(r.address()));

    return missing;
  }

  /** Whether a failover can do without the data of a replica that has not caught up. */
  private static boolean hasNoWritesOfItsOwn(CoreState s, Group g, @Nullable WatchedNode r) {
    if (r == null || !r.usable() || !r.isKnownProcess()) {
      return false;
    }
    String id = g.attachments().replicationId;
    long limit = AcknowledgedOffsetRule.limit(s, g, r, r.info(), id);
    // The last INFO of a linked replica may be older than the limit.
    return limit != AcknowledgedOffsetRule.UNBOUNDED
        && usableReplicas(g)
            .anyMatch(
                other ->
                    other.follows(g.master().address())
                        || g.lineage.position(other.info().data(), id) >= limit);
  }

  private static Stream<WatchedNode> usableReplicas(Group g) {
    return g.replicas.values().stream()
        .filter(r -> r.usable() && r.isKnownProcess() && hasCaughtUp(g, r));
  }

  private static boolean hasCaughtUp(Group g, WatchedNode r) {
    return g.attachments().caughtUp.contains(r.runId())
        || g.opinions.values().stream()
            .filter(o -> o.copies != null && o.copies.epoch() == g.configEpoch())
            .anyMatch(o -> o.copies.caughtUp().contains(r.runId()));
  }

  /** Includes the replicas that other monitors count, because a leader would include them too. */
  private static TreeSet<NodeAddress> countedByAnyMonitor(Names names, Group g) {
    TreeSet<NodeAddress> attached = new TreeSet<>(g.attachments().nodes);
    g.opinions.forEach(
        (peer, o) -> {
          if (peer.link.up() && o.copies != null && o.copies.epoch() == g.configEpoch()) {
            o.copies.attached().forEach(node -> attached.add(g.known(names, node)));
          }
        });
    return attached;
  }
}
