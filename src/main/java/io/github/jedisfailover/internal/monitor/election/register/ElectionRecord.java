package io.github.jedisfailover.internal.monitor.election.register;

import io.github.jedisfailover.internal.base.replication.CopiesWish;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The state that a leader commits on the nodes.
 *
 * @param groupId tells this group from another one with the same name
 * @param term the leader's number, which is higher than that of every earlier leader
 * @param sequence the number of the commit within the term
 * @param copies the setting that the leader applies; the highest one of all clients
 * @param downAfterMillis the leader's setting, which determines the length of a lease
 * @param suspect whether the master may be replaced soon, so that no lease is granted
 * @param confirmed {@code false} after a first start or a recovery, until the nodes have shown that
 *     no other node has replaced the master
 * @param currentEpoch the core's epoch
 * @param group the core's state, without settings and peers
 * @param promotions those that were not committed since the master's replication ID was recorded
 * @param labels the nodes that carry a label, ordered by their IDs
 * @param paused whether an operator has paused failovers
 * @param savesAttached whether the leader saves each change of the attached replicas to the files.
 *     A leader of 0.10.0 does not, and drops this mark. It is never set without {@code copies}
 */
@NullMarked
public record ElectionRecord(
    String groupId,
    long term,
    long sequence,
    Members members,
    int copies,
    long downAfterMillis,
    boolean suspect,
    boolean confirmed,
    long currentEpoch,
    PersistentState.Group group,
    List<Promotion> promotions,
    List<LabelledNode> labels,
    boolean paused,
    boolean savesAttached) {

  /** More would not fit into the register of Redis 6.2. */
  private static final int MAX_PROMOTIONS = 3;

  public static final Comparator<ElectionRecord> AGE =
      Comparator.comparingLong(ElectionRecord::term).thenComparingLong(ElectionRecord::sequence);

  public ElectionRecord {
    savesAttached = savesAttached && copies > 0;
  }

  public NodeAddress master() {
    return group.master();
  }

  /** The run ID of the accepted master process; empty if it is not known yet. */
  public String masterRunId() {
    return group.nodes().record().runId();
  }

  /** The address of a process that is or was the master, or has replicated from it. */
  public Optional<NodeAddress> addressOf(String runId) {
    GroupRecord known = group.nodes().record();
    if (known.accepts(runId)) {
      return Optional.of(master());
    }
    return known.members().entrySet().stream()
        .filter(
            e ->
                e.getValue().runId().equals(runId)
                    && e.getValue().role() != GroupRecord.Role.RESTARTED)
        .map(Map.Entry::getKey)
        .min(Comparator.comparing(address -> !members.current().contains(address)));
  }

  public Optional<LabelledNode> labelled(String nodeId) {
    for (LabelledNode node : labels) {
      if (node.id().equals(nodeId)) {
        return Optional.of(node);
      }
    }
    return Optional.empty();
  }

  public ElectionRecord withLabels(List<LabelledNode> changed) {
    if (changed.equals(labels)) {
      return this;
    }
    Copy copy = new Copy(this);
    copy.labels = changed;
    return copy.build();
  }

  /** All nodes that the record names. */
  public Set<NodeAddress> nodes() {
    Set<NodeAddress> nodes = members.all();
    nodes.add(master());
    nodes.addAll(group.replicas());
    nodes.addAll(group.attached());
    nodes.addAll(group.nodes().record().members().keySet());
    return nodes;
  }

  /**
   * The value that a client's setting stands for. More copies than there are replicas would block
   * the other clients, so such a setting only preserves the current value.
   */
  public int copiesFor(CopiesWish wish) {
    int wanted = wish.among(members.size());
    if (wanted < members.current().size() || wanted < nodes().size()) {
      return wanted;
    }
    int kept = Math.min(wanted, copies);
    return wish.followsMembers() ? Math.max(kept, CopiesWish.DEFAULT.among(members.size())) : kept;
  }

  public long leaseMillis() {
    return MasterSettings.leaseMillis(downAfterMillis);
  }

  public boolean hasSameMaster(ElectionRecord other) {
    return master().equals(other.master())
        && masterRunId().equals(other.masterRunId())
        && group.configEpoch() == other.group.configEpoch();
  }

  public ElectionRecord next() {
    Copy copy = new Copy(this);
    copy.sequence = sequence + 1;
    return copy.build();
  }

  public ElectionRecord with(Members changed) {
    Copy copy = new Copy(this);
    copy.members = changed;
    return copy.build();
  }

  public ElectionRecord with(PersistentState.Group changed) {
    Copy copy = new Copy(this);
    copy.group = changed;
    return copy.build();
  }

  /** Clients use a lower value at once, so the same commit lowers what a failover relies on. */
  public ElectionRecord withCopies(int changed) {
    Copy copy = new Copy(this);
    copy.copies = changed;
    copy.group = groupFor(changed);
    return copy.build();
  }

  /**
   * The core's state for another {@code copies}. Without any, all members acknowledge writes. A
   * raise therefore attaches them, and counts those that have replicated from the master as caught
   * up, unless they are stale. A crash directly afterwards would otherwise leave no replica to
   * promote.
   */
  public PersistentState.Group groupFor(int changed) {
    PersistentState.Nodes nodes = group.nodes();
    if (copies > 0 || changed == 0) {
      return group.with(nodes.withAtMostCopies(changed));
    }
    GroupRecord known = nodes.record();
    Set<String> caughtUp =
        known.members().values().stream()
            .filter(member -> member.role() == GroupRecord.Role.REPLICA && !member.stale())
            .map(GroupRecord.Member::runId)
            .collect(Collectors.toSet());
    return group
        .withAttached(members.all().stream().filter(node -> !node.equals(master())).toList())
        .with(
            new PersistentState.Nodes(
                known, caughtUp, known.replicationId(), 1, nodes.names(), nodes.former()));
  }

  public ElectionRecord withFlags(boolean isSuspect, boolean isConfirmed) {
    if (isSuspect == suspect && isConfirmed == confirmed) {
      return this;
    }
    Copy copy = new Copy(this);
    copy.suspect = isSuspect;
    copy.confirmed = isConfirmed;
    return copy.build();
  }

  public ElectionRecord withPaused(boolean isPaused) {
    Copy copy = new Copy(this);
    copy.paused = isPaused;
    return copy.build();
  }

  /** Adds the promotion if it is new and descends from the master's replication ID. */
  public ElectionRecord with(Promotion seen) {
    boolean descends =
        seen.former().equals(group.nodes().levelId())
            || promotions.stream().anyMatch(known -> known.replicationId().equals(seen.former()));
    if (!descends
        || seen.former().isEmpty()
        || promotions.contains(seen)
        || promotions.size() >= MAX_PROMOTIONS) {
      return this;
    }
    Copy copy = new Copy(this);
    copy.promotions = Stream.concat(promotions.stream(), Stream.of(seen)).toList();
    return copy.build();
  }

  public ElectionRecord with(PersistentState state) {
    PersistentState.Group g = state.groups().get(0);
    PersistentState.Group stored =
        new PersistentState.Group(
            g.name(),
            g.master(),
            g.configEpoch(),
            g.leaderEpoch(),
            g.replicas(),
            List.of(),
            Optional.empty(),
            g.nodes(),
            g.attached());
    Copy copy = new Copy(this);
    copy.currentEpoch = state.currentEpoch();
    copy.group = stored;
    copy.promotions = g.nodes().levelId().equals(group.nodes().levelId()) ? promotions : List.of();
    return copy.build();
  }

  /**
   * Holds the fields that can change within a term, so that a method names only those it changes.
   */
  private static final class Copy {
    private final ElectionRecord original;
    long sequence;
    Members members;
    int copies;
    boolean suspect;
    boolean confirmed;
    long currentEpoch;
    PersistentState.Group group;
    List<Promotion> promotions;
    List<LabelledNode> labels;
    boolean paused;

    Copy(ElectionRecord original) {
      this.original = original;
      sequence = original.sequence;
      members = original.members;
      copies = original.copies;
      suspect = original.suspect;
      confirmed = original.confirmed;
      currentEpoch = original.currentEpoch;
      group = original.group;
      promotions = original.promotions;
      labels = original.labels;
      paused = original.paused;
    }

    ElectionRecord build() {
      return new ElectionRecord(
          original.groupId,
          original.term,
          sequence,
          members,
          copies,
          original.downAfterMillis,
          suspect,
          confirmed,
          currentEpoch,
          group,
          promotions,
          labels,
          paused,
          original.savesAttached);
    }
  }
}
