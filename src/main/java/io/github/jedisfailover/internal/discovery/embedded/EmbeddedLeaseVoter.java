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
 * Queries one monitor for the lease of a client that has an embedded monitor. Which address belongs
 * to the embedded monitor is known only once it runs. That monitor is queried in memory, because a
 * host behind NAT cannot reach its own address.
 */
@NullMarked
public final class EmbeddedLeaseVoter implements LeaseVoter {
  /** A monitor whose thread is paused for this long grants no lease. */
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final NodeAddress address;
  private final MonitorRuntime runtime;
  private final String masterName;
  private final LeaseVoter remote;

  /**
   * @param remote queries the address if it is not the embedded monitor's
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
        ? runtime.stand(masterName, TIMEOUT).map(EmbeddedLeaseVoter::status)
        : remote.ask(master);
  }

  /** Converts the embedded monitor's status to the form in which remote monitors report it. */
  public static VoterStatus status(LocalVoterStatus local) {
    CoreView.Master group = local.group();
    CoreView.Instance watched = group.instance();
    return new VoterStatus(
        group.current(),
        Arrays.asList(watched.flags().split(",")),
        group.failoverState() == null ? "" : group.failoverState(),
        watched.lastPingSentMillis(),
        watched.downAfterMillis(),
        group.configEpoch(),
        group.stateMissing() ? VoterStatus.VOTE_UNKNOWN : local.votedEpoch(),
        group.quorum(),
        group.peers().size() + 1,
        group.promise(),
        !group.settings().hasChosenCopies(),
        group.uncounted());
  }

  @Override
  public void requestCopies() {
    if (address.equals(runtime.me())) {
      runtime.requestCopies(masterName, TIMEOUT);
    } else {
      remote.requestCopies();
    }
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
