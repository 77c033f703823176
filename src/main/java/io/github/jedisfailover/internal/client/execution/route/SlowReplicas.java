package io.github.jedisfailover.internal.client.execution.route;

import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.client.pool.connection.NodeEvidence;
import io.github.jedisfailover.internal.client.pool.history.ReplySizes;
import io.github.jedisfailover.internal.client.routing.RouteTable;
import io.github.jedisfailover.internal.client.routing.SlowReplicaRule;
import io.github.jedisfailover.internal.client.routing.SlowReplicaRule.Comparison;
import io.github.jedisfailover.internal.client.routing.SlowReplicaRule.Counts;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link SlowReplicaRule} to a client's reads, on the callers' threads. A slow replica only
 * loses its turns. It stays in the route table, so keys, subscriptions and pooled objects keep
 * their nodes, and it remains a fallback ahead of the master. Thread-safe.
 */
@NullMarked
public final class SlowReplicas {
  private static final Log log = Log.of(SlowReplicas.class);

  /** A replica that prepares a larger reply is silent because of this client. */
  private static final long LARGE_REPLY_BYTES = 64 << 10;

  private static final long ROUND_TRIP_PRECISION_NANOS = 500_000;

  private static final long LOG_PAUSE_NANOS = 60_000_000_000L;

  private final Supplier<List<Lane>> replicas;
  private final MonotonicClock clock;
  private final String client;
  private volatile Map<Lane, Comparison> slow = Map.of();
  private volatile long nearestNanos;
  private volatile long checkAt;

  // The lock guards these fields.
  private final ReentrantLock closing = new ReentrantLock();
  private final SlowReplicaRule<Lane> rule = new SlowReplicaRule<>();
  private final Map<NodeAddress, Long> loggedAt = new HashMap<>();
  private long windowStart;

  SlowReplicas(Supplier<List<Lane>> replicas, MonotonicClock clock, String client) {
    this.replicas = replicas;
    this.clock = clock;
    this.client = client;
    windowStart = clock.nanos();
    checkAt = windowStart;
  }

  /** Records a read that a replica has answered. */
  public void answered(Lane replica, boolean quick, long start, @Nullable Object reply) {
    NodeEvidence evidence = replica.pool().evidence();
    long heardAt = evidence.heardAt(); // It is exact enough, and cheaper than the clock.
    long nanos = heardAt - start;
    boolean late = nanos > SlowReplicaRule.DELAY_NANOS;
    long bytes = late ? ReplySizes.of(reply) : 0;
    if (bytes > LARGE_REPLY_BYTES) {
      replica.delays().countLargeReply(bytes, nanos);
    } else if (quick) {
      long roundTrip = evidence.roundTripNanos();
      if (roundTrip == 0 || roundTrip - nanos > ROUND_TRIP_PRECISION_NANOS) {
        evidence.measured(clock.nanos() - start);
      }
      advance(heardAt);
      if (late
          && SlowReplicaRule.isDelayed(
              evidence.silentNanosSince(start), evidence.roundTripNanos(), nearestNanos)) {
        replica.delays().countDelayed(heardAt, nanos);
      } else {
        replica.delays().count();
      }
    }
  }

  /** Records a quick read that a replica has not answered in time. */
  public void timedOut(Lane replica, long start) {
    long now = clock.nanos();
    replica.delays().countDelayed(now, now - start);
  }

  /**
   * Returns the turn that a read takes instead of the given one.
   *
   * @param quick whether it is a single quick read, which can serve as a trial
   */
  public int turn(RouteTable<Lane> table, int turn, boolean quick) {
    return slow.isEmpty() ? turn : turnBesideSlow(table.inTurn(), turn, quick);
  }

  private int turnBesideSlow(List<Lane> lanes, int turn, boolean quick) {
    long now = clock.nanos();
    advance(now);
    Map<Lane, Comparison> skipped = slow;
    int[] others =
        IntStream.range(0, lanes.size()).filter(i -> !skipped.containsKey(lanes.get(i))).toArray();
    if (IntStream.of(others).noneMatch(i -> lanes.get(i).isReplica())) {
      return turn; // The faster replica is not among those that share this policy's reads.
    }
    for (int i = 0; quick && i < lanes.size(); i++) {
      if (skipped.containsKey(lanes.get(i)) && lanes.get(i).delays().claimTrial(turn, now)) {
        return i;
      }
    }
    return others[Math.floorMod(turn, others.length)];
  }

  private void advance(long now) {
    if (now - checkAt < 0 || !closing.tryLock()) {
      return;
    }
    try {
      List<Lane> lanes = replicas.get();
      nearestNanos =
          lanes.stream()
              .mapToLong(lane -> lane.pool().evidence().roundTripNanos())
              .filter(nanos -> nanos > 0)
              .min()
              .orElse(0);
      long reads = lanes.stream().mapToLong(lane -> lane.delays().readsInWindow()).sum();
      if (SlowReplicaRule.isComplete(now - windowStart, reads)) {
        closeWindow(lanes, now);
      }
      boolean extended = now - windowStart >= SlowReplicaRule.WINDOW_NANOS;
      checkAt = extended ? now : windowStart + SlowReplicaRule.WINDOW_NANOS;
    } finally {
      closing.unlock();
    }
  }

  private void closeWindow(List<Lane> lanes, long now) {
    Map<Lane, Counts> window = new HashMap<>();
    lanes.forEach(lane -> window.put(lane, lane.delays().closeWindow(now - windowStart)));
    Map<Lane, Comparison> before = slow;
    slow = rule.observe(window, now - windowStart);
    windowStart = now;
    loggedAt.values().removeIf(at -> now - at >= LOG_PAUSE_NANOS);
    slow.forEach(
        (lane, evidence) -> {
          NodeAddress node = lane.pool().address();
          if (!before.containsKey(lane) && loggedAt.putIfAbsent(node, now) == null) {
            log.warn(
                "[{}] replica {} is slow: {}. Reads prefer the other replicas until it recovers. Check its SLOWLOG, CPU and network",
                client,
                node,
                describe(evidence));
          }
        });
  }

  /** Returns one line for each slow replica. */
  public List<String> describe() {
    advance(clock.nanos());
    return slow.entrySet().stream()
        .map(entry -> entry.getKey().pool().address() + ": " + describe(entry.getValue()))
        .sorted()
        .toList();
  }

  private static String describe(Comparison evidence) {
    return Math.round(100 * evidence.own().share())
        + " % of its quick reads were delayed, and "
        + Math.round(100 * evidence.other().share())
        + " % at another replica";
  }
}
