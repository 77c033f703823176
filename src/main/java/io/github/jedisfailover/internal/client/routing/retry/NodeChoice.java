package io.github.jedisfailover.internal.client.routing.retry;

import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses the next node of a round, in which a call tries each of its candidates at most once.
 * Pure.
 *
 * <p>The first healthy candidate wins. An unhealthy one is the last choice, because it may still
 * reply. A read that waits for a busy replica skips the master, which it could occupy too.
 *
 * <p>The candidates of a later tier do not exist for a call while an earlier candidate may still
 * serve it, if only in the next round. One lost connection or one late reply therefore does not
 * send a read to a node whose data may be wrong.
 *
 * @param index the position of the chosen candidate; it applies only to {@link Action#TRY}
 */
@NullMarked
public record NodeChoice(Action action, int index) {
  private static final NodeChoice FIRST = new NodeChoice(Action.TRY, 0);
  private static final NodeChoice WAIT = new NodeChoice(Action.WAIT_FOR_REPLICA, -1);
  private static final NodeChoice NONE = new NodeChoice(Action.NONE_LEFT, -1);

  /** What the call does next. */
  public enum Action {
    TRY,
    /** The round ends without a fallback to the master. */
    WAIT_FOR_REPLICA,
    /** The round ends, unless the read's consistency provides a fallback. */
    NONE_LEFT
  }

  /** The state of a candidate for one call. */
  public enum State {
    HEALTHY,
    /** Its circuit breaker is open, but it responds and runs no abandoned read. */
    SUSPENDED,
    /** It is unresponsive, or may still run an abandoned read. */
    UNHEALTHY,
    /** The call has tried it in this round, it is too far behind, or the call fails fast. */
    EXCLUDED
  }

  /**
   * One candidate.
   *
   * @param awaited whether the read waits for this replica instead of using the master
   */
  public record Candidate(State state, boolean awaited) {
    public static final Candidate HEALTHY = new Candidate(State.HEALTHY, false);
    public static final Candidate EXCLUDED = new Candidate(State.EXCLUDED, false);
  }

  /** The candidates in order of preference. */
  public interface Candidates {
    int size();

    boolean isReplica(int index);

    /** Returns 0 for an ordinary candidate, and more for one that is only a last choice. */
    int tier(int index);

    /**
     * Returns whether a candidate that is not healthy may yet serve the call. That can wait for a
     * probe, so it is asked only if a later tier would serve the call otherwise.
     */
    boolean mayStillServe(int index);

    /**
     * Returns a candidate's state. That can use up a circuit breaker's permit, so each candidate is
     * inspected at most once, and none after a healthy one.
     */
    Candidate inspect(int index);
  }

  /**
   * Chooses among the candidates.
   *
   * @param masterOnly whether a replica has denied the command
   */
  public static NodeChoice among(Candidates candidates, boolean masterOnly) {
    int suspended = -1;
    int unhealthy = -1;
    boolean awaitsReplica = false;
    int tier = 0;
    boolean staysInTier = false;
    for (int i = 0; i < candidates.size(); i++) {
      if (candidates.isReplica(i) ? masterOnly : awaitsReplica) {
        continue;
      }
      if (candidates.tier(i) > tier) {
        staysInTier =
            staysInTier
                || awaitsReplica
                || suspended >= 0
                || IntStream.range(0, i).anyMatch(candidates::mayStillServe);
        if (staysInTier) {
          continue;
        }
        tier = candidates.tier(i);
      }
      Candidate candidate = candidates.inspect(i);
      if (candidate.state() == State.HEALTHY) {
        return i == 0 ? FIRST : new NodeChoice(Action.TRY, i);
      }
      awaitsReplica |= candidate.awaited();
      suspended = suspended < 0 && candidate.state() == State.SUSPENDED ? i : suspended;
      unhealthy = unhealthy < 0 && candidate.state() == State.UNHEALTHY ? i : unhealthy;
    }
    if (suspended >= 0) {
      return new NodeChoice(Action.TRY, suspended);
    }
    if (awaitsReplica) {
      return WAIT;
    }
    return unhealthy >= 0 ? new NodeChoice(Action.TRY, unhealthy) : NONE;
  }
}
