package io.github.jedisfailover.internal.discovery.lease;

import io.github.jedisfailover.internal.base.runtime.ClosableGate;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.topology.MasterLease;
import io.github.jedisfailover.topology.NodeAddress;
import io.github.jedisfailover.topology.NodeView;
import io.github.jedisfailover.topology.TopologySnapshot;
import io.github.jedisfailover.topology.WritePromise;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisException;

/**
 * The lease that voters grant, each without knowing of it. From the first question for it on all of
 * them are asked about four times within the silence after which they call a master down, each by a
 * thread of its own; once nobody has wanted to know for a minute, they are left in peace.
 * Thread-safe.
 */
@NullMarked
public final class VoterLease implements MasterLease, AutoCloseable {
  private static final Log log = Log.of(VoterLease.class);
  private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** Calls come by the thousand: one of them is noted now and then. */
  private static final long NOTED_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long FIRST_RETRY_MILLIS = 25;
  private static final int MAX_DOUBLINGS = 10;
  private static final long MAX_RETRY_MILLIS = 1_000;
  private static final int ASKED_PER_PATIENCE = 4;

  private final List<LeaseVoter> voters;
  private final MonotonicClock clock;
  private final long origin;
  private final DaemonThreads threads;
  private final AtomicBoolean begun = new AtomicBoolean();
  private final ClosableGate gate = new ClosableGate();
  private final Map<LeaseVoter, TimedVoterStatus> heard =
      new HashMap<>(); // these five under the gate
  private final Map<LeaseVoter, TimedVoterStatus> promised = new HashMap<>();
  private TopologySnapshot newest = TopologySnapshot.UNKNOWN;
  private NodeAddress master; // null between two of them
  private long switches;

  /** The voters whose current answer has no {@code copies}. */
  private final Set<LeaseVoter> withoutCopies = ConcurrentHashMap.newKeySet();

  private volatile long usedAt = LeaseRule.NEVER;
  private volatile long until = LeaseRule.NEVER;
  private volatile WritePromise promise = PromiseRule.UNHEARD;
  private volatile boolean neededForReplicated = true;

  /**
   * Asks nobody yet.
   *
   * @param owner in thread names and logs
   * @param voters all of the group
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
    if (now - usedAt >= NOTED_NANOS) {
      use(now);
    }
    return until - now;
  }

  @Override
  public boolean isNeededForReplicatedWrites() {
    return neededForReplicated;
  }

  /**
   * What the voters said last. They are asked for as long as {@link #leftNanos} is. {@link
   * WritePromise#NONE} only if all of them say so: {@code copies} is set on one after the other.
   */
  public WritePromise promise() {
    WritePromise now = promise;
    boolean incomplete =
        now.copies() == 0 && now.equals(WritePromise.NONE) && withoutCopies.size() < voters.size();
    return incomplete ? PromiseRule.INCOMPLETE : now;
  }

  private void use(long now) {
    boolean idle = !isUsed(now);
    usedAt = now;
    if (begun.compareAndSet(false, true)) {
      for (int i = 0; i < voters.size(); i++) {
        LeaseVoter voter = voters.get(i);
        threads.startSoon("lease-" + (i + 1), () -> follow(voter));
      }
    } else if (idle) {
      gate.change(() -> {}); // wakes those that wait for it
    }
  }

  private boolean isUsed(long now) {
    return now - usedAt < IDLE_NANOS;
  }

  /**
   * Follows the master of the snapshots that pass. While a receiver changes over there is no lease:
   * one that stands is always about the master that the receiver knows.
   */
  public Consumer<TopologySnapshot> before(Consumer<TopologySnapshot> sink) {
    return snapshot -> {
      gate.change(() -> leave(snapshot));
      sink.accept(snapshot);
      gate.change(() -> take(snapshot));
    };
  }

  private void leave(TopologySnapshot snapshot) {
    if (snapshot.supersedes(newest)) {
      newest = snapshot;
      if (!Objects.equals(master, masterOf(snapshot))) {
        master = null;
        until = LeaseRule.NEVER;
      }
    }
  }

  private void take(TopologySnapshot snapshot) {
    if (snapshot == newest && master == null) {
      master = masterOf(snapshot);
      switches++;
      weigh();
    }
  }

  private static NodeAddress masterOf(TopologySnapshot snapshot) {
    return snapshot.master().map(NodeView::address).orElse(null);
  }

  private void weigh() {
    if (master != null) {
      until = LeaseRule.until(master, heard.values(), voters.size(), now());
    }
  }

  /**
   * @param number of the switch that made it the master
   */
  private record Subject(NodeAddress master, long number) {}

  private void follow(LeaseVoter voter) {
    int misses = 0;
    try {
      Optional<Subject> subject = next(voter);
      while (subject.isPresent()) {
        long patience = ask(voter, subject.get().master());
        misses = until > now() ? 0 : misses + 1;
        long number = subject.get().number();
        gate.await(() -> switches != number, pauseMillis(patience, misses));
        subject = next(voter);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      voter.release();
    }
  }

  /** Waits until somebody wants to know of a master; empty once closed. */
  private Optional<Subject> next(LeaseVoter voter) throws InterruptedException {
    if (!isUsed(now())) {
      withoutCopies.remove(voter); // It may be reconfigured before it is asked again.
      voter.release();
    }
    return gate.take(() -> master != null && isUsed(now()), () -> new Subject(master, switches));
  }

  /** Returns after how much silence this voter calls a master down, as far as it has told. */
  private long ask(LeaseVoter voter, NodeAddress about) {
    long askedAt = now();
    boolean noCopies = false;
    try {
      Optional<VoterStatus> word = voter.ask(about);
      long answeredAt = now();
      word.ifPresent(w -> gate.change(() -> note(voter, w, askedAt, answeredAt)));
      noCopies = word.filter(w -> w.promise().equals(WritePromise.NONE)).isPresent();
    } catch (JedisException | IllegalArgumentException e) {
      log.debug("[{}] cannot renew the lease with a monitor: {}", threads.owner(), e.getMessage());
    }
    if (noCopies) {
      withoutCopies.add(voter);
    } else {
      withoutCopies.remove(voter);
    }
    return gate.call(
        () -> heard.containsKey(voter) ? heard.get(voter).word().downAfterMillis() : 0);
  }

  private void note(LeaseVoter voter, VoterStatus word, long askedAt, long answeredAt) {
    heard.put(voter, TimedVoterStatus.after(heard.get(voter), word, askedAt, answeredAt));
    if (PromiseRule.isNews(word)) {
      promised.put(voter, heard.get(voter));
      neededForReplicated = PromiseRule.needsLease(promised.values());
      promise = PromiseRule.of(promised.values());
    }
    weigh();
  }

  /** Soon if there is no lease, as after a switch: not all voters hear of it at once. */
  private static long pauseMillis(long patienceMillis, int misses) {
    long period = patienceMillis / ASKED_PER_PATIENCE;
    long retry = Math.min(MAX_RETRY_MILLIS, FIRST_RETRY_MILLIS << Math.min(misses, MAX_DOUBLINGS));
    return misses == 0 ? period : period == 0 ? retry : Math.min(period, retry);
  }

  @Override
  public void close() {
    gate.close();
    voters.forEach(LeaseVoter::close);
    threads.close();
    until = LeaseRule.NEVER;
  }
}
