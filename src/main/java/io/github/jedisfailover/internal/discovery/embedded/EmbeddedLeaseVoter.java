package io.github.jedisfailover.internal.discovery.embedded;

import io.github.jedisfailover.internal.discovery.lease.LeaseVoter;
import io.github.jedisfailover.internal.discovery.lease.VoterStatus;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.embedded.LocalVoterStatus;
import io.github.jedisfailover.internal.monitor.embedded.MonitorRuntime;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * One of the voters that the voter of this JVM votes with, itself included. Which of them it is
 * itself is known once it runs; it is not connected to, since a host behind NAT cannot reach its
 * own address.
 */
@NullMarked
public final class EmbeddedLeaseVoter implements LeaseVoter {
  /** A core that stands still grants nothing. */
  private static final Duration LIMIT = Duration.ofSeconds(1);

  private final NodeAddress address;
  private final MonitorRuntime runtime;
  private final String masterName;
  private final LeaseVoter remote;

  /**
   * @param remote asks it if it is another one
   */
  EmbeddedLeaseVoter(
      NodeAddress address, MonitorRuntime runtime, String masterName, LeaseVoter remote) {
    this.address = address;
    this.runtime = runtime;
    this.masterName = masterName;
    this.remote = remote;
  }

  @Override
  public Optional<VoterStatus> ask(NodeAddress master) {
    return address.equals(runtime.me())
        ? runtime.stand(masterName, LIMIT).map(EmbeddedLeaseVoter::word)
        : remote.ask(master);
  }

  public static VoterStatus word(LocalVoterStatus stand) {
    CoreView.Master group = stand.group();
    CoreView.Instance watched = group.instance();
    return new VoterStatus(
        group.current(),
        Arrays.asList(watched.flags().split(",")),
        group.failoverState() == null ? "" : group.failoverState(),
        watched.lastPingSentMillis(),
        watched.downAfterMillis(),
        group.configEpoch(),
        group.stateMissing() ? VoterStatus.VOTE_UNKNOWN : stand.votedEpoch(),
        group.quorum(),
        group.peers().size() + 1,
        group.promise(),
        !group.settings().promotesUncertain());
  }

  @Override
  public void release() {
    remote.release();
  }

  @Override
  public void close() {
    remote.close();
  }
}
