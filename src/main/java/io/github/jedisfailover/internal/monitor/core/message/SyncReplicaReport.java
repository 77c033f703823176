package io.github.jedisfailover.internal.monitor.core.message;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * What a voter knows of the copies of a master's writes.
 *
 * @param copies how many replicas confirm a write; 0 if this voter does not count them
 * @param epoch configuration epoch of the master that this is about
 * @param history replication id of its data; empty if it is not known
 * @param attached replicas that may have confirmed writes of it
 * @param level run ids of processes that had all of it at some moment since they were started
 */
@NullMarked
public record SyncReplicaReport(
    int copies, long epoch, String history, Set<NodeAddress> attached, Set<String> level) {
  /** Of a voter that does not count copies, or does not know the question. */
  public static final SyncReplicaReport NONE = new SyncReplicaReport(0, 0, "", Set.of(), Set.of());

  public SyncReplicaReport {
    attached = Set.copyOf(attached);
    level = Set.copyOf(level);
  }
}
