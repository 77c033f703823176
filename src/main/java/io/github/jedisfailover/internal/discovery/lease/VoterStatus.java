package io.github.jedisfailover.internal.discovery.lease;

import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.WritePromise;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What a voter says of a group at one moment, as far as it tells when another master can be
 * appointed; pure.
 *
 * @param master whom it tells clients to use
 * @param flags of the master that it watches, in Sentinel's words
 * @param failover the state of the failover that it leads, in Sentinel's words; empty if none
 * @param silenceMillis for how long it has waited for that master's answer
 * @param downAfterMillis after how long it calls the master down
 * @param configEpoch of the election that made the master
 * @param votedEpoch of its last vote; 0 if it knows of none, {@link #VOTE_UNKNOWN} if it may have
 *     lost one
 * @param quorum how many voters must call the master down
 * @param voters how many it knows, itself included
 * @param promise of writes that replicas have confirmed; a Sentinel makes none
 * @param waitsForReplicas whether it promotes only after it has detached enough replicas
 */
@NullMarked
public record VoterStatus(
    NodeAddress master,
    List<String> flags,
    String failover,
    long silenceMillis,
    long downAfterMillis,
    long configEpoch,
    long votedEpoch,
    int quorum,
    int voters,
    WritePromise promise,
    boolean waitsForReplicas) {
  /** The voter started without state. It may have elected a master that it no longer knows. */
  public static final long VOTE_UNKNOWN = -1;

  /** From here on it tells clients the new master, and the flags are still the old one's. */
  private static final List<String> PROMOTED = List.of("reconf_slaves", "update_config");

  private static final List<String> DOWN = List.of("s_down", "o_down");

  public VoterStatus {
    flags = List.copyOf(flags);
  }

  /** The same about another master. */
  VoterStatus of(NodeAddress current) {
    return new VoterStatus(
        current,
        flags,
        failover,
        silenceMillis,
        downAfterMillis,
        configEpoch,
        votedEpoch,
        quorum,
        voters,
        promise,
        waitsForReplicas);
  }

  /**
   * How long it cannot call its master down, from the moment of its word. It begins to wait for a
   * new master when its failover has ended.
   */
  long patienceMillis() {
    if (hasPromoted()) {
      return downAfterMillis;
    }
    boolean against =
        leads() || votedEpoch == VOTE_UNKNOWN || flags.stream().anyMatch(DOWN::contains);
    return against ? 0 : Math.max(0, downAfterMillis - silenceMillis);
  }

  /** Whether it leads a failover that has not promoted anybody yet. */
  boolean leads() {
    return !failover.isEmpty() && !hasPromoted();
  }

  /** Whether it leads a failover that can only go forward. */
  boolean hasPromoted() {
    return PROMOTED.contains(failover);
  }

  /** Whether it has voted since its master was elected: whoever got that vote may still lead. */
  boolean hasVotedSince() {
    return votedEpoch > configEpoch;
  }
}
