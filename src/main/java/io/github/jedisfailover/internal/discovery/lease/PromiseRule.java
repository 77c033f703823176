package io.github.jedisfailover.internal.discovery.lease;

import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.topology.NodeAddress;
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

  /** Whether a reply replaces the monitor's previous one. */
  static boolean replacesPrevious(VoterStatus status) {
    return !status.promise().obstacle().equals(ProtocolText.COPIES_UNREPORTED);
  }

  /**
   * Returns no {@code copies} while a monitor has none, so that a default write does not depend on
   * them. A default that is not in force yet is no obstacle, because no operator has set it.
   *
   * @param all the last reply of each monitor that {@link #replacesPrevious} accepted
   */
  static WritePromise of(Collection<TimedVoterStatus> all) {
    List<VoterStatus> voters = current(all);
    if (voters.isEmpty()) {
      return UNREPORTED;
    }
    int lowest = voters.stream().mapToInt(s -> s.promise().copies()).min().orElseThrow();
    int highest = voters.stream().mapToInt(s -> s.promise().copies()).max().orElseThrow();
    Optional<String> obstacle =
        voters.stream()
            .map(s -> s.promise().obstacle())
            .filter(text -> !text.isEmpty())
            .min(Comparator.naturalOrder());
    if (obstacle.isEmpty()) {
      return new WritePromise(highest, "");
    }
    boolean isSet = voters.stream().anyMatch(s -> !s.acceptsRequest() && s.promise().copies() > 0);
    return isSet ? new WritePromise(lowest == 0 ? 0 : highest, obstacle.get()) : WritePromise.NONE;
  }

  /**
   * Whether each monitor can rely on acknowledgements. Beside one that cannot, such as a Redis
   * Sentinel, the default {@code copies} would delay failovers without giving a guarantee.
   */
  static boolean allCanCount(Collection<TimedVoterStatus> all) {
    return current(all).stream().allMatch(s -> s.acceptsRequest() || s.promise().copies() > 0);
  }

  /** Whether a request for the default {@code copies} can still take effect. */
  static boolean awaitsDefault(Collection<TimedVoterStatus> all) {
    return of(all).equals(WritePromise.NONE) && allCanCount(all);
  }

  /** The replicas whose acknowledgements some monitor does not count. */
  static Set<NodeAddress> uncounted(Collection<TimedVoterStatus> all) {
    return current(all).stream()
        .flatMap(status -> status.uncounted().stream())
        .collect(Collectors.toUnmodifiableSet());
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
