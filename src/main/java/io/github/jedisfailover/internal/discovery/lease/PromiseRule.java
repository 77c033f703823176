package io.github.jedisfailover.internal.discovery.lease;

import io.github.jedisfailover.topology.WritePromise;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Combines what the voters promise for replicated writes. Pure. Any voter may lead the next
 * failover, so the highest number of copies counts, and an obstacle of one applies to all.
 *
 * <p>The promise depends on the voters' settings and not on their health. It therefore stays as it
 * was while no voter answers, or while a restarted voter has not heard the others yet.
 */
@NullMarked
public final class PromiseRule {
  /** Before any voter has answered. */
  static final WritePromise UNHEARD =
      new WritePromise(0, "no monitor has reported its 'copies' setting yet");

  /** Some voters have no {@code copies}, but the setting may be on its way to all of them. */
  static final WritePromise INCOMPLETE =
      new WritePromise(0, "'copies' is not set on at least one monitor");

  /** The obstacle that a voter of any release reports until it has heard a majority. */
  private static final String STARTING = "most voters have not told yet what they count";

  private PromiseRule() {}

  /**
   * The promise of the voter in this JVM, in words for its client.
   *
   * @param own empty until the voter's view contains the group
   */
  public static WritePromise ofOwnVoter(Optional<WritePromise> own) {
    WritePromise promise = own.orElse(UNHEARD);
    return promise.obstacle().equals(STARTING)
        ? new WritePromise(
            promise.copies(), "most monitors have not reported their 'copies' setting yet")
        : promise;
  }

  /** Whether an answer replaces the voter's previous one. */
  static boolean isNews(VoterStatus word) {
    return !word.promise().obstacle().equals(STARTING);
  }

  /**
   * @param all the last answer of each voter that was {@link #isNews news}
   */
  static WritePromise of(Collection<TimedVoterStatus> all) {
    List<WritePromise> promises = current(all).stream().map(VoterStatus::promise).toList();
    return promises.stream()
        .filter(p -> !p.holds())
        .findFirst()
        .or(() -> promises.stream().max(Comparator.comparingInt(WritePromise::copies)))
        .orElse(UNHEARD);
  }

  /** Whether some voter may promote a replica while others still acknowledge writes. */
  static boolean needsLease(Collection<TimedVoterStatus> all) {
    return all.isEmpty() || !current(all).stream().allMatch(VoterStatus::waitsForReplicas);
  }

  /** A voter that has stopped answering while others still do may have been removed. */
  private static List<VoterStatus> current(Collection<TimedVoterStatus> all) {
    long newest = all.stream().mapToLong(TimedVoterStatus::askedAt).max().orElse(0);
    return all.stream()
        .filter(
            h -> newest - h.askedAt() < TimeUnit.MILLISECONDS.toNanos(h.word().downAfterMillis()))
        .map(TimedVoterStatus::word)
        .toList();
  }
}
