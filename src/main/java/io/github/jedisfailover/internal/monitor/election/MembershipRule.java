package io.github.jedisfailover.internal.monitor.election;

import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.internal.monitor.election.register.NodeReport;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which nodes should be members. The members follow the nodes that the core counts as the
 * group. Every change is safe, because it is committed on both sets, so the delays here only affect
 * availability.
 */
@NullMarked
final class MembershipRule {
  /** After this time an absent member no longer counts towards the majority. */
  static final long DROP_MILLIS = 60_000;

  /** With two members, both together can recover after one of them has restarted. */
  private static final int FEWEST = 2;

  private static final long FORGET_MILLIS = 2_000;

  private final Map<NodeAddress, Long> absentSince = new TreeMap<>();
  private long forgotAt = Context.NEVER;

  /**
   * Returns the members that the record should have. A new node replaces an absent one at once, so
   * that a group whose nodes get new addresses in turn keeps its majority.
   *
   * @param responsive the nodes that have joined the leader and answer
   */
  Set<NodeAddress> target(
      ElectionRecord record, List<NodeReport> responsive, Collection<NodeAddress> seeds, long now) {
    Set<NodeAddress> members = record.members().current();
    Set<NodeAddress> group = new TreeSet<>(record.group().replicas());
    group.add(record.master());
    Set<String> processes = new HashSet<>();
    Set<NodeAddress> target = new TreeSet<>();
    responsive.stream()
        .filter(
            n ->
                group.contains(n.address())
                    || members.contains(n.address()) && seeds.contains(n.address()))
        .sorted(Comparator.comparing(n -> !members.contains(n.address())))
        .filter(n -> processes.add(n.runId()))
        .forEach(n -> target.add(n.address()));

    Set<NodeAddress> absent = new TreeSet<>(members);
    absent.addAll(replicasWithData(record));
    absent.removeAll(target);
    absentSince.keySet().retainAll(absent);
    absent.forEach(node -> absentSince.putIfAbsent(node, now));

    List<NodeAddress> latestFirst =
        members.stream()
            .filter(absent::contains)
            .sorted(Comparator.comparingLong(node -> absentMillis(node, now)))
            .toList();
    for (NodeAddress node : latestFirst) {
      if (target.size() < (absentMillis(node, now) < DROP_MILLIS ? members.size() : FEWEST)) {
        target.add(node);
      }
    }
    return target.isEmpty() ? members : target;
  }

  private long absentMillis(NodeAddress node, long now) {
    return now - absentSince.getOrDefault(node, now);
  }

  private static Set<NodeAddress> replicasWithData(ElectionRecord record) {
    Set<NodeAddress> replicas = new TreeSet<>(record.group().attached());
    replicas.addAll(record.group().nodes().record().members().keySet());
    replicas.remove(record.master());
    return replicas;
  }

  /**
   * Whether the core should forget its absent replicas now, as after {@code SENTINEL RESET},
   * because one of them is no longer configured. The core still counts such a replica until others
   * have its writes. Call {@link #target} first.
   */
  boolean forgetsReplicas(ElectionRecord record, Collection<NodeAddress> seeds, long now) {
    long absent =
        replicasWithData(record).stream()
            .filter(node -> !seeds.contains(node))
            .mapToLong(node -> absentMillis(node, now))
            .max()
            .orElse(0);
    boolean due = absent >= FORGET_MILLIS && now - forgotAt >= Math.min(absent / 2, DROP_MILLIS);
    forgotAt = due ? now : forgotAt;
    return due;
  }
}
