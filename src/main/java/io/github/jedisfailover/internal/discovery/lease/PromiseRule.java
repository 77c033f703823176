package io.github.jedisfailover.internal.discovery.lease;

import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.topology.WritePromise;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Combines the monitors' guarantees for replicated writes. Pure. Any monitor may lead the next
 * failover, so the highest {@code copies} applies, and an obstacle that one reports applies to all.
 *
 * <p>The guarantee depends on the monitors' settings and not on their health. It therefore stays as
 * it was while no monitor responds, or while a restarted monitor has not heard from the others.
 */
@NullMarked
public final class PromiseRule {
  /** The result before any monitor has replied. */
  static final WritePromise UNREPORTED =
      new WritePromise(0, "no monitor has reported its 'copies' setting yet");

  /** Some monitors have no {@code copies}, but an operator may be setting it on each in turn. */
  static final WritePromise INCOMPLETE =
      new WritePromise(0, "'copies' is not set on at least one monitor");

  private PromiseRule() {}

  /**
   * The embedded monitor's guarantee, with the obstacle worded for the client's messages.
   *
   * @param own empty until the monitor's view contains the group
   */
  public static WritePromise ofOwnVoter(Optional<WritePromise> own) {
    WritePromise promise = own.orElse(UNREPORTED);
    return promise.obstacle().equals(ProtocolText.COPIES_UNREPORTED)
        ? new WritePromise(
            promise.copies(), "most monitors have not reported their 'copies' setting yet")
        : promise;
  }

  /** Whether a reply replaces the monitor's previous one. */
  static boolean replacesPrevious(VoterStatus status) {
    return !status.promise().obstacle().equals(ProtocolText.COPIES_UNREPORTED);
  }

  /**
   * @param all the last reply of each monitor that {@link #replacesPrevious} accepted
   */
  static WritePromise of(Collection<TimedVoterStatus> all) {
    List<WritePromise> promises = current(all).stream().map(VoterStatus::promise).toList();
    return promises.stream()
        .filter(p -> !p.holds())
        .findFirst()
        .or(() -> promises.stream().max(Comparator.comparingInt(WritePromise::copies)))
        .orElse(UNREPORTED);
  }

  /** The addresses whose acknowledgements some monitor does not count. */
  static Set<String> streamReaders(Collection<TimedVoterStatus> all) {
    return current(all).stream()
        .flatMap(status -> status.streamReaders().stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Whether some monitor may promote a replica while others still acknowledge writes. */
  static boolean needsLease(Collection<TimedVoterStatus> all) {
    return all.isEmpty() || !current(all).stream().allMatch(VoterStatus::waitsForReplicas);
  }

  /**
   * Omits monitors that have stopped replying while others still do: they may have been removed.
   */
  private static List<VoterStatus> current(Collection<TimedVoterStatus> all) {
    long newest = all.stream().mapToLong(TimedVoterStatus::askedAt).max().orElse(0);
    return all.stream()
        .filter(
            reply ->
                newest - reply.askedAt()
                    < TimeUnit.MILLISECONDS.toNanos(reply.status().downAfterMillis()))
        .map(TimedVoterStatus::status)
        .toList();
  }
}
