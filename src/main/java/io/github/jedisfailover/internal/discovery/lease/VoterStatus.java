package io.github.jedisfailover.internal.discovery.lease;

import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.WritePromise;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The part of a monitor's state that determines when another master can be promoted. Pure.
 *
 * @param master the address that the monitor gives to clients
 * @param flags Sentinel's flags of the watched master
 * @param failoverState Sentinel's state of the failover that the monitor leads; empty if it leads
 *     none
 * @param unansweredMillis how long the monitor has waited for the master's reply
 * @param downAfterMillis the wait after which it marks the master as down
 * @param configEpoch the epoch of the election that promoted the master
 * @param votedEpoch the epoch of its last vote; 0 if it knows of none, {@link #VOTE_UNKNOWN} if it
 *     may have lost one
 * @param quorum how many monitors must mark the master as down
 * @param voters how many monitors it knows, including itself
 * @param promise its guarantee for writes that replicas have acknowledged; a Sentinel gives none
 * @param acceptsRequest whether it applies the default {@code copies} when a client requests it
 * @param uncounted the replicas whose acknowledgements must not count
 */
@NullMarked
public record VoterStatus(
    NodeAddress master,
    List<String> flags,
    String failoverState,
    long unansweredMillis,
    long downAfterMillis,
    long configEpoch,
    long votedEpoch,
    int quorum,
    int voters,
    WritePromise promise,
    boolean acceptsRequest,
    Set<NodeAddress> uncounted) {
  /** The monitor started without state. It may have elected a master that it no longer knows. */
  public static final long VOTE_UNKNOWN = -1;

  /** In these states the leader reports the new master's address but the old master's flags. */
  private static final List<String> PROMOTED = List.of("reconf_slaves", "update_config");

  private static final List<String> DOWN = List.of("s_down", "o_down");

  public VoterStatus {
    flags = List.copyOf(flags);
  }

  /** Returns this status with another master. */
  VoterStatus withMaster(NodeAddress current) {
    return new VoterStatus(
        current,
        flags,
        failoverState,
        unansweredMillis,
        downAfterMillis,
        configEpoch,
        votedEpoch,
        quorum,
        voters,
        promise,
        acceptsRequest,
        uncounted);
  }

  /**
   * For how long after this status the monitor cannot mark its master as down. A leader starts the
   * timeout for a new master only when its failover has ended.
   */
  long grantedMillis() {
    if (hasPromoted()) {
      return downAfterMillis;
    }
    boolean grantsNothing =
        leads() || votedEpoch == VOTE_UNKNOWN || flags.stream().anyMatch(DOWN::contains);
    return grantsNothing ? 0 : Math.max(0, downAfterMillis - unansweredMillis);
  }

  /** Whether the monitor leads a failover that has not promoted a replica yet. */
  boolean leads() {
    return !failoverState.isEmpty() && !hasPromoted();
  }

  /** Whether the monitor leads a failover that has promoted a replica and cannot be aborted. */
  boolean hasPromoted() {
    return PROMOTED.contains(failoverState);
  }

  /** Whether the monitor has voted since its master was promoted, so a failover may be running. */
  boolean hasVotedSince() {
    return votedEpoch > configEpoch;
  }
}
