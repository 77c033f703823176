package io.github.jedisfailover.internal.discovery.observer.voter;

import io.github.jedisfailover.internal.base.text.AvoidReason;
import io.github.jedisfailover.internal.discovery.Opinions;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;

/**
 * What one voter says about one group.
 *
 * @param configEpoch epoch of the failover that made {@code master} the master
 * @param master the address clients must use
 * @param masterDown whether the voter cannot reach the master
 * @param outlook of the next failover; for people
 * @param process which one at that address it lets clients use
 * @param votesWithheld why it gives no votes; empty if it does
 * @param masterDiverged whether the master rejected a replicated command while it was a replica
 */
public record VoterAnswer(
    long configEpoch,
    NodeAddress master,
    boolean masterDown,
    MasterProcess process,
    List<Replica> replicas,
    Opinions.Outlook outlook,
    String votesWithheld,
    boolean masterDiverged) {
  public VoterAnswer {
    replicas = List.copyOf(replicas);
  }

  /**
   * One replica as the voter sees it.
   *
   * @param linkUp whether it has the data of {@code of}
   * @param of where it replicates from; {@code null} if unknown
   * @param verdict the word of an {@link AvoidReason}, or another word if reads need not avoid it;
   *     empty from a Sentinel or an earlier release
   */
  public record Replica(
      NodeAddress address, boolean reachable, boolean linkUp, NodeAddress of, String verdict) {
    /** A replica without a verdict. */
    public Replica(NodeAddress address, boolean reachable, boolean linkUp, NodeAddress of) {
      this(address, reachable, linkUp, of, "");
    }
  }
}
