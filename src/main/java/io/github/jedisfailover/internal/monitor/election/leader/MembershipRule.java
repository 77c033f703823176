package io.github.jedisfailover.internal.monitor.election.leader;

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
import java.util.function.ToIntFunction;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which nodes should be members. The members follow the configured nodes that the core
 * counts as the group. Other replicas only fill up to three, so that they can be added and removed
 * freely. Every change is safe, because it is committed on both sets, so the rules here only affect
 * availability.
 */
@NullMarked
final class MembershipRule {
  /** After this time an absent member no longer counts towards the majority. */
  static final long DROP_MILLIS = 60_000;

  private static final int USUAL = 3;

  /** After this time an absent member that is not configured no longer counts. */
  static final long DROP_REMOVED_MILLIS = 3_000;

  /** Two members can recover together after one of them has restarted. */
  private static final int FEWEST = 2;

  /** A removed replica that may have acknowledged writes blocks failovers until it is forgotten. */
  private static final long FORGET_REMOVED_MILLIS = 2_000;

  /** Any other absent replica only enlarges the record. */
  private static final long FORGET_MILLIS = 600_000;

  private final Map<NodeAddress, Long> absentSince = new TreeMap<>();

  private final Set<NodeAddress> onceConfigured = new HashSet<>();
  private long forgotAt = Long.MIN_VALUE / 4; // Differences with it do not overflow.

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
    onceConfigured.addAll(seeds);
    onceConfigured.addAll(members);
    ToIntFunction<NodeReport> preference =
        n -> members.contains(n.address()) ? 0 : seeds.contains(n.address()) ? 1 : 2;
    List<NodeAddress> expected =
        members.stream()
            .filter(node -> seeds.contains(node) && absentMillis(node, now) < DROP_MILLIS)
            .filter(node -> responsive.stream().noneMatch(n -> n.address().equals(node)))
            .toList();
    Set<String> processes = new HashSet<>();
    Set<NodeAddress> present = new HashSet<>();
    Set<NodeAddress> target = new TreeSet<>();
    for (NodeReport node :
        responsive.stream().sorted(Comparator.comparingInt(preference)).toList()) {
      NodeAddress address = node.address();
      boolean belongs =
          group.contains(address) || members.contains(address) && seeds.contains(address);
      if (belongs && processes.add(node.runId())) {
        present.add(address);

        if (preference.applyAsInt(node) < 2 || target.size() + expected.size() < USUAL) {
          target.add(address);
        }
      }
    }

    Set<NodeAddress> absent = new TreeSet<>(members);
    absent.addAll(replicasWithData(record));
    absent.removeAll(present);

    absentSince.keySet().retainAll(absent);
    absent.forEach(node -> absentSince.putIfAbsent(node, now));

    List<NodeAddress> latestFirst =
        members.stream()
            .filter(absent::contains)
            .sorted(Comparator.comparingLong(node -> absentMillis(node, now)))
            .toList();
    for (NodeAddress node : latestFirst) {
      long limit = seeds.contains(node) ? DROP_MILLIS : DROP_REMOVED_MILLIS;
      if (target.size() < (absentMillis(node, now) < limit ? members.size() : FEWEST)) {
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
   * because one of them is not configured and has been absent for long. The core still counts such
   * a replica until others have its writes. Call {@link #target} first.
   */
  boolean shouldForgetReplicas(ElectionRecord record, Collection<NodeAddress> seeds, long now) {
    for (NodeAddress node : replicasWithData(record)) {
      long attachedLimit = onceConfigured.contains(node) ? FORGET_REMOVED_MILLIS : DROP_MILLIS;
      long limit = record.group().attached().contains(node) ? attachedLimit : FORGET_MILLIS;
      long absent = absentMillis(node, now);
      if (!seeds.contains(node)
          && absent >= limit
          && now - forgotAt >= Math.min(absent / 2, DROP_MILLIS)) {
        return true;
      }
    }
    return false;
  }

  void forgotReplicas(long now) {
    forgotAt = now;
  }
}
