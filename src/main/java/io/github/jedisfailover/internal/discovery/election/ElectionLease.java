package io.github.jedisfailover.internal.discovery.election;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.discovery.lease.LeaseVoter;
import io.github.jedisfailover.internal.discovery.lease.RemoteVoter;
import io.github.jedisfailover.internal.discovery.lease.VoterLease;
import io.github.jedisfailover.topology.MasterLease;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.TopologySnapshot;
import io.github.jedisfailover.topology.WritePromise;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.JedisClientConfig;

/**
 * The lease of a client that takes part in node election, while Sentinels or voters manage the
 * group. At other times it has expired. Only the participant's thread changes it.
 */
@NullMarked
final class ElectionLease implements MasterLease, AutoCloseable {
  private static final WritePromise UNREPORTED =
      new WritePromise(0, "the monitors that manage the group have not sent a hello message yet");

  private final FailoverConfig group;
  private final JedisClientConfig sentinelLogin;
  private final MonotonicClock clock = MonotonicClock.SYSTEM;
  private List<NodeAddress> managers = List.of();
  private TopologySnapshot snapshot = TopologySnapshot.UNKNOWN;
  private volatile @Nullable VoterLease fromManagers;

  ElectionLease(FailoverConfig group, JedisClientConfig sentinelLogin) {
    this.group = group;
    this.sentinelLogin = sentinelLogin;
  }

  @Override
  public long leftNanos() {
    VoterLease delegate = fromManagers;
    return delegate == null ? -1 : delegate.leftNanos();
  }

  WritePromise managersPromise() {
    VoterLease delegate = fromManagers;
    return delegate == null ? UNREPORTED : delegate.promise();
  }

  /** Hands the snapshot to the sink. No lease for the previous master is valid meanwhile. */
  void offer(TopologySnapshot next, Consumer<TopologySnapshot> sink) {
    snapshot = next;
    VoterLease delegate = fromManagers;
    (delegate == null ? sink : delegate.before(sink)).accept(next);
  }

  /**
   * @param addresses the Sentinels or voters; empty if node election manages the group
   */
  void follow(List<NodeAddress> addresses) {
    if (addresses.equals(managers)) {
      return;
    }

    VoterLease next = null;
    if (!addresses.isEmpty()) {
      List<LeaseVoter> voters =
          addresses.stream()
              .<LeaseVoter>map(a -> new RemoteVoter(a, group.masterName(), sentinelLogin))
              .toList();
      next = new VoterLease(group.clientName(), voters, clock);
      next.before(known -> {}).accept(snapshot);
    }
    VoterLease previous = fromManagers;
    fromManagers = next;
    managers = addresses;
    if (previous != null) {
      previous.close();
    }
  }

  @Override
  public void close() {
    follow(List.of());
  }
}
