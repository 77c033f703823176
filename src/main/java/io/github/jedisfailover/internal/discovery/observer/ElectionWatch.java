package io.github.jedisfailover.internal.discovery.observer;

import io.github.jedisfailover.internal.base.connection.LastVote;
import io.github.jedisfailover.internal.base.connection.RoleQuery;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.discovery.observer.ObserverBelief.Finding;
import io.github.jedisfailover.internal.discovery.observer.voter.VoterAccess;
import io.github.jedisfailover.internal.discovery.observer.voter.VoterEvent;
import io.github.jedisfailover.internal.discovery.observer.voter.VoterEvents;
import io.github.jedisfailover.internal.discovery.observer.voter.VoterSubscription;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisClientConfig;

/**
 * Detects the replica that Redis Sentinels promote before they announce it. Sentinels announce a
 * new master up to two seconds late, because they check its role once a second. Thread-safe.
 *
 * <p>If a Sentinel marks the master as down and this client cannot reach it either, the Sentinels
 * are polled for their votes. Once a majority has elected a leader, the replicas are polled until
 * one of them is a master. This library's monitors are not polled, because they announce the new
 * master and its run ID at once.
 */
@NullMarked
final class ElectionWatch implements VoterEvents.Watcher {
  /** The longest wait for an election after a monitor has marked the master as down. */
  private static final long ELECTION_MILLIS = 3_000;

  private static final long ELECTION_POLL_MILLIS = 100;

  /** The longest wait for the promotion, which takes a few ticks of the leader's timer. */
  private static final long PROMOTION_MILLIS = 2_000;

  private static final long PROMOTION_POLL_MILLIS = 20;

  private final MasterVerification verification;
  private final SuccessorCheck successorCheck;
  private final List<NodeAddress> voters;
  private final VoterAccess access;
  private final JedisClientConfig nodeLogin;
  private final DaemonThreads threads;
  private final MonotonicClock clock;
  private final AtomicBoolean running = new AtomicBoolean();
  private volatile long downEventAt;

  /**
   * @param verification also receives all events
   */
  ElectionWatch(
      MasterVerification verification,
      SuccessorCheck successorCheck,
      List<NodeAddress> voters,
      VoterAccess access,
      JedisClientConfig nodeLogin,
      DaemonThreads threads,
      MonotonicClock clock) {
    this.verification = verification;
    this.successorCheck = successorCheck;
    this.voters = voters;
    this.access = access;
    this.nodeLogin = nodeLogin;
    this.threads = threads;
    this.clock = clock;
  }

  @Override
  public void listening() {
    verification.listening();
  }

  @Override
  public void heard(VoterEvent event, VoterSubscription voter) {
    if (event.trouble()
        && verification.holding().current().filter(this::isPredictable).isPresent()) {
      downEventAt = clock.millis();
      if (running.compareAndSet(false, true)) {
        try {
          threads.startSoon("election", this::followAll);
        } catch (OutOfMemoryError e) {
          running.set(false);
          throw e;
        }
      }
    }
    verification.heard(event, voter);
  }

  private void followAll() {
    long seen;
    do {
      seen = downEventAt;
      try {
        verification.holding().current().filter(this::isPredictable).ifPresent(this::follow);
      } finally {
        running.set(false);
      }
    } while (downEventAt != seen && running.compareAndSet(false, true));
  }

  /** Whether the known master is still in use, and its monitors do not check a master's run ID. */
  private boolean isPredictable(Finding known) {
    return verification.holding().isVerified(known.master()) && !known.belief().process().judged();
  }

  private void follow(Finding known) {
    if (successorCheck.isGone(known.master())) {
      Optional<Long> epoch = awaitElection(known);
      epoch
          .flatMap(elected -> awaitPromotion(known).map(next -> known.outcome(elected, next)))
          .ifPresent(verification::foresee);
    }
  }

  /** Returns the epoch of the election; empty if there is none or it has no winner. */
  private Optional<Long> awaitElection(Finding known) {
    List<PolledServer<Optional<LastVote>>> servers =
        voters.stream()
            .map(v -> new PolledServer<>(v, access.login(), c -> vote(c, known.master())))
            .toList();
    try {
      return await(
          () -> elected(servers, known),
          known,
          () -> downEventAt + ELECTION_MILLIS,
          ELECTION_POLL_MILLIS);
    } finally {
      servers.forEach(PolledServer::close);
    }
  }

  private static Optional<LastVote> vote(Connection voter, NodeAddress master) {
    LastVote.send(voter, master);
    return LastVote.of(voter.getOne());
  }

  /** Stops at a majority, because each unreachable monitor costs a timeout. */
  private Optional<Long> elected(List<PolledServer<Optional<LastVote>>> servers, Finding known) {
    List<LastVote> votes = new ArrayList<>();
    Optional<Long> epoch = Optional.empty();
    for (int i = 0; i < servers.size() && epoch.isEmpty(); i++) {
      servers.get(i).ask().flatMap(vote -> vote).ifPresent(votes::add);
      epoch = ElectionRule.elected(votes, known.belief().configEpoch(), voters.size());
    }
    return epoch;
  }

  private Optional<NodeAddress> awaitPromotion(Finding known) {
    List<PolledServer<String>> servers =
        known.belief().replicas().stream()
            .map(replica -> new PolledServer<>(replica.address(), nodeLogin, RoleQuery::of))
            .toList();
    Set<NodeAddress> replicas = new HashSet<>(ElectionRule.linkedReplicas(known.belief()));
    long end = clock.millis() + PROMOTION_MILLIS;
    try {
      return await(() -> promoted(servers, replicas), known, () -> end, PROMOTION_POLL_MILLIS);
    } finally {
      servers.forEach(PolledServer::close);
    }
  }

  /**
   * Returns the replica that has become a master; empty if none has or several have.
   *
   * @param replicas the nodes that were seen as replicas; any other node may have been a master for
   *     a long time
   */
  private static Optional<NodeAddress> promoted(
      List<PolledServer<String>> servers, Set<NodeAddress> replicas) {
    List<NodeAddress> masters = new ArrayList<>();
    for (PolledServer<String> node : servers) {
      String role = node.ask().orElse("");
      if (role.equals("master") && replicas.contains(node.address())) {
        masters.add(node.address());
      } else if (role.equals("slave")) {
        replicas.add(node.address());
      }
    }
    return masters.size() == 1 ? Optional.of(masters.get(0)) : Optional.empty();
  }

  /** Polls until there is a result, the time is over, or the monitors announce another master. */
  private <T> Optional<T> await(
      Supplier<Optional<T>> query, Finding known, Supplier<Long> end, long pollMillis) {
    Optional<T> result = query.get();
    while (result.isEmpty()
        && clock.millis() < end.get()
        && isPredictable(known)
        && DaemonThreads.pause(pollMillis)) {
      result = query.get();
    }
    return result;
  }
}
