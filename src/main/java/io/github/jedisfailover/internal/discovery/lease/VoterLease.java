package io.github.jedisfailover.internal.discovery.lease;

import io.github.jedisfailover.internal.base.runtime.Backoff;
import io.github.jedisfailover.internal.base.runtime.ClosableGate;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.SupervisedThread;
import io.github.jedisfailover.topology.MasterLease;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import io.github.jedisfailover.topology.WritePromise;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Maintains the master's lease by polling the monitors, which keep no record of it. Polling starts
 * when the lease is first checked, and pauses after a minute without a check. Each monitor is
 * queried by a separate thread, about four times per {@code down-after-milliseconds}. Thread-safe.
 *
 * <p>A client that {@linkplain #requestCopiesWhile requests the default copies} polls without a
 * pause, so that its first write after an idle time is protected too.
 */
@NullMarked
public final class VoterLease implements MasterLease, AutoCloseable {
  private static final Log log = Log.of(VoterLease.class);
  private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** The time of the last use is updated at most this often, because many calls check the lease. */
  private static final long USE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final Backoff RETRY = new Backoff(25_000_000, 1_000_000_000);

  /** The monitors forget a request after a minute. */
  private static final long REQUEST_MILLIS = 10_000;

  /** A monitor that reports no {@code copies} may have restarted, and gets the request sooner. */
  private static final long REQUEST_AGAIN_MILLIS = 1_000;

  /** The monitors rely on a raised {@code copies} after ten seconds. */
  private static final long LONGEST_PAUSE_MILLIS = 5_000;

  private static final long BEGINNING_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final long BEGINNING_PAUSE_MILLIS = 100;

  private static final int POLLS_PER_DOWN_AFTER = 4;

  private final List<LeaseVoter> voters;
  private final MonotonicClock clock;
  private final long origin;
  private final DaemonThreads threads;
  private final AtomicBoolean started = new AtomicBoolean();
  private final ClosableGate gate = new ClosableGate();

  // The gate guards the next nine fields.
  private final Map<LeaseVoter, TimedVoterStatus> replies = new HashMap<>();
  private final Map<LeaseVoter, TimedVoterStatus> promiseReplies = new HashMap<>();
  private TopologySnapshot newest = TopologySnapshot.UNKNOWN;
  private @Nullable NodeAddress master; // null while there is none or the sink is switching
  private long switches;
  private final Set<LeaseVoter> tried = new HashSet<>();
  private boolean allCanCount;
  private long beganAt = LeaseRule.NEVER; // The first reply since this client needs copies.
  private boolean beginning;

  private volatile BooleanSupplier needsCopies = () -> false;

  /** The monitors whose current reply has no {@code copies}. */
  private final Set<LeaseVoter> withoutCopies = ConcurrentHashMap.newKeySet();

  private int polled; // Only the thread that has set "started" uses it.
  private volatile long usedAt = LeaseRule.NEVER;
  private volatile long until = LeaseRule.NEVER;
  private volatile WritePromise promise = PromiseRule.UNREPORTED;
  private volatile Set<NodeAddress> uncounted = Set.of();

  /**
   * Starts no thread and opens no connection.
   *
   * @param owner the name in thread names and log lines
   * @param voters all monitors of the group
   */
  public VoterLease(String owner, List<LeaseVoter> voters, MonotonicClock clock) {
    this.voters = List.copyOf(voters);
    this.clock = clock;
    this.origin = clock.nanos();
    this.threads = new DaemonThreads(owner);
  }

  private long now() {
    return clock.nanos() - origin;
  }

  @Override
  public long leftNanos() {
    long now = now();
    if (now - usedAt >= USE_INTERVAL_NANOS) {
      use(now);
    }
    return until - now;
  }

  /**
   * The guarantee that the monitors reported last. It is refreshed only while {@link #leftNanos} is
   * being called. For a client that requests no {@code copies}, it is {@link WritePromise#NONE}
   * only if all monitors report that, because {@code copies} is set on one monitor after the other.
   */
  public WritePromise promise() {
    WritePromise current = promise;
    boolean incomplete =
        current.copies() == 0
            && current.equals(WritePromise.NONE)
            && withoutCopies.size() < voters.size()
            && !needsCopies.getAsBoolean();
    return incomplete ? PromiseRule.INCOMPLETE : current;
  }

  /** The replicas that do not count for the {@link #promise}. */
  public Set<NodeAddress> uncountedReplicas() {
    return uncounted;
  }

  /** Requests the default {@code copies} from the monitors whenever the condition holds. */
  public void requestCopiesWhile(BooleanSupplier condition) {
    needsCopies = condition;
    if (condition.getAsBoolean()) {
      use(now());
    }
  }

  private void use(long now) {
    boolean idle = now - usedAt >= IDLE_NANOS;
    usedAt = now;
    if (started.compareAndSet(false, true)) {
      try {
        while (polled < voters.size()) {
          LeaseVoter voter = voters.get(polled);
          threads.startSoon("lease-" + (polled + 1), () -> poll(voter));
          polled++;
        }
      } finally {
        started.set(polled == voters.size()); // After an error, the next use continues.
      }
    } else if (idle) {
      gate.change(() -> {}); // Wakes the polling threads.
    }
  }

  private boolean isUsed(long now) {
    return now - usedAt < IDLE_NANOS || needsCopies.getAsBoolean();
  }

  /**
   * Wraps the sink, so that the lease follows the master of its snapshots. There is no lease while
   * the sink switches to another master. A valid lease therefore always applies to the master that
   * the sink knows.
   */
  public Consumer<TopologySnapshot> before(Consumer<TopologySnapshot> sink) {
    return snapshot -> {
      while (true) {
        try {
          gate.change(() -> dropOldMaster(snapshot));
          sink.accept(snapshot);
          gate.change(() -> adoptMaster(snapshot));
          return;
        } catch (OutOfMemoryError e) {
          SupervisedThread.awaitMemory(e);
        }
      }
    };
  }

  private void dropOldMaster(TopologySnapshot snapshot) {
    if (snapshot.supersedes(newest)) {
      newest = snapshot;
      if (!Objects.equals(master, masterOf(snapshot))) {
        master = null;
        until = LeaseRule.NEVER;
      }
    }
  }

  private void adoptMaster(TopologySnapshot snapshot) {
    if (snapshot == newest && master == null) {
      master = masterOf(snapshot);
      switches++;
      updateLease();
    }
  }

  private static @Nullable NodeAddress masterOf(TopologySnapshot snapshot) {
    return snapshot.master().map(NodeView::address).orElse(null);
  }

  private void updateLease() {
    if (master != null) {
      until = LeaseRule.until(master, replies.values(), voters.size(), now());
    }
  }

  /**
   * The master for which the monitors are polled.
   *
   * @param switchCount the value of {@code switches} when it became the master
   */
  private record Target(NodeAddress master, long switchCount) {}

  private void poll(LeaseVoter voter) {
    int misses = 0;
    long requestedAt = LeaseRule.NEVER;
    try {
      Optional<Target> target = awaitTarget(voter);
      while (target.isPresent()) {
        long downAfter = ask(voter, target.get().master());
        misses = until > now() ? 0 : misses + 1;
        long switchCount = target.get().switchCount();
        boolean possible = gate.call(() -> allCanCount);
        if (possible && needsCopies.getAsBoolean()) {
          requestedAt = requestCopies(voter, requestedAt);
        }
        gate.await(
            () -> switches != switchCount || allCanCount != possible,
            Math.min(longestPauseMillis(), pauseMillis(downAfter, misses)));
        target = awaitTarget(voter);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      voter.release();
    }
  }

  private long longestPauseMillis() {
    if (gate.call(() -> beginning)) {
      return BEGINNING_PAUSE_MILLIS;
    }
    return needsCopies.getAsBoolean() ? LONGEST_PAUSE_MILLIS : Long.MAX_VALUE;
  }

  /** Sends the request if it is due, and returns when it was last sent. */
  private long requestCopies(LeaseVoter voter, long requestedAt) {
    TimedVoterStatus reply = gate.call(() -> replies.get(voter));
    if (reply == null || !reply.status().acceptsRequest()) {
      return requestedAt;
    }
    long interval = reply.status().promise().copies() > 0 ? REQUEST_MILLIS : REQUEST_AGAIN_MILLIS;
    if (reply.answeredAt() - requestedAt < TimeUnit.MILLISECONDS.toNanos(interval)) {
      return requestedAt;
    }
    try {
      voter.requestCopies();
    } catch (JedisException e) {
      log.debug("[{}] cannot request 'copies' from a monitor: {}", threads.owner(), e.toString());
    }
    return reply.answeredAt();
  }

  /** Blocks until there is a master and the lease is in use. Returns empty once closed. */
  private Optional<Target> awaitTarget(LeaseVoter voter) throws InterruptedException {
    if (!isUsed(now())) {
      withoutCopies.remove(voter); // It may be reconfigured before it is asked again.
      voter.release();
    }
    return gate.take(
        () -> master != null && isUsed(now()),
        () -> new Target(Objects.requireNonNull(master), switches));
  }

  /** Queries the monitor. Returns its last known {@code down-after-milliseconds}, or 0. */
  private long ask(LeaseVoter voter, NodeAddress currentMaster) {
    long askedAt = now();
    boolean noCopies = false;
    try {
      Optional<VoterStatus> status = voter.ask(currentMaster);
      long answeredAt = now();
      status.ifPresent(s -> gate.change(() -> recordReply(voter, s, askedAt, answeredAt)));
      noCopies = status.filter(s -> s.promise().equals(WritePromise.NONE)).isPresent();
    } catch (JedisException | IllegalArgumentException e) {
      log.debug(
          "[{}] cannot renew the lease with a monitor: {}",
          threads.owner(),
          String.valueOf(e.getMessage()));
    }
    gate.change(
        () -> {
          tried.add(voter);
          updatePromise();
          allCanCount = tried.size() == voters.size() && PromiseRule.allCanCount(replies.values());
        });
    if (noCopies) {
      withoutCopies.add(voter);
    } else {
      withoutCopies.remove(voter);
    }
    return gate.call(
        () -> replies.containsKey(voter) ? replies.get(voter).status().downAfterMillis() : 0);
  }

  private void recordReply(LeaseVoter voter, VoterStatus status, long askedAt, long answeredAt) {
    replies.put(voter, TimedVoterStatus.after(replies.get(voter), status, askedAt, answeredAt));
    if (PromiseRule.replacesPrevious(status)) {
      promiseReplies.put(voter, replies.get(voter));
    }
    updatePromise();
    updateLease();
  }

  /**
   * Until the monitors have applied a first request, they may promote any replica. A write then
   * waits for all that are in sync, but only for a short time, because the request may fail.
   */
  private void updatePromise() {
    long now = now();
    if (!needsCopies.getAsBoolean() || promiseReplies.isEmpty()) {
      beganAt = LeaseRule.NEVER;
    } else if (beganAt == LeaseRule.NEVER) {
      beganAt = now;
    }
    uncounted = PromiseRule.uncounted(promiseReplies.values());
    long inSync =
        newest.replicas().stream()
            .filter(replica -> replica.fitForReads() && !uncounted.contains(replica.address()))
            .count();
    beginning =
        now - beganAt < BEGINNING_NANOS
            && inSync >= 2
            && PromiseRule.awaitsDefault(promiseReplies.values());
    promise =
        beginning ? new WritePromise((int) inSync, "") : PromiseRule.of(promiseReplies.values());
  }

  /**
   * Retries soon while there is no lease, because monitors learn of a failover at different times.
   */
  private static long pauseMillis(long downAfterMillis, int misses) {
    long period = downAfterMillis / POLLS_PER_DOWN_AFTER;
    long retry = RETRY.doubled(misses) / 1_000_000;
    return misses == 0 ? period : period == 0 ? retry : Math.min(period, retry);
  }

  /** Describes the threads that keep failing. */
  public List<String> threadProblems() {
    return threads.problems();
  }

  @Override
  public void close() {
    gate.close();
    voters.forEach(LeaseVoter::close);
    threads.close();
    until = LeaseRule.NEVER;
  }
}
