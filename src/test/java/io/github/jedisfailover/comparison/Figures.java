package io.github.jedisfailover.comparison;

import io.github.jedisfailover.comparison.Load.Call;
import io.github.jedisfailover.exceptions.OutcomeUnknownException;
import java.util.Comparator;
import java.util.List;

/**
 * What one fault meant to the callers; times in milliseconds.
 *
 * @param firstWrite from the fault to the first acknowledged write at the next master: the one that
 *     ended the longest time without any
 * @param longestWrite longest call
 * @param longestRead longest call
 * @param failedWrites that threw
 * @param unknownWrites of these, with an unknown outcome, where the client tells that
 * @param failedReads that threw
 * @param readGap longest time without any answered read
 * @param staleReads that found nothing, or what had been overwritten more than a second before
 * @param backwardReads that found less than the same thread had seen
 * @param replaced whether a replica was promoted before the fault ended
 */
record Figures(
    long firstWrite,
    long longestWrite,
    long longestRead,
    long failedWrites,
    long unknownWrites,
    long failedReads,
    long readGap,
    long staleReads,
    long backwardReads,
    boolean replaced) {
  private static final long STALE = 1_000_000_000;

  /** Acknowledged so shortly before the fault, a write may be lost with the master. */
  private static final long MAY_BE_LOST = 100_000_000;

  /**
   * @param writes one list per key, in order
   * @param readers one list per thread, in order
   */
  static Figures of(
      long fault, boolean replaced, List<List<Call>> writes, List<List<Call>> readers) {
    List<Call> reads = readers.stream().flatMap(List::stream).toList();
    List<Call> later =
        writes.stream().flatMap(List::stream).filter(c -> c.end() - fault > 0).toList();
    List<Call> readLater = reads.stream().filter(c -> c.end() - fault > 0).toList();
    Gap silence = Gap.longest(fault, later);
    return new Figures(
        millis(silence.end() - fault),
        longest(later),
        longest(readLater),
        later.stream().filter(c -> !c.done()).count(),
        later.stream().filter(c -> c.failure() instanceof OutcomeUnknownException).count(),
        readLater.stream().filter(c -> !c.done()).count(),
        millis(Gap.longest(fault, readLater).nanos()),
        reads.stream()
            .filter(Call::done)
            .filter(r -> isStale(fault, silence, r, writes.get(r.key())))
            .count(),
        readers.stream().mapToLong(Figures::backward).sum(),
        replaced);
  }

  private static long backward(List<Call> reads) {
    long[] seen = new long[Load.KEYS];
    long backward = 0;
    for (Call read : reads) {
      if (read.done()) {
        backward += read.number() < seen[read.key()] ? 1 : 0;
        seen[read.key()] = Math.max(seen[read.key()], read.number());
      }
    }
    return backward;
  }

  private static long longest(List<Call> calls) {
    return millis(calls.stream().mapToLong(Call::nanos).max().orElse(0));
  }

  /** A time without any answered call. */
  private record Gap(long start, long end) {
    long nanos() {
      return end - start;
    }

    static Gap longest(long fault, List<Call> calls) {
      Gap longest = new Gap(fault, fault);
      long before = fault;
      for (Call call :
          calls.stream().filter(Call::done).sorted(Comparator.comparing(Call::end)).toList()) {
        if (call.end() - before > longest.nanos()) {
          longest = new Gap(before, call.end());
        }
        before = call.end();
      }
      return longest;
    }
  }

  private static boolean isStale(long fault, Gap silence, Call read, List<Call> writes) {
    if (read.number() < 0) {
      return true;
    }
    // The next write of the key that must be there to be read.
    return writes.stream()
        .skip(read.number()) // the first one wrote 1
        .filter(Call::done)
        .filter(w -> w.end() - fault < -MAY_BE_LOST || w.end() - silence.end() >= 0)
        .findFirst()
        .filter(w -> read.start() - w.end() > STALE)
        .isPresent();
  }

  private static long millis(long nanos) {
    return nanos < 0 ? nanos : nanos / 1_000_000;
  }
}
