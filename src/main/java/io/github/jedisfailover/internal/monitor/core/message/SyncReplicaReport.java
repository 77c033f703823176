package io.github.jedisfailover.internal.monitor.core.message;

import io.github.jedisfailover.topology.NodeAddress;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * A monitor's reply to {@code SENTINEL COPIES}: the replicas that may have acknowledged writes of a
 * master.
 *
 * @param copies how many replicas must acknowledge a write; 0 if the monitor does not count
 *     acknowledgements
 * @param epoch the configuration epoch of the master
 * @param replicationId the replication ID of the master; empty if it is not known
 * @param attached the replicas that may have acknowledged its writes
 * @param caughtUp the run IDs of the processes that have caught up with it since they started
 */
@NullMarked
public record SyncReplicaReport(
    int copies, long epoch, String replicationId, Set<NodeAddress> attached, Set<String> caughtUp) {
  /** The report of a monitor that does not count acknowledgements, or does not know the command. */
  public static final SyncReplicaReport NONE = new SyncReplicaReport(0, 0, "", Set.of(), Set.of());

  public SyncReplicaReport {
    attached = Set.copyOf(attached);
    caughtUp = Set.copyOf(caughtUp);
  }
}
