package io.github.jedisfailover.internal.monitor.election.follower;

import io.github.jedisfailover.internal.base.replication.Acknowledgers;
import io.github.jedisfailover.internal.base.replication.CopiesWish;
import io.github.jedisfailover.internal.monitor.election.identity.NodeMap;
import io.github.jedisfailover.internal.monitor.election.register.ElectionRecord;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides which replicas must have a write before this client acknowledges it.
 *
 * @param record the last committed record that the client knows
 * @param topology the client's topology, with the recorded addresses
 * @param surveyedCopies see {@link Follower#surveyedCopies()}
 * @param led whether a leader sends heartbeats
 * @param followsRecord whether the client uses only the record's master
 */
@NullMarked
record AcknowledgerRule(
    @Nullable ElectionRecord record,
    TopologySnapshot topology,
    NodeMap map,
    CopiesWish wish,
    int surveyedCopies,
    boolean led,
    boolean followsRecord) {

  Acknowledgers decide() {
    return record == null ? withoutRecord() : of(record);
  }

  /** The first leader waits until the replicas have all earlier writes, so any process counts. */
  private Acknowledgers withoutRecord() {
    int copies = Math.max(wish.among(map.seeds().seeds().size()), surveyedCopies);
    List<NodeAddress> configured = configuredReplicas();
    Set<NodeAddress> replicas =
        routes(configured.size() >= Math.max(1, copies) ? configured : shownReplicas());
    return new Acknowledgers(Optional.empty(), copies, replicas, replicas, Optional.empty());
  }

  /**
   * Without a leader, no replica can join the stored set. Every replica may acknowledge then, but
   * one outside that set counts like an unknown process, because the next leader does not wait for
   * it.
   */
  private Acknowledgers of(ElectionRecord known) {
    NodeAddress master =
        followsRecord
            ? known.master()
            : topology.master().map(NodeView::address).orElse(known.master());
    int copies =
        Math.max(wish.among(known.members().size()), Math.max(known.copies(), surveyedCopies));
    Set<NodeAddress> stored = stored(known);
    Set<NodeAddress> replicas = known.members().all();
    replicas.addAll(stored);
    if (!led) {
      replicas.addAll(configuredReplicas());
    }
    replicas.remove(master);
    return new Acknowledgers(
        Optional.of(map.dialAddress(master)),
        copies,
        routes(replicas),
        routes(led ? stored : replicas),
        Optional.of(master.equals(known.master()) ? runIds(known, stored) : Set.of()),
        new Acknowledgers.Proven(
            known.group().nodes().levelCopies(), known.group().nodes().level()));
  }

  /** The replicas that a failover takes into account. */
  private static Set<NodeAddress> stored(ElectionRecord known) {
    Set<NodeAddress> members = known.members().all();
    members.remove(known.master());
    if (known.copies() == 0) {
      return members;
    }
    members.retainAll(known.group().attached());
    // The set may have a member under another address. The leader waits for all of its entries
    // until enough members have their writes.
    return members.size() < known.copies() ? Set.copyOf(known.group().attached()) : members;
  }

  private static Set<String> runIds(ElectionRecord known, Set<NodeAddress> nodes) {
    return known.group().nodes().record().members().entrySet().stream()
        .filter(member -> nodes.contains(member.getKey()))
        .map(member -> member.getValue().runId())
        .collect(Collectors.toUnmodifiableSet());
  }

  private List<NodeAddress> shownReplicas() {
    return topology.replicas().stream().map(NodeView::address).toList();
  }

  private List<NodeAddress> configuredReplicas() {
    return shownReplicas().stream().filter(map.seeds().seeds()::contains).toList();
  }

  private Set<NodeAddress> routes(Collection<NodeAddress> nodes) {
    return nodes.stream()
        .flatMap(node -> map.route(node).stream())
        .collect(Collectors.toUnmodifiableSet());
  }
}
