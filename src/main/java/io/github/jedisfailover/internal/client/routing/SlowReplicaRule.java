package io.github.jedisfailover.internal.client.routing;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which replicas are much slower than another one, from the share of their quick reads that
 * were delayed. Pure, and not thread-safe.
 *
 * <p>A read is delayed if its replica sent nothing at all for some time while it waited. Its
 * latency would mislead, because under saturation threads accumulate at one of two equal replicas.
 * Replicas are only compared with each other, so a pause of the JVM, which delays the reads at all
 * of them, has no effect.
 *
 * <p>A replica becomes slow if it delays at least 15 % of its reads by more than 5 ms, and four
 * times as many as another replica.
 *
 * @param <N> stands for a replica
 */
@NullMarked
public final class SlowReplicaRule<N> {
  /** The least time by which a read must exceed the round trip to the nearest replica. */
  public static final long DELAY_NANOS = 5_000_000;

  /** A slow replica gets at most one in this many reads, as trials. */
  public static final int READS_PER_TRIAL = 20;

  public static final long WINDOW_NANOS = 1_000_000_000;

  /** A window is extended to this length while it has fewer than {@link #WINDOW_READS}. */
  private static final long LONGEST_WINDOW_NANOS = 4 * WINDOW_NANOS;

  private static final int WINDOW_READS = 6;

  /** One long command delays many reads, so the difference must be seen in consecutive windows. */
  private static final int WINDOWS = 3;

  /**
   * The least value of the chi-squared test. It is high because the test is repeated in each
   * window, and only on windows that show a difference. Simulated equal replicas reach 20 about
   * once in 60 hours, and did not reach this value in 5,000 hours.
   */
  private static final double SIGNIFICANT = 35;

  private static final Contrast TO_BEGIN = new Contrast(0.15, 4);
  private static final Contrast TO_CONTINUE = new Contrast(0.05, 2);

  /** A slow replica is examined again after this time. It recovers within two such periods. */
  private static final long REVIEW_NANOS = 10 * WINDOW_NANOS;

  private static final long SHORTEST_TRIAL_PAUSE_NANOS = 250_000_000;
  private static final long LONGEST_TRIAL_PAUSE_NANOS = 4 * WINDOW_NANOS;

  /** A server needs at most about this long for each byte of a reply with many small elements. */
  private static final long NANOS_PER_BYTE = 25;

  /**
   * The quick reads that a replica has served, and how many of them were delayed.
   *
   * @param excused how many delays this client's own large replies can explain
   */
  public record Counts(long reads, long delayed, long excused) {
    public Counts(long reads, long delayed) {
      this(reads, delayed, 0);
    }

    Counts plus(Counts other) {
      return new Counts(reads + other.reads, delayed + other.delayed, excused + other.excused);
    }

    Counts unexplained() {
      return new Counts(reads, Math.max(0, delayed - excused));
    }

    public double share() {
      return reads == 0 ? 0 : Math.min(1, (double) delayed / reads);
    }
  }

  /** The counts of a replica and of another one, over the same consecutive windows. */
  public record Comparison(Counts own, Counts other, int windows) {
    Comparison plus(Comparison next) {
      return new Comparison(own.plus(next.own), other.plus(next.other), windows + next.windows);
    }

    boolean isSignificant() {
      double both = own.plus(other).share();
      double variance = both * (1 - both) * (1.0 / own.reads + 1.0 / other.reads);
      return Math.pow(own.share() - other.share(), 2) >= SIGNIFICANT * variance;
    }
  }

  /** The least share of delayed reads, and the factor by which it must exceed the other's. */
  private record Contrast(double share, int factor) {
    boolean isIn(Comparison c) {
      return c.other.reads > 0
          && c.own.share() >= share
          && c.own.share() >= factor * c.other.share();
    }
  }

  private record Pair<N>(N own, N other) {}

  /** The evidence since the replica was marked or last reviewed. */
  private final Map<Pair<N>, Comparison> evidence = new HashMap<>();

  private final Map<N, Comparison> slow = new HashMap<>();
  private final Map<N, Long> untilReview = new HashMap<>();

  /**
   * @param silentNanos how long the replica sent nothing while the read waited
   * @param roundTripNanos the fastest round trip to that replica
   * @param nearestNanos the same for the nearest replica
   */
  public static boolean isDelayed(long silentNanos, long roundTripNanos, long nearestNanos) {
    return Math.max(silentNanos, roundTripNanos) - nearestNanos
        > Math.max(DELAY_NANOS, nearestNanos);
  }

  /**
   * Returns how long a large reply can have occupied its replica. The rest of the read has waited.
   */
  public static long busyNanos(long replyBytes, long readNanos) {
    return Math.min(readNanos, replyBytes * NANOS_PER_BYTE);
  }

  /** Returns the time until the next trial, so that trials take little of a thread's time. */
  public static long trialPauseNanos(long lastReadNanos) {
    return Math.max(
        SHORTEST_TRIAL_PAUSE_NANOS, Math.min(LONGEST_TRIAL_PAUSE_NANOS, 10 * lastReadNanos));
  }

  /** Whether a window of this length and with this many reads is passed to {@link #observe}. */
  public static boolean isComplete(long nanos, long reads) {
    return nanos >= (reads >= WINDOW_READS ? WINDOW_NANOS : LONGEST_WINDOW_NANOS);
  }

  /**
   * Takes the next window.
   *
   * @param window has an entry for each healthy replica
   * @return the slow replicas, each with the evidence against it
   */
  public Map<N, Comparison> observe(Map<N, Counts> window, long nanos) {
    // After an idle period, all evidence is outdated.
    Set<N> present = nanos > REVIEW_NANOS ? Set.of() : window.keySet();
    slow.keySet().retainAll(present);
    untilReview.keySet().retainAll(present);
    evidence.keySet().removeIf(p -> !present.contains(p.own) || !present.contains(p.other));
    window.forEach(
        (own, ofOwn) ->
            window.forEach(
                (other, ofOther) ->
                    add(new Pair<>(own, other), new Comparison(ofOwn.unexplained(), ofOther, 1))));
    untilReview.replaceAll((replica, left) -> left - nanos);
    Set<N> before = Set.copyOf(slow.keySet());
    for (N replica : present) {
      if (untilReview.getOrDefault(replica, 0L) <= 0) {
        decide(replica, before);
      }
    }
    return Map.copyOf(slow);
  }

  private void add(Pair<N> pair, Comparison window) {
    if (slow.containsKey(pair.own) || TO_CONTINUE.isIn(window)) {
      evidence.merge(pair, window, Comparison::plus);
    } else if (window.own.reads > 0 && window.other.reads > 0) {
      evidence.remove(pair);
    }
  }

  private void decide(N replica, Set<N> alreadySlow) {
    boolean wasSlow = slow.remove(replica) != null;
    evidence.forEach(
        (pair, c) -> {
          boolean shown =
              wasSlow
                  ? TO_CONTINUE.isIn(c)
                  : c.windows >= WINDOWS && TO_BEGIN.isIn(c) && c.isSignificant();
          if (shown && pair.own.equals(replica) && !alreadySlow.contains(pair.other)) {
            slow.put(replica, c);
          }
        });
    if (slow.containsKey(replica)) {
      untilReview.put(replica, REVIEW_NANOS);
    }
    if (wasSlow || slow.containsKey(replica)) {
      evidence.keySet().removeIf(pair -> pair.own.equals(replica));
    }
  }
}
