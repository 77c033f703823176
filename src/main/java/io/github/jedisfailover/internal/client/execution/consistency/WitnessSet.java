package io.github.jedisfailover.internal.client.execution.consistency;

import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.execution.offsets.ReplicaOffsets;
import io.github.jedisfailover.internal.client.execution.offsets.WitnessGroup;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Witness} of each node in a {@link WitnessGroup}. Thread-safe.
 *
 * @param master null while there is none
 * @param replicas the members, followed by the other replicas
 * @param shrunkAt when a replica last left, whose data the others may not have had yet
 */
@NullMarked
record WitnessSet(
    WitnessGroup group,
    @Nullable Witness master,
    List<Witness> members,
    List<Witness> replicas,
    long shrunkAt) {
  static final WitnessSet NONE =
      new WitnessSet(
          new WitnessGroup(null, Set.of(), Set.of(), 1, Set.of(), false),
          null,
          List.of(),
          List.of(),
          LastWriteTimes.NEVER);

  /** Returns the set for another group, in which each node keeps its state. */
  WitnessSet with(WitnessGroup next, ReplicaOffsets offsets, MonotonicClock clock) {
    Function<NodeAddress, Witness> witness =
        node -> Objects.requireNonNullElseGet(find(node), () -> new Witness(node, offsets, clock));
    NodeAddress nextMaster = next.master();
    List<Witness> nextMembers = next.members().stream().map(witness).toList();
    List<Witness> all =
        Stream.concat(nextMembers.stream(), next.others().stream().map(witness)).toList();
    boolean shrunk = !nextMembers.containsAll(members) || !all.containsAll(replicas);
    return new WitnessSet(
        next,
        nextMaster == null ? null : witness.apply(nextMaster),
        nextMembers,
        all,
        shrunk ? LastWriteTimes.recordable(clock.nanos()) : shrunkAt);
  }

  /** Returns null for a node that the group lacks. */
  @Nullable Witness find(NodeAddress node) {
    for (Witness replica : replicas) {
      if (replica.address().equals(node)) {
        return replica;
      }
    }
    return master != null && master.address().equals(node) ? master : null;
  }

  List<Witness> others() {
    return replicas.subList(members.size(), replicas.size());
  }

  WitnessRule rule() {
    long fastest = 0;
    for (Witness member : members) {
      long typical = member.known().failure() == null ? member.typicalNanos() : 0;
      fastest = fastest == 0 || typical > 0 && typical < fastest ? typical : fastest;
    }
    return new WitnessRule(Math.max(fastest, master == null ? 0 : master.typicalNanos()));
  }
}
