package io.github.jedisfailover.internal.client.execution.offsets;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The nodes whose offsets show that a read misses no acknowledged write. Each such write is on the
 * master and on {@code copies} of the members.
 *
 * @param master null while there is none
 * @param members the replicas that may acknowledge writes
 * @param others the further replicas, which may serve reads but prove nothing
 * @param copies at least 1
 * @param caughtUp the processes that the monitors have recorded as caught up
 * @param mayBeReplaced whether only the members can show that no other node has become the master
 */
@NullMarked
public record WitnessGroup(
    @Nullable NodeAddress master,
    Set<NodeAddress> members,
    Set<NodeAddress> others,
    int copies,
    Set<String> caughtUp,
    boolean mayBeReplaced) {

  /** Returns how many members always include one that has a given write. */
  public int quorum() {
    return Math.max(0, members.size() - copies) + 1;
  }

  /** Returns how many members must show that the master has not been replaced. */
  public int masterWitnesses() {
    return mayBeReplaced ? quorum() - 1 : 0;
  }
}
