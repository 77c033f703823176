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
 * Follows an election to the node that it promotes. Redis Sentinels tell of a new master up to two
 * seconds after it leads, since they look at its role once a second. So when one of them calls the
 * master down and it does not answer here either, they are asked for their votes, and once most of
 * them have elected a leader, the replicas are asked until one of them leads. Monitors of ours tell
 * at once, and of the new master's process too: they are waited for. Thread-safe.
 */
@NullMarked
final class ElectionWatch implements VoterEvents.Watcher {
  /** From the first voter that calls the master down to the election. */
  private static final long ELECTION_MILLIS = 3_000;

  private static final long ELECTION_PACE_MILLIS = 100;

  /** From the election to the promotion, which takes a few turns of the leader's timer. */
  private static final long PROMOTION_MILLIS = 2_000;

  private static final long PROMOTION_PACE_MILLIS = 20;

  private final MasterVerification pursuit;
  private final SuccessorCheck succession;
  private final List<NodeAddress> voters;
  private final VoterAccess access;
  private final JedisClientConfig nodeLogin;
  private final DaemonThreads threads;
  private final MonotonicClock clock;
  private final AtomicBoolean runs = new AtomicBoolean();
  private volatile long troubleAt;

  /**
   * @param pursuit hears all events too
   */
  ElectionWatch(
      MasterVerification pursuit,
      SuccessorCheck succession,
      List<NodeAddress> voters,
      VoterAccess access,
      JedisClientConfig nodeLogin,
      DaemonThreads threads,
      MonotonicClock clock) {
    this.pursuit = pursuit;
    this.succession = succession;
    this.voters = voters;
    this.access = access;
    this.nodeLogin = nodeLogin;
    this.threads = threads;
    this.clock = clock;
  }

  @Override
  public void listening() {
    pursuit.listening();
  }

  @Override
  public void heard(VoterEvent event, VoterSubscription voter) {
    if (event.trouble() && pursuit.holding().current().filter(this::isOpen).isPresent()) {
      troubleAt = clock.millis();
      if (runs.compareAndSet(false, true)) {
        threads.startSoon("election", this::followAll);
      }
    }
    pursuit.heard(event, voter);
  }

  private void followAll() {
    long seen;
    do {
      seen = troubleAt;
      try {
        pursuit.holding().current().filter(this::isOpen).ifPresent(this::follow);
      } finally {
        runs.set(false);
      }
    } while (troubleAt != seen && runs.compareAndSet(false, true));
  }

  /** Whether the master that is known could be replaced by a node that nobody has to judge. */
  private boolean isOpen(Finding known) {
    return pursuit.holding().isVerified(known.master()) && !known.belief().process().judged();
  }

  private void follow(Finding known) {
    if (succession.isGone(known.master())) {
      Optional<Long> epoch = awaitElection(known);
      epoch
          .flatMap(elected -> awaitPromotion(known).map(next -> known.outcome(elected, next)))
          .ifPresent(pursuit::foresee);
    }
  }

  /** Empty if there is none, or nobody wins it. */
  private Optional<Long> awaitElection(Finding known) {
    List<PolledServer<Optional<LastVote>>> talks =
        voters.stream()
            .map(v -> new PolledServer<>(v, access.login(), c -> vote(c, known.master())))
            .toList();
    try {
      return await(
          () -> elected(talks, known),
          known,
          () -> troubleAt + ELECTION_MILLIS,
          ELECTION_PACE_MILLIS);
    } finally {
      talks.forEach(PolledServer::close);
    }
  }

  private static Optional<LastVote> vote(Connection voter, NodeAddress master) {
    LastVote.ask(voter, master);
    return LastVote.of(voter.getOne());
  }

  /** Stops at a majority: one that does not answer takes its time. */
  private Optional<Long> elected(List<PolledServer<Optional<LastVote>>> talks, Finding known) {
    List<LastVote> votes = new ArrayList<>();
    Optional<Long> epoch = Optional.empty();
    for (int i = 0; i < talks.size() && epoch.isEmpty(); i++) {
      talks.get(i).ask().flatMap(vote -> vote).ifPresent(votes::add);
      epoch = ElectionRule.elected(votes, known.belief().configEpoch(), voters.size());
    }
    return epoch;
  }

  private Optional<NodeAddress> awaitPromotion(Finding known) {
    List<PolledServer<String>> talks =
        known.belief().replicas().stream()
            .map(replica -> new PolledServer<>(replica.address(), nodeLogin, RoleQuery::of))
            .toList();
    Set<NodeAddress> copies = new HashSet<>(ElectionRule.copies(known.belief()));
    long end = clock.millis() + PROMOTION_MILLIS;
    try {
      return await(() -> leader(talks, copies), known, () -> end, PROMOTION_PACE_MILLIS);
    } finally {
      talks.forEach(PolledServer::close);
    }
  }

  /**
   * Empty if none of them says that it leads, or several do.
   *
   * @param copies known to have copied the master; any other one that leads may do so for long
   */
  private static Optional<NodeAddress> leader(
      List<PolledServer<String>> talks, Set<NodeAddress> copies) {
    List<NodeAddress> leaders = new ArrayList<>();
    for (PolledServer<String> node : talks) {
      String role = node.ask().orElse("");
      if (role.equals("master") && copies.contains(node.address())) {
        leaders.add(node.address());
      } else if (role.equals("slave")) {
        copies.add(node.address());
      }
    }
    return leaders.size() == 1 ? Optional.of(leaders.get(0)) : Optional.empty();
  }

  /** Asks until there is an answer, the time is over, or the voters have told another master. */
  private <T> Optional<T> await(
      Supplier<Optional<T>> question, Finding known, Supplier<Long> end, long paceMillis) {
    Optional<T> answer = question.get();
    while (answer.isEmpty()
        && clock.millis() < end.get()
        && isOpen(known)
        && DaemonThreads.pause(paceMillis)) {
      answer = question.get();
    }
    return answer;
  }
}
